// Package find searches simulated Raft clusters for a run in which something happens, such as two leaders, a lost write
// or a safety violation. It shrinks the run to the events that matter, and prints it as a script that you can replay.
//
// Start with these names:
//
//   - [Usual] returns a [World], which configures the random runs.
//   - [Never] fails a test if a condition ever holds in a world, and prints a short script that makes it hold.
//   - [NeverAgain] turns that script into a regression test.
//
// This test searches for a bug in your own state machine:
//
//	func TestMachine(t *testing.T) {
//		world := find.Usual()
//		world.Machine = func() fsm.StateMachine { return &machine{} }
//		world.Requests = []string{"push a", "push b", "pop"} // requests that it accepts
//		find.Never(t, world, 200, "not safe")
//	}
//
// Outside a test, [Search] plays the random runs and [World.Shrink] shortens one of them. There are also two exhaustive
// searches: [Small.Explore] tries every order of events in a small cluster, and [Solve] tries every sequence of moves
// in a challenge (a puzzle; see package challenge). None of them reads files or the real clock, so the results depend
// only on the settings, and are the same on every computer.
//
// # Terms
//
//   - A run is a sequence of events in a simulated cluster. A random run is determined by its world and its seed.
//   - A condition is an expression in the script language, such as "leaders = 2". A [Goal] is a Go predicate that a
//     search tries to make true. [When] converts a condition into a goal.
//   - A known fault is a known bug in etcd/raft, listed in docs/library-faults.md. Other faults, such as crashes and
//     partitions, are injected on purpose.
//   - A break is a deliberate bug in a node's driver ([core.Break]). A driver can also switch off a [core.Rule].
//   - The single-step checks compare each decision of a node with Raft's rules. Config.CheckSteps turns them on.
//   - The recovery check tests on a copy of the cluster whether it would work again if the faults stopped. If it would
//     not, the cluster is stuck. The conditions "recovers" and "recovery" use this check; see package recovery.
//   - A request has a session if it begins with a client's name and a sequence number, as in "@u1/3 set x 1". A state
//     machine uses the session to recognise a retry.
//   - A [Gap] is a check that was off or inconclusive in some runs.
//
// docs/find.md and docs/library.md describe searches in more detail.
package find

// # Terms for contributors
//
//   - To play a run is to execute its events. A run's beginning is the events of World.Begin.
//   - A varied world has World.Vary set, so its runs differ in their nodes and options. A plain world doesn't.
//   - A timed run is driven by simulated time, with faults at random moments. An aimed run ignores time, and injects
//     faults at critical moments, such as just after a vote. The manual calls these targeted faults.
//   - Weather is the level of crashes and network faults in a timed run. A surprise is an extra random event in such a
//     run, such as a membership change or a torn write.
//   - To draw a value is to derive it pseudo-randomly from the run's seed, with core.Draw.
//   - A situation is a state in which bugs tend to appear, such as an overwritten log. A run's depth is the set of
//     situations that it has reached. In the exhaustive searches, depth has its usual meaning.
//   - The machine is the state machine. Its inputs are the requests that it applied and the reads that it answered. To
//     judge its answers is to check them against a Porcupine model.
//   - An operation is a pending asynchronous write or apply.
//   - A quiet phase is a period without faults that the recovery check simulates. There are two: one with all nodes,
//     and one in which a minority stays unavailable.
//   - A plan is the editable form of a run that the shrinker uses, and a step is one event of a plan. A run's symptom
//     is the particular failure that shrinking must preserve.
//   - A digest is a hash by which the exhaustive searches recognise equal states.
//   - A saved search is a Result that the glassraft command has written to a file, to resume or merge it later. It
//     identifies runs by their seeds, so later releases must be able to produce the same events from those seeds.
//
// # Reading order
//
//   - world.go configures random runs, world_play.go plays one, and search.go plays many in parallel. run.go holds a
//     run's state, and run_condition.go evaluates conditions on it. vary.go draws each run's nodes and options, and
//     validate.go checks all settings.
//   - aimed.go sets up aimed runs, whose events come from internal/director. timed*.go choose the events of timed runs.
//   - coverage.go and depth.go count what the runs exercised, and depth_report.go explains what they missed. gap.go
//     reports the checks that were off or inconclusive.
//   - known.go decides whether a search skips known faults or seeks them. internal/knownfault recognises them.
//   - witness.go and shrink.go minimise a run by replaying it with fewer events. shrink_plan.go defines plans,
//     shrink_failure.go defines symptoms, and the other shrink_*.go files implement individual strategies. script.go
//     turns the result into a script, and script_shorten.go combines the script's commands.
//   - never.go searches and shrinks for a Go test. verdict.go says whether finding nothing is a pass.
//   - machine_*.go test a user's state machine on a single node, and report the bugs that core/internal/machine finds.
//   - explore.go and challenge.go are the exhaustive searches. explore_state.go and challenge_state.go decide which
//     states are equal. challenge_dead_end.go finds the move with which a player lost a challenge.
