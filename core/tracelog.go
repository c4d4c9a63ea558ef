//go:build with_tla

package core

import (
	"encoding/json"
	"fmt"

	"go.etcd.io/raft/v3"
)

// The library's own trace (raft.Config.TraceLogger) can be checked against etcd/raft's
// TLA+ specification. The library writes it only in programs built with its tag,
// with_tla; all others use tracelog_off.go.

// TraceLibrary passes every event of the library's own trace to take, in order, as the
// JSON of a raft.TracingEvent. It returns ErrOutOfRange after the first event, because a
// trace covers the whole run. Clones are not traced.
//
// In a traced cluster, the library sleeps for a millisecond of real time before each
// message that it receives (raft's traceReceiveMessage). The run is otherwise the same.
func (c *Cluster) TraceLibrary(take func(event []byte)) error {
	if c.events > 0 {
		return fmt.Errorf("%w: a trace that begins after %d events (legal: before the first)", ErrOutOfRange, c.events)
	}
	c.trace = take
	return nil
}

// newTraceLogger returns the logger for a node's raft; nil if there is no trace.
func newTraceLogger(take func(event []byte)) raft.TraceLogger {
	if take == nil {
		return nil
	}
	return traceFunc(take)
}

type traceFunc func(event []byte)

// TraceEvent encodes the event immediately, because the library may reuse what it points
// to.
func (take traceFunc) TraceEvent(e *raft.TracingEvent) {
	event, err := json.Marshal(e)
	if err != nil {
		panic("invariant: an event of the library's trace has no JSON: " + err.Error())
	}
	take(event)
}
