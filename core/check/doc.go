// Package check observes a run and reports violations: of Raft's safety properties, of the
// rules for disks and state machines on which those rely, and of the linearizability of the
// clients' requests.
//
// Most programs need only these:
//
//   - [New] returns a [Checker], and [Checker.Observe] shows it each event.
//   - [Checker.Violations] returns each [Violation] so far, which names its [Property].
//   - [Checker.Judge] also checks that the clients' answers are linearizable.
//
// For example:
//
//	checker := check.New()
//	fx, err := cluster.Do(event)
//	checker.Observe(cluster, event, fx)
//	for _, v := range checker.Violations() {
//		fmt.Println(v.Property, v.Reason)
//	}
//	linearizable := len(checker.Judge().Violations) == 0
//
// The package only reads effects and never changes a cluster. The work for an event depends on what the event changed,
// not on the length of the logs.
//
// It does not trust what a node believes. It looks only at the entries on disks, the
// entries that state machines applied, and the nodes that acted as leaders. The one thing
// that it reads from a node's memory is the part of raft's log that is not on disk yet,
// which the checks on leaders need.
//
// If the run's configuration has CheckSteps, it also checks each decision of a node against
// Raft's rules, from what the node knew at that moment: see StepRules and step.go.
//
// Read property.go first (the guarantees), then check.go (the Checker). leader.go
// is a good example of how guarantees are checked: it has Election Safety, Leader
// Append-Only and Leader Completeness. linearizability.go looks for an order of the requests
// that explains their answers; judge.go and window.go do that for the new answers alone.
//
// # Single steps
//
// A step is what one node does in one event. The checker keeps its own model of what the node knows: the messages that it has
// received since it started, the writes that its disk has completed, and the ticks of its clock. From those it works out the
// node's log, its configuration, and who has voted, acknowledged and confirmed. It reads from the library only what was decided:
// term, vote, role, commit index, unsaved entries, unsent messages, each Ready and the number of reads that wait. It uses none of
// the library's trackers, quorums or comparisons of logs.
//
// A node is not blamed for what it can't know. After a disk is wiped or restored, or a cluster is forced, a guarantee may break
// while every step is right.
//
// With a rule switched off or a break, the checks end at the first step that is wrong on purpose, so that the run can go on until
// a guarantee breaks.
//
// With these checks, Durable Commit looks at the disks on two more occasions: when a snapshot replaces a node's log, and when the
// voters change. It is violated if a majority then lacks a committed entry.
//
// The rules say what a node may do, and hardly ever what it must; package recovery checks progress. They allow these departures
// of the library from its sources. Where one can do harm, which docs/library-faults.md describes, the checks of the guarantees
// report it:
//
//   - Higher Term lets a node ignore a response from outside its configuration. With CheckQuorum, it also lets it ignore a
//     candidate while it knows a leader. That does no harm.
//   - Pre-Vote First counts a pre-vote that was granted for the node's previous campaign. That can cause a needless election.
//   - Eligible Candidate lets a node campaign with any number of changes in its log that it doesn't know to be committed. That
//     can lose a write.
//   - Honest Vote Request and Majority Vote let a candidate ask for votes before its term and log are on disk, and win with the
//     votes of others alone. That can lose a write.
//   - Read Index and Read Majority let a leader whose configuration has one voter answer with its commit index at once. That can
//     give a stale read after a removal or a restart.
//   - Leader Lease, Step Down and Read Majority let a leader with lease-based reads answer at once until it steps down, which can
//     take two election timeouts. They also let a follower vote inside the lease after a restart or in a hand-over. That can give
//     a stale read.
//   - Read Majority lets a node that leads the same term a second time count any confirmation. That can give a stale read after a
//     lost write or disk.
//   - One Change lets a new leader append a change before it has committed an entry of its term, which does no known harm. It
//     counts an empty change with any transition as leaving a joint configuration, which can cause a panic. With
//     disable-conf-change-validation, it allows any change.
//   - Kept Read lets a node drop a read if it knows no leader or steps down, and an answer if it campaigns or the sender is outside
//     its configuration. The client must retry.
//   - Write Before Answer lets a response of an earlier term leave once a later term is on disk. That does no harm.
//
// # The cost of judging answers
//
// A check searches a key's whole history only if its latest requests don't explain a new answer, or if the key is undecided. It
// searches all keys once two different commands have had the same client and sequence number.
package check
