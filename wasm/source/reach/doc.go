// Package reach finds a run that reaches a given line of etcd/raft.
//
// It doesn't search for new runs. It plays the known runs, which are the lessons and the files in the scripts
// directory, and notes for each line the simplest event that executes it. Nothing is computed during the build, so the
// answers can't be out of date. The functions, lines and conditions of etcd/raft are called sites (see probe.Site).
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
// The index plays the first 600 events of each run. It prefers lessons, short runs and early events. A run with a
// deliberate driver bug or a disabled Raft rule is offered only if no other run reaches the line.
//
// To reach another line, add a script with a title, one "say" that describes what it shows, and an "expect" that checks
// it. The following command prints the percentage of statements that some run reaches, and lists the others:
//
//	GLASSRAFT_TESTS=full go test ./wasm/source -run TestReachShare -v -unreached
package reach
