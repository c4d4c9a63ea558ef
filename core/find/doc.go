// Package find searches for runs in which something happens: two leaders, a lost write, a broken guarantee. It makes
// each run that it finds as short as it can, and writes it as a script.
//
// Start with these names:
//
//   - [Usual] returns a [World], which says what the random runs are like.
//   - [Never] fails a test if a condition ever holds in a world, and prints a short script that makes it hold.
//   - [NeverAgain] turns that script into a regression test.
//
// This test searches for a bug in your own state machine:
//
//	func TestMachine(t *testing.T) {
//		world := find.Usual()
//		world.Machine = func() fsm.StateMachine { return &machine{} }
//		find.Never(t, world, 200, "not safe or any.panic != none")
//	}
//
// Outside a test, [Search] does the random runs and [World.Shrink] shortens one of them. [Small.Explore] tries every order
// of the events in a small world, and [Solve] every sequence of a challenge's moves. None of them reads files or the
// clock: the results depend only on the settings, and are the same on every machine.
//
// To work on the package, read the files in this order:
//
//   - world.go configures random runs, world_play.go plays one, run.go checks its goal, and search.go does many of them in
//     parallel. run_condition.go makes a goal of a condition, and asks package recovery at the end of a run.
//     vary.go draws each run's nodes and options, and validate.go checks all settings.
//   - aimed.go takes the events of most runs from internal/director, and the timed files choose those of the runs that
//     follow the clocks.
//   - coverage.go and depth.go count what the runs exercised, depth_report.go says what they didn't and why, and gap.go
//     which checks were off or undecided.
//   - known.go decides whether a search passes over the library's known faults or seeks them, with internal/knownfault.
//   - witness.go and shrink.go minimise a run by replaying it with fewer events. shrink_plan.go identifies messages in a
//     way that survives that, shrink_failure.go keeps the failure the same, and the other shrink files have one strategy
//     each. script.go turns the result into a script, and script_shorten.go combines its commands.
//   - never.go does all this for a Go test, with never_watch.go for conditions that couldn't hold. internal/machine checks
//     a user's state machine, and the machine files report what it finds.
//   - explore.go and challenge.go are the exhaustive searches. explore_state.go and challenge_state.go decide which states
//     are equal. challenge_dead_end.go finds the move with which a player lost a challenge.
package find
