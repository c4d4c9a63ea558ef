// Package find searches for runs in which something happens: two leaders, a lost write, a broken
// guarantee. It makes each run that it finds as short as it can, and writes it as a script.
//
// There are two kinds of search. Search does random runs, in parallel, and Small.Explore tries
// every order of the events in a small world. Neither reads files or knows the time: what they
// find depends only on their fields, on every machine.
//
// Read world.go first (what happens in a run), then run.go (when it reaches its goal), search.go,
// witness.go (Shrink) and shrink.go (how). A run is shrunk by doing it again with fewer events, so
// plan.go describes messages in a way that survives that, plain.go prefers events that are easy to
// read, and retell.go tries the run again in a cluster that settles after each input. write.go turns
// the result into a script. never.go does all this for a Go test, with failure.go for state machines
// that fail. explore.go is the exhaustive search.
//
//	func TestMachine(t *testing.T) {
//		world := find.Usual()
//		world.Machine = func() fsm.StateMachine { return &machine{} }
//		find.Never(t, world, 200, "not safe or any.panic != none")
//	}
package find
