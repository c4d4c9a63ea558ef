package check

import (
	"glassraft/core"
)

// This file finds requests, including membership changes. The handle of its latest attempt stands for a request.

// OwnCopy is what a node's own state machine held for a key when the node was asked to read it.
type OwnCopy struct {
	Value string
	Found bool
	Stale bool // another value had been committed by then
}

// StatusOf returns the status of the request that has an attempt with a handle. Its Node is the one whose outcome counts. The
// cluster must be the observed one.
func (c *Checker) StatusOf(cluster *core.Cluster, handle core.HandleID) Status {
	a := c.ledger.Last(c.ledger.Attempt(handle))
	s := c.statusOf(cluster, a)
	s.Node = c.ledger.Reply(a).Handle.Node
	if a.Client != 0 && (s.Outcome != core.Pending || s.Dropped) { // A simulated client may try again.
		s.Outcome, s.Dropped = a.ClientOutcome, false
	}
	return s
}

// Newest returns the latest requests, newest first.
func (c *Checker) Newest(limit int) (list []core.HandleID) {
	for a := range c.ledger.Newest() {
		if len(list) == limit {
			break
		}
		list = append(list, a.Handle)
	}
	return list
}

// Unanswered returns the requests of a kind that wait at a node of the observed cluster, oldest first.
func (c *Checker) Unanswered(node *core.Node, kind core.EventKind) (list []core.HandleID) {
	for h := range node.Waiting() {
		if h.Kind() != kind {
			continue
		}
		a := c.ledger.Last(c.ledger.Attempt(h.ID))
		if a.Retries == 0 || c.ledger.Reply(a).Handle == h.ID {
			list = append(list, a.Handle)
		}
	}
	return list
}

// LastActive returns the request that was sent or has ended last, or zero.
func (c *Checker) LastActive() core.HandleID { return c.ledger.Last(c.ledger.LastActive()).Handle }

// RequestIn returns the request in a log entry, or zero.
func (c *Checker) RequestIn(entry core.LogID) core.HandleID {
	return c.ledger.Last(c.ledger.AttemptIn(entry)).Handle
}
