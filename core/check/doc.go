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
package check
