package check

import (
	"glassraft/core"
)

// This file looks up requests, including membership changes. It identifies a request by the handle of its latest
// attempt.

// OwnCopy is the value that a key had in a node's local state machine when the node received a read of that key.
type OwnCopy struct {
	Value string
	Found bool
	Stale bool // a different value had already been committed
}

// StatusOf returns the status of a request, given the handle of any of its attempts. Status.Node is the node that
// received the attempt whose outcome is reported. cluster must be the one passed to Observe.
func (c *Checker) StatusOf(cluster *core.Cluster, handle core.HandleID) Status {
	a := c.ledger.Last(c.ledger.Attempt(handle))
	s := c.statusOf(cluster, a)
	s.Node = c.ledger.MostInformative(a).Handle.Node
	if a.Client != 0 && (s.Outcome != core.Pending || s.Dropped) { // A simulated client may try again.
		s.Outcome, s.Dropped = a.ClientOutcome, false
	}
	return s
}

// Newest returns the handles of up to limit requests, newest first. Each is the handle of the latest attempt.
func (c *Checker) Newest(limit int) (list []core.HandleID) {
	for a := range c.ledger.Newest() {
		if len(list) == limit {
			break
		}
		list = append(list, a.Handle)
	}
	return list
}

// Unanswered returns the requests of one kind, such as core.KindRead, that are waiting at a node, oldest first. The
// node must belong to the cluster passed to Observe.
func (c *Checker) Unanswered(node *core.Node, kind core.EventKind) (list []core.HandleID) {
	for h := range node.Waiting() {
		if h.Kind() != kind {
			continue
		}
		a := c.ledger.Last(c.ledger.Attempt(h.ID))
		if a.Retries == 0 || c.ledger.MostInformative(a).Handle == h.ID {
			list = append(list, a.Handle)
		}
	}
	return list
}

// LastActive returns the request that was most recently sent or ended, or the zero handle if there is none.
func (c *Checker) LastActive() core.HandleID { return c.ledger.Last(c.ledger.LastActive()).Handle }

// RequestIn returns the request for which a log entry was created, or the zero handle if there is none.
func (c *Checker) RequestIn(entry core.LogID) core.HandleID {
	return c.ledger.Last(c.ledger.AttemptIn(entry)).Handle
}
