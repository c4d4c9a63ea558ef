// Package find searches for runs in which something happens: two leaders, a lost write, a broken
// guarantee. It makes each run that it finds as short as it can, and writes it as a script.
//
// There are two kinds of search. Search does random runs, in parallel, and Small.Explore tries every order
// of the events in a small world. Neither reads files or the clock: the results depend only on the search's
// settings, and are the same on every machine.
//
// Read the files in this order:
//
//   - world.go configures random runs, run.go checks their goal, and search.go does many of them in
//     parallel. vary.go draws each run's nodes and options, and validate.go checks all settings.
//   - director.go and the director_ files choose the events of aimed runs. The timed_ files
//     choose those of the other runs, which follow the clocks.
//     duplicates.go keeps the network from repeating a request that has no session.
//   - coverage.go and depth.go count what the runs exercised, depth_report.go says what they
//     didn't and why, and gap.go which checks were off or undecided.
//   - known.go lists the library's known faults, and known_routes.go steers runs towards them.
//     known_tracker.go recognises them in a run, with the other known_ files.
//   - witness.go and shrink.go minimise a run by replaying it with fewer events. shrink_plan.go
//     identifies messages in a way that survives that, shrink_failure.go keeps the
//     failure the same, and the other shrink_ files have one strategy each.
//   - script.go turns the result into a script.
//   - never.go does all this for a Go test, with machine_failure.go for state machines that fail, and
//     never_watch.go for conditions that couldn't hold.
//   - machine.go checks a state machine of your own: machine_twins.go its snapshots, and machine_model.go its
//     answers. machine_requests.go retries its requests, and machine_script.go writes and plays its scripts.
//   - explore.go is the exhaustive search, and explore_state.go decides which states are equal.
//
// This test searches for a fault in your own state machine:
//
//	func TestMachine(t *testing.T) {
//		world := find.Usual()
//		world.Machine = func() fsm.StateMachine { return &machine{} }
//		find.Never(t, world, 200, "not safe or any.panic != none")
//	}
package find
