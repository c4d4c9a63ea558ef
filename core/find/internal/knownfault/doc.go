// Package knownfault recognises the known faults of etcd/raft in a run, and steers runs towards them.
// docs/library-faults.md describes them. Package find decides whether a search passes over them or seeks them.
//
// fault.go lists the faults. tracker.go follows a run, with one file for each kind of harm: leader.go for a wrong leader,
// read.go for a stale read, and panic.go for the rest. routes.go leads a run to a fault.
// Package deadend recognises the faults that cost only progress, package recovery names them, and routes_stuck.go leads to six of them.
//
// To add a fault:
//
//  1. Give it a section in docs/library-faults.md, and a constant and a row in fault.go.
//  2. Let Tracker.Observe record each step of its mechanism, and name it in explainViolation or explainPanic.
//  3. Add its script to faultScripts in tracker_test.go, and a cure to TestCuredRunsExcuseNothing.
//  4. If random runs rarely reach it, write a route. That changes which seed takes which route, so it needs a new
//     find.World.VaryVersion.
//
// # What a fault explains
//
// A failure is put down to a known fault only if the run has gone through that fault's mechanism, on a node without a break or a
// missing rule. These are the mechanisms:
//
//   - A torn write between two membership changes: a torn write that keeps a change and loses the commit of the one before; the
//     node then wins before it learns of that commit again, and so may others that get both changes from then on. This explains
//     the harm of a wrong leader.
//   - A vote for a log that is not on disk: a crash after a node asked for votes and before its term was on disk; it then wins
//     that term again, or with another log. This explains the harm of a wrong leader.
//   - A removed leader serves reads alone: a read at a leader whose only voter is another node, without StepDownOnRemoval. This
//     explains the harm of a stale read.
//   - A single voter serves a read too early: a read at the only voter before it has committed in its term. This explains the
//     harm of a stale read.
//   - A leader trusts its lease for too long: a lease-based read at a leader that has missed no timer, after another leader's
//     commit; no node was paused, was stuck or had its clock changed. This explains the harm of a stale read.
//   - An empty change in a joint configuration: a node that applies an empty change with a transition. This explains the panic
//     "config is already joint".
//   - An entry without a term: a torn write that leaves entries on a disk in term 0. This explains that node's panic when it
//     refuses a pre-vote.
//   - Changes that the library doesn't check: a node that applies a change that leaves no voter. This explains the panic "removed
//     all voters".
//   - The longest log is at a removed voter, or at a promoted learner: logs and configurations with which no node can win, and
//     the longest log at a node that counts itself as no voter. This explains the lack of a leader.
//   - A voter with an old configuration stays ahead in terms: for each node that could win, a vote that it needs from a node
//     without PreVote that doesn't know it and is ahead. This explains the lack of a leader.
//   - A read waits at the last voter: an unconfirmed read at a leader that is the only member that runs. This explains that read.
//   - A transfer keeps the configuration joint: a leader that applied its last entry during a transfer, in this term. This
//     explains why the configuration stays joint.
//   - A member with a later term ignores the leader: a member with a later term, without PreVote and CheckQuorum, whose vote
//     requests reach no node that would pass that term on to the leader. This explains why it doesn't follow.
//   - Only some nodes have CheckQuorum: the same, where members get those requests but ignore them because of their leases.
//   - A node with a shorter timeout keeps the others from campaigning: for each node that could win, a node without PreVote that
//     can't win, asks it for its vote, and always times out first. This explains the lack of a leader.
//   - A dropped change blocks the next one: a leader with a size limit whose pending change is not in its log. This explains why
//     the configuration stays joint.
//
// The harm of a wrong leader is its own panic in that term, or a violation of Election Safety, Log Matching, Leader Completeness,
// State Machine Safety, Durable Commit or Linearizability. It ends when a later leader has committed an entry and no earlier one
// is left; after that, it covers only Log Matching at a node that has not reached a later term. The harm of a stale read is a
// violation of Linearizability for that read's key, if the read was answered from an outdated state. No fault explains a wrong
// step or a broken Exactly Once.
//
// Most of these faults need a dozen unlikely events in the right order, so a search that seeks them steers three in four runs.
// None is steered towards a stale lease, a dropped change, or the two faults that need nodes with different options.
package knownfault
