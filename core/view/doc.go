// Package view describes a simulated cluster to people. A [Frame] holds the cluster's state as plain, immutable values,
// and an [Explanation] says in English what an event did:
//
//	before := view.Capture(cluster)
//	effects, err := cluster.Do(event)
//	after := view.Capture(cluster)
//	fmt.Println(view.Explain(event, effects, before, after).Sentence)
//
// Most programs need only these:
//
//   - [Capture] returns the [Frame] of a cluster, with a [Node] for each node.
//   - [Explain] returns the [Explanation] of an event, from the frames before and after it.
//   - [Decide] returns the reasons for a node's behaviour as data: a [Decision], such as whether to grant a vote, with
//     the conditions that led to it. Each condition is a [Check].
//   - A [Band] holds the nodes that voted for a candidate or stored an entry. history.History.Bands returns the bands
//     of a run.
//   - [When] turns a predicate on frames into a predicate on clusters, which schedule.Run accepts.
//
// The other functions mainly serve the web app: they capture frames faster, or label entries and messages.
//
// The package knows nothing about screens, pixels or colours: the web app, the tests and the exports all use the same
// Frame. It also never guesses. Every sentence is based on the effects of its event and on the frames before and after
// it.
//
// # Terms
//
//   - The library, or raft, is etcd/raft. A node's driver is the code that connects it to the disk, the network and the
//     state machine.
//   - A rule is a safety rule of Raft, such as one vote per term, that can be switched off for teaching ([core.Rule]).
//     A node lacks a rule if that rule is switched off on it.
//   - A break is a deliberate bug in a driver ([core.Break]).
//   - A node with AsyncStorageWrites has two simulated threads: the append thread writes to disk, and the apply thread
//     feeds the state machine. An [Operation] is one job in a thread's queue.
//   - A hand-over is a leadership transfer, and an order to campaign is its MsgTimeoutNow.
//   - With CheckQuorum, a follower trusts its leader for an election timeout after hearing from it, and ignores vote
//     requests during that time. This period is the follower's lease.
package view

// Reading order for contributors:
//
//  1. frame.go defines the state, and capture.go copies it from a cluster.
//  2. explain_step.go and frame_queries.go provide the facts that explanations and decisions are built from.
//  3. explain.go dispatches on the type of the event. Each of the other explain files has one subject;
//     explain_election.go is a good one to start with.
//  4. decision.go defines decisions. The library doesn't report how it decided, so the other decision files repeat its
//     checks on the frames. The sentences about votes, appends and reads take their reasons from the same checks.
//  5. band.go defines bands, and band_tracker.go keeps them up to date.
//
// Conventions and terms of the implementation:
//
//   - A step is one event with its effects and the frames around it. Variables named was and now hold the same node,
//     or a part of its state, before and after the event.
//   - A function named explain... returns the whole explanation of one kind of event or message. A second result, if
//     any, is the citation for Explanation.Source. A function named describe... returns a part of an explanation: a
//     phrase, or whole sentences. Many of them return "" if they have nothing to say about the event.
//   - Texts are built with package say, so that the web app can translate them.
//   - Some of the library's behaviour shows only in its log output, which package logged searches.
//   - A run is unsound once it has violated Raft's assumptions, for example with a wiped disk, a break or a rule that
//     is off (core.Cluster.IsSound). Sentences must then not rely on Raft's guarantees, such as Log Matching.
