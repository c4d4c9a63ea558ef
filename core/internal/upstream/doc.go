// Package upstream gives tests the files of the pinned etcd/raft module: its source, its interaction scripts and its sample
// trace. It runs the go command to find them, so only tests may import it.
//
//	for _, path := range upstream.Scripts(t) {
//		t.Log(path)
//	}
//	source := upstream.ReadFile(t, "raft.go")
package upstream
