// Package find searches for runs in which something happens: two leaders, a lost write, a broken
// guarantee. It makes each run that it finds as short as it can, and writes it as a script.
//
// There are two kinds of search. Search does random runs, in parallel, and Small.Explore tries
// every order of the events in a small world. Neither reads files or knows the time: what they
// find depends only on their fields, on every machine.
//
// Read the files in this order:
//
//   - world.go says what happens in a run, run.go when it reaches its goal, and search.go does many runs.
//     gap.go counts those in which a check was off or undecided.
//   - witness.go and shrink.go shrink a run by doing it again with fewer events. plan.go describes
//     messages in a way that survives that, plain.go prefers events that are easy to read, and
//     retell.go tries the run again in a cluster that settles after each input.
//   - write.go turns the result into a script.
//   - never.go does all this for a Go test, with failure.go for state machines that fail.
//   - explore.go is the exhaustive search.
//
// This test searches for a fault in your own state machine:
//
//	func TestMachine(t *testing.T) {
//		world := find.Usual()
//		world.Machine = func() fsm.StateMachine { return &machine{} }
//		find.Never(t, world, 200, "not safe or any.panic != none")
//	}
package find
