// Package compare answers the question "what if the nodes had other options?" about a run.
//
// [Run] forks the run just before the user's first action, and does the actions again at the same virtual times: once
// with the user's options, and once with the others. One such pair can't tell an effect from luck, because almost any
// change gives later messages other latencies. So Run repeats the pair with other seeds, and claims only what the repeats
// agree on. If they can't tell, it says so.
//
// Run works on copies, and never changes the history. [Comparison.Events] returns the events of any side, from which the
// caller can make a branch.
//
// Read compare.go first. Then, by topic:
//
//	the actions       fork.go, actions.go (what the user did), replay.go, cast.go and renumber.go (whom it hits)
//	the runs          experiment.go, side.go
//	the measurements  tally.go, requests.go, backlog.go, leases.go and stopwatch.go, which fold the effects
//	the verdicts      figures.go, figures_requests.go, trend.go (whether a figure differs), violations.go
//	the words         rows.go, headline.go, basis.go, deviations.go, options.go
//
// # Terms
//
//	side       a run with the user's options, [Original], or with the other options, [Changed]
//	pair       the two sides with one seed
//	example    the pair with the user's own seed and times
//	repeat     a pair with another seed, in which all actions are delayed by one random time
//	setup      the first events of a run, which create the cluster and may elect its first leader
//	action     an event that the scheduler would not have chosen, whether it came from a click, a script or random faults
//	routine    describes the ordinary work of nodes and the network, such as a delivery or a tick
//	part       a node of the user's run; its player is the node that stands in for it on a side
//	deviation  an action that couldn't keep its meaning on a side; the pair then doesn't count
//	figure     something that is measured on each side, and may get a row
//	finding    a clause that says how a figure differs; the headline is made of findings
package compare
