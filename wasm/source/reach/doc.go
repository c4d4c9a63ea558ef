// Package reach finds a run that reaches a line of etcd/raft.
//
// It doesn't search. It plays the known runs, which are the lessons and the scripts in the folder scripts, and notes for each line
// the simplest event in which it runs. Nothing is computed during the build, so the answers can't be out of date.
//
// Read runs.go, then index.go. reason.go says why no run reaches a line.
//
//	index := reach.NewIndex(reach.Runs())
//	for !index.Complete() {
//		index.PlayNext()
//	}
//	if hit, found := index.Find(site); found {
//		saved := script.Save(hit.History())
//	}
//
// # The known runs
//
// The index plays the first 600 events of each run. It prefers lessons, short runs and early events, and offers a run with a break or
// without a rule only if no other will do.
//
// To reach another line, add a script with a title, one "say" that tells what it shows, and an "expect" that checks it. This prints
// the share of the library's statements that some run reaches, and lists the others:
//
//	GLASSRAFT_TESTS=full go test ./wasm/source -run TestReachShare -v -unreached
package reach
