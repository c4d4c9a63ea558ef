//go:build !with_tla

package core

import "go.etcd.io/raft/v3"

// TraceLibrary returns ErrNoLibraryTrace, because this program was built without the tag
// with_tla. See node_tracelog.go.
func (c *Cluster) TraceLibrary(func(event []byte)) error { return ErrNoLibraryTrace }

func newTraceLogger(func(event []byte)) raft.TraceLogger { return nil }
