// Command breaks searches, for each deliberate driver bug (core.Break), for a run in which the bug does harm. It prints how
// many runs that took, and the length of the run before and after shrinking.
package main
