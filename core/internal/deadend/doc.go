// Package deadend recognises the states in which a cluster makes no progress although a majority can talk. docs/library-faults.md
// describes them. Package story tells of them, and package recovery names them in its verdicts.
//
// A symptom is never enough, because a new bug can have the same one. So each function asks whether the logs, terms, options and
// configurations leave a correct node no way out. It looks only at the present state, including the links, and makes no text.
//
// Read deadend.go, then election.go for a cluster without a leader, and leader.go for one with a leader.
//
//	if end := deadend.InElection(cluster); end.Kind == deadend.UnevenTimeouts {
//		fmt.Println(end.Node, "restarts the timers of", end.Others.IDs())
//	}
package deadend
