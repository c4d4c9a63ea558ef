package session

import (
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/view"
)

// Requests returns the latest requests of all clients and of the user, newest first. It also fills in the Reason of pending
// requests.
func (c Checks) Requests() []check.Operation {
	if c.session.mode.Recording() != nil {
		return nil // The requests belong to the run behind the recording.
	}
	list := c.PlainRequests()
	for i := range list {
		list[i].Reason = requestStatus(c.session.Frame, list[i])
	}
	return list
}

// PlainRequests is like Requests, but leaves out the reasons of pending requests, which take a search of the logs.
func (c Checks) PlainRequests() []check.Operation { return c.checker.Requests(operationsMax) }

// requestStatus says why a request was refused, is in doubt, or still waits.
func requestStatus(f *view.Frame, o check.Operation) say.Text {
	n, exists := f.Node(o.Node)
	if o.Outcome != core.Pending || !exists || !n.Up {
		return o.Reason
	}
	// Equal requests can't be told apart, so a request counts as committed only if all of them are.
	holds := func(after core.Index) bool {
		return !o.Read && slices.ContainsFunc(n.Log.Entries, func(e view.Entry) bool {
			return e.ID.Index > after && e.Kind == view.KindRequest && e.Text == o.Request
		})
	}
	switch {
	case holds(n.Applied) && !holds(n.Commit):
		return "committed, but not applied yet"
	case n.Role == core.Leader.String() && !ReachesMajority(f, n):
		return say.Fill("{node} can't reach a majority", n.Name)
	case o.Read:
		return say.Fill("{node} must first make sure that it is up to date", n.Name)
	case holds(n.Commit):
		return say.Fill("in {node}'s log, but not committed yet", n.Name)
	}
	return say.Fill("not in {node}'s log", n.Name) // It may be on its way, or overwritten.
}

// ReachesMajority reports whether a majority of the voters is up and can exchange messages with a node.
func ReachesMajority(f *view.Frame, n *view.Node) bool {
	return n.Membership.IsQuorum(func(id core.NodeID) bool {
		voter, exists := f.Node(id)
		out, _ := f.Link(core.LinkID{From: n.ID, To: id})
		back, _ := f.Link(core.LinkID{From: id, To: n.ID})
		return exists && voter.Up && !out.Cut && !back.Cut
	})
}
