// Package sample is for tests only. It lets a costly property test do a quarter of its random runs in make test, and all of
// them in make test-slow. rapid itself has only one number of checks for a whole test program.
//
//	func TestMarksStay(t *testing.T)     { sample.Quarter(t, marksStay) }
//	func TestSlowMarksStay(t *testing.T) { sample.All(t, marksStay) }
package sample
