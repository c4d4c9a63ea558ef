package deadend

import (
	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// Kind says which dead end a cluster is in.
type Kind uint8

const (
	None             Kind = iota
	LongestAtRemoved      // Node has been removed or demoted, and refuses the shorter logs of Others
	LongestAtLearner      // Node doesn't know of its promotion, and refuses the shorter logs of Others
	AheadInTerms          // Others could win, but Node doesn't know them, and its term is at least as high
	UnevenTimeouts        // Others could win, but the campaigns of Node restart their timers
	LaterTerm             // Node ignores the leader. It asks Others for votes, but no node that follows the leader hears that
	MixedCheckQuorum      // Node ignores the leader, and Others ignore its vote requests because of their leases
)

// DeadEnd names a dead end and the nodes in it. The zero value means that there is none.
type DeadEnd struct {
	Kind   Kind
	Node   core.NodeID // the node that is in the way
	Others nodeset.Set // see Kind; may be empty
}

func votersOf(n *core.Node) membership.Voters { return membership.VotersOf(n.Membership()) }

// isVoter reports whether a node counts itself as a voter.
func isVoter(n *core.Node) bool { return membership.IsVoter(n.Membership(), n.ID()) }

func isRunning(n *core.Node) bool { return n.Up() && !n.Frozen() }

// nodesWhere returns the nodes that run and match.
func nodesWhere(c *core.Cluster, matches func(*core.Node) bool) (nodes nodeset.Set) {
	for _, n := range c.Nodes() {
		if isRunning(n) && matches(n) {
			nodes = nodes.With(n.ID())
		}
	}
	return nodes
}

// nodeOf returns a node that exists.
func nodeOf(c *core.Cluster, id core.NodeID) *core.Node { return c.Nodes()[id-1] }

// connectedTo returns the nodes that run and can exchange messages with a node, which is one of them.
func connectedTo(c *core.Cluster, n *core.Node) nodeset.Set {
	carries := func(from, to *core.Node) bool {
		const everything = 1000
		link, isCut, err := c.Link(core.LinkID{From: from.ID(), To: to.ID()})
		return err == nil && !isCut && link.Loss < everything
	}
	return nodesWhere(c, func(peer *core.Node) bool { return peer == n || carries(n, peer) && carries(peer, n) })
}
