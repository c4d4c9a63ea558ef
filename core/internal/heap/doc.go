// Package heap tells whether the program is about to run out of memory. It is the only part of the simulator that looks
// at the machine, and all that can follow from its answer is that going back takes longer, or that a run
// ends with an error instead of a crash.
package heap
