//go:build !with_tla

package core

import "go.etcd.io/raft/v3"

// TraceLibrary registers a function that receives etcd/raft's own trace (raft.Config.TraceLogger), which can be checked
// against etcd/raft's TLA+ specification. It needs a program built with -tags with_tla. Without that tag, as here, it
// only returns ErrNoLibraryTrace.
func (c *Cluster) TraceLibrary(func(event []byte)) error { return ErrNoLibraryTrace }

func newTraceLogger(func(event []byte)) raft.TraceLogger { return nil }
