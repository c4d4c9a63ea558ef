// Command breaks searches, for each deliberate driver bug (core.Break) and each rule of Raft that can be switched off (core.Rule),
// for a run in which that does harm. It prints how many runs that took, and the length of the run before and after shrinking.
package main
