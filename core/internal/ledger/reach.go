package ledger

import (
	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// Reach says which nodes can answer a node while the faults last, and why the others can't. It looks ahead: a link that it
// blames may not have lost a message yet.
type Reach struct {
	Voters                membership.Voters
	Able                  nodeset.Set
	Down, Paused, Hanging nodeset.Set
	Unreached             nodeset.Set // its messages can't get to them
	Unheard               nodeset.Set // its messages can, but their answers can't get back
	MovedOn               nodeset.Set // for a leader: the nodes in a later term, which ignore it
}

// ReachOf returns the reach of a node that is up. If writing is true, the work includes a write to disk, as a vote or an entry does.
func ReachOf(c *core.Cluster, node *core.Node, writing bool) Reach {
	r := Reach{Voters: membership.VotersOf(node.Membership())}
	for _, peer := range c.Nodes() {
		set := &r.Able
		switch {
		case !peer.Up():
			set = &r.Down
		case peer.Paused():
			set = &r.Paused
		case peer.Stuck() || writing && peer.DiskHangs():
			set = &r.Hanging
		case IsBlocked(c, node.ID(), peer.ID()):
			set = &r.Unreached
		case node.IsLeader() && peer.State().Term > node.State().Term:
			set = &r.MovedOn
		case IsBlocked(c, peer.ID(), node.ID()):
			set = &r.Unheard
		}
		*set = set.With(peer.ID())
	}
	return r
}

// Lacking returns the list of voters of which too few can work, or the empty set.
func (r *Reach) Lacking() nodeset.Set { return r.Voters.WithoutMajority(r.Able) }

// IsBlocked reports whether no message that is sent on a link now can arrive.
func IsBlocked(c *core.Cluster, from, to core.NodeID) bool {
	const everything = 1000
	if from == to {
		return false
	}
	link, isCut, _ := c.Link(core.LinkID{From: from, To: to}) // A link that doesn't exist has no fault.
	return isCut || link.Loss == everything
}

// mayArrive reports whether a message in flight will arrive, if nothing is done to it.
func mayArrive(c *core.Cluster, m *core.Message) bool {
	if m.Local() || m.Lost() {
		return m.Local()
	}
	_, isCut, _ := c.Link(core.LinkID{From: m.From(), To: m.To()})
	return !isCut
}
