// Package view describes a cluster to people: a Frame holds its state as immutable, plain
// values, and an Explanation says in words what an event did.
//
// Most programs need only these:
//
//   - [Capture] returns the [Frame] of a cluster, with a [Node] for each node.
//   - [Explain] returns the [Explanation] of an event, from the frames before and after it.
//   - [Decide] returns the [Decision] of an event: what a node compared or counted, as values.
//   - A [Band] holds the nodes that voted for a candidate or stored an entry. history.History.Bands returns those of a run.
//   - [When] turns a predicate on frames into one for schedule.Run.
//
// The other functions serve the page: they capture frames faster, or label entries and messages.
//
//	before := view.Capture(cluster)
//	effects, err := cluster.Do(event)
//	after := view.Capture(cluster)
//	fmt.Println(view.Explain(event, effects, before, after).Sentence)
//
// The package knows nothing about screens, pixels or colours: the page, the tests and the exports
// all use the same Frame. It also never guesses. Every sentence is based on the effects
// of its event and on the frames before and after it.
//
// Read frame.go first (the state), then capture.go (how a Frame is made from a cluster). Explanations start from the facts in
// explain_step.go and frame_queries.go, and explain.go leads from an event to its sentences. Each of the other explain files
// has one subject; explain_election.go is a good one to start with. Decisions begin in decision.go, and the sentences about
// votes, appends and reads take their reasons from the same checks. Bands begin in band.go.
//
// # Decisions
//
// [DecisionKind] lists the kinds of decisions, and [CheckKind] the checks that they consist of.
//
// If the checks don't lead to what the library did, there is no decision. That happens when one event holds two
// decisions of the same kind, or a lost disk has put followers ahead of their leader.
package view
