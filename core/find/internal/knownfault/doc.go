// Package knownfault recognises the known bugs of etcd/raft in a run, and steers runs towards them. In this package's
// names, a fault is such a bug, and not a crash or a partition. docs/library-faults.md describes the bugs. Package find
// decides whether a search ignores them or seeks them.
//
// fault.go lists the bugs that cause a safety violation or a panic. A [Tracker] recognises them, with leader.go for
// wrong leaders, read.go for stale reads, and panic.go for panics. Liveness bugs are recognised elsewhere: package
// deadend has their conditions, and package recovery names them.
//
// Most bugs need a dozen unlikely events in the right order, so a search that seeks them steers three in four runs with
// a [Route]. routes.go has the routes to violations and panics, and routes_stuck.go those to six liveness bugs. There
// is no route to LeaseRead, to "A dropped change blocks the next one", or to the two bugs that need nodes with
// different options.
//
// # Terms
//
//   - A failure is a safety violation or a panic.
//   - A bug's mechanism is the sequence of steps that triggers it. A bug explains a failure if the run has gone through
//     its mechanism, and the bug can cause that failure.
//   - A node is sound if it has no injected driver bug (core.Break), and no rule of Raft is switched off for it.
//   - A torn write is a disk write that a crash interrupts. It may save the entries and lose the HardState.
//   - A wrong leader is a node that has won an election because of a known bug.
//
// # What each bug explains
//
// A mechanism counts only on a sound node. Two bugs produce a wrong leader:
//
//   - TornChanges: a torn write saves a membership change, but loses the commit index that covered the previous change.
//     The node then wins an election before it learns of that commit again. From then on, other nodes that have both
//     changes but not that commit index are wrong leaders too, if they win.
//   - VoteForLostLog: a node asks for votes, and crashes before its new term is on disk. It then wins that term for a
//     second time, or with a different log.
//
// A wrong leader explains its own panic in that term, and violations of Election Safety, Log Matching, Leader
// Completeness, State Machine Safety, Durable Commit and Linearizability. Once it is replaced (see
// wrongLeader.replacedAt), it explains only violations of Log Matching at a node that has not reached a later term.
//
// Three bugs produce a stale read. If the read was answered from an outdated state, they explain a violation of
// Linearizability for its key:
//
//   - RemovedLeader: a leader without StepDownOnRemoval receives a read while another node is the only voter.
//   - EarlyRead: the only voter receives a read before it has committed an entry in its term.
//   - LeaseRead: a leader receives a lease-based read after another leader has committed newer entries. The old leader
//     must have missed no timer, and the run must have had no clock fault (see Tracker.hadClockFault).
//
// Three bugs explain one panic each:
//
//   - EmptyChange: a node applies an empty change that has a transition, and panics with "config is already joint".
//   - EntryInTerm0: a torn write leaves a node with entries but in term 0, and it panics when it refuses a pre-vote.
//   - NoVoterLeft: a node applies a change that leaves no voter, and panics with "removed all voters".
//
// No bug explains a failed single-step check (see docs/find.md) or a violation of Exactly Once.
//
// # Adding a bug
//
//  1. Give it a section in docs/library-faults.md, and a constant and a row in fault.go.
//  2. Make Tracker.Observe record each step of its mechanism, and return it from explainViolation or explainPanic.
//  3. Add its script to faultScripts in tracker_test.go, and a workaround to TestCuredRunsExcuseNothing.
//  4. If random runs rarely reach it, write a route. That changes which seed takes which route, so it needs a new
//     find.World.VaryVersion.
package knownfault
