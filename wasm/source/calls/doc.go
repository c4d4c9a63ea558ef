// Package calls turns the steps that package probe has recorded into a tree: calls, the lines that ran in each, and the calls
// that those lines made.
//
// A line is a statement or a case clause in etcd/raft (the library). This package knows nothing about Raft, and keeps
// every call. Read tree.go (the types), then build.go.
//
//	steps, complete := probe.Record(func() { effects, err = cluster.Do(event) })
//	roots := calls.Build(steps)
package calls
