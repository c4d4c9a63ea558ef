// Package deadend recognises etcd/raft's known liveness bugs. A dead end is a state in which a cluster, or one member
// or request, makes no progress although a majority can communicate. docs/library-faults.md describes each one. Package
// story describes them to the user, and package recovery names them in its verdicts.
//
// Matching a symptom is not enough, because a new bug could have the same symptom. So each function checks that the
// logs, terms, options and configurations really leave a correct node no way out. The functions look only at the
// current state of the nodes and links, and leave the wording to their callers.
//
//	if end := deadend.InElection(cluster); end.Kind == deadend.UnevenTimeouts {
//		fmt.Println(end.Node, "restarts the timers of", end.Others.IDs())
//	}
//
// # Terms
//
//   - A node is running if it is up, and neither paused nor blocked in a disk write.
//   - A contender is a node that could win an election, according to package majority.
//   - The longest log is the most up-to-date one in Raft's sense: last terms are compared first, then last indexes.
//
// Read deadend.go, then election.go for a cluster without a leader, and leader.go for a cluster with a leader.
package deadend
