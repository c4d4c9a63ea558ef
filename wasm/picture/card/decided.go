package card

import (
	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
)

// decided is a decision and its event. The zero value stands for no decision.
type decided struct {
	*view.Decision
	event history.EventID
	after nodeState // the deciding node's state after the event
}

// nodeState holds the parts of a node's state that a card depends on. Once they change, the card could seem to
// contradict the picture.
type nodeState struct {
	up     bool
	role   string
	term   core.Term
	vote   core.NodeID
	last   core.LogID
	voters [2]int // the numbers of incoming and outgoing voters
}

// decideCurrent returns the decision of a history's current event, given the frames around it.
func decideCurrent(h *history.History, before, after *view.Frame) decided {
	d := view.Decide(h.Event(h.At()), h.Effects(), before, after)
	if d == nil {
		return decided{}
	}
	return decided{d, h.At(), stateOf(&after.Nodes[d.Node-1])}
}

func stateOf(n *view.Node) nodeState {
	return nodeState{n.Up, n.Role, n.Term, n.Vote, n.Log.Last(), [2]int{len(n.Membership.Voters), len(n.Membership.Outgoing)}}
}

// holdsIn reports whether there is a decision, and a frame shows its node as the decision left it.
func (d decided) holdsIn(f *view.Frame) bool {
	if d.Decision == nil {
		return false
	}
	n, exists := f.Node(d.Node)
	return exists && stateOf(n) == d.after
}
