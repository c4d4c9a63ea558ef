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
//		world.Requests = []string{"push a", "push b", "pop"} // requests that it accepts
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
//   - never.go does all this for a Go test, with never_watch.go for conditions that couldn't hold. core/internal/machine checks
//     a user's state machine, and the machine files report what it finds.
//   - explore.go and challenge.go are the exhaustive searches. explore_state.go and challenge_state.go decide which states
//     are equal. challenge_dead_end.go finds the move with which a player lost a challenge.
//
// # Varied runs
//
// The first 15 runs have three nodes and the default options, because their scripts are the shortest. With a break, the first
// 2,000 runs are like that, and none of them is aimed. The other runs derive these settings from their number:
//
//   - nodes: three to five: voters, learners, and spare nodes that a change adds later.
//   - elections: prevote, checkquorum, step-down-on-removal.
//   - storage: async-storage-writes, queue-responses, fresh-snapshots, durable-machine.
//   - messages and windows: max-size-per-msg, max-committed-size-per-ready, inflight, inflight-bytes, max-uncommitted-size,
//     disable-proposal-forwarding.
//   - membership changes: of one to four nodes, simple or joint; none removes the last voter.
//
// A run goes on beyond its events while it reaches situations that are new to it.
//
// Two in seven aimed runs "hold" one thing back while several others happen, and few other faults occur meanwhile. Half of them
// hold single messages of one type through writes, timeouts, changes and elections. The other half turn on async-storage-writes
// and queue-responses, and hold one node's writes, applies or the responses to them while up to four leaders overwrite each
// other's entries there.
//
// Lease-based reads depend on the clocks, so if any node has them, no run is aimed. With break= or without=, the search doesn't
// turn on async-storage-writes or durable-machine. With your own state machine, it doesn't turn on durable-machine. If you choose
// the cluster, it leaves out the options with known faults.
//
// A request without a session takes effect twice if the network duplicates it, whatever the library and the state machine do. So
// the search drops such duplicates of the requests of -from and World.Requests, except with -plain.
//
// With asynchronous writes, the state machines are slow in some runs. Then snapshots arrive before older entries are applied,
// which drivers often get wrong.
//
// # Gaps in the checks
//
// [Result.Gaps] and [Result.StepGaps] say which checks were off or undecided. Linearizability is undecided if the requests for
// one key could have happened in too many orders to try them all.
//
// # Your own state machine
//
// After the 500 requests that [Never] sends to a single node, a machine with several Requests gets one sequence of 400 for each
// run, and at least 100 sequences. These repeat a few requests at a time, so that things fill up, drain and expire, and they try a
// snapshot after every 16th. Only the machine's violations and panics count there; a condition on value(KEY) is not checked.
//
// If snapshots differ in their bytes and the world has no State, the states are not compared. One check still runs, for a Restore
// that keeps deleted data although no answer shows it; if your machine does that on purpose, set State. The check fails if all of
// this holds, with the same bytes 200 times in a row:
//
//   - A new machine that restores a snapshot gives back exactly that snapshot.
//   - A machine that is one request behind gives back a longer one.
//   - If both it and the original machine then apply that request, their snapshots are equal.
//
// In a State, mind that fmt prints a map in the order of its keys, but a nested pointer as an address. [Small.Explore] only
// compares the nodes' answers.
//
// The model is stepped through the requests in the order of the log, and a read must fit a moment between its call and its
// return. No other orders are tried, so the result is never undecided. Partition and DescribeState are used if you set them.
//
// A note says in how many runs the model was skipped, wholly or in part. That happens in these cases:
//
//   - Machine is not set. State and Retries need it, too.
//   - The machine is a *fsm.KV, which the built-in model judges. Wrap it in a struct to use your own.
//   - A read goes through ReadIndex, and the machine has no Get, or Requests have no "get KEY". If both are missing, there is no
//     note.
//   - A request is retried without Retries, is not in Requests, or was given up by its client. The rest of that run is skipped.
//
// # Shrinking
//
// A shorter run must meet the condition, and fail in the same way as the run that was found: it breaks the same property or the
// same rule of a step, it panics with the same message apart from the numbers, or it misses the same requirement of a recovery.
// It never runs into a known fault unless the original did, nor does it break Linearizability merely by duplicating a request
// without a session.
//
// If a failing run stays longer than 60 events, or 40 with break= or without=, find plays up to 400 other runs, and shrinks those
// that fail in the same way soonest. It prints the shortest result. For a stuck cluster, it instead tries shorter and shorter
// prefixes of this run and the next 200. In place of an aimed run that shows no failure, it shrinks an early run that follows the
// clocks if one gets there, too. If the script still has more than 25 commands, find replaces whole stretches of them by
// stabilize.
//
// # Searching a challenge
//
// States are compared by a 64-bit hash of the nodes, the messages in flight, the requests, the goals and the moves that are left.
// That hash leaves out timers, backups and random losses. If a challenge depends on those, as the condition "recovers" does, no two states count
// as equal, and the search is far slower.
//
// [LosingMove] names a move only if it has found a solution from before it, and has tried every sequence of moves after it,
// within the budget. A check of "recovers" counts as 500 events of its work. It tries the challenge's solution first, so a shared
// copy, which lacks that, can need more work.
package find
