//go:build with_tla

package core

import (
	"encoding/json"
	"fmt"

	"go.etcd.io/raft/v3"
)

// The library's own trace (raft.Config.TraceLogger) can be checked against etcd/raft's
// TLA+ specification. The library writes it only in programs built with its tag,
// with_tla; all others use node_tracelog_off.go.

// TraceLibrary passes every event of the library's own trace to the function receive, in
// order, as the JSON of a raft.TracingEvent. It returns ErrOutOfRange if the cluster has
// already done an event, because a trace must cover the whole run. Clones are not traced.
//
// In a traced cluster, the library sleeps for a millisecond of real time before each
// message that it receives (raft's traceReceiveMessage). The run is otherwise the same.
func (c *Cluster) TraceLibrary(receive func(event []byte)) error {
	if c.events > 0 {
		return fmt.Errorf("a trace must begin before the first event, but there have been %d%.0w", c.events, ErrOutOfRange)
	}
	c.trace = receive
	return nil
}

// newTraceLogger returns the logger for a node's raft; nil if there is no trace.
func newTraceLogger(receive func(event []byte)) raft.TraceLogger {
	if receive == nil {
		return nil
	}
	return traceFunc(receive)
}

type traceFunc func(event []byte)

// TraceEvent encodes the event immediately, because the library may later modify the data
// that the event points to.
func (receive traceFunc) TraceEvent(e *raft.TracingEvent) {
	event, err := json.Marshal(e)
	if err != nil {
		panic("invariant: an event of the library's trace has no JSON: " + err.Error())
	}
	receive(event)
}
