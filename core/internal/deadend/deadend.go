package deadend

import (
	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// Kind says which dead end a cluster is in. Node and Others below are the fields of DeadEnd.
type Kind uint8

const (
	None             Kind = iota
	LongestAtRemoved      // Node was removed or demoted, and refuses its vote to Others, whose logs are shorter
	LongestAtLearner      // Node doesn't know of its promotion, and refuses its vote to Others for the same reason
	AheadInTerms          // Others need Node's vote, but it doesn't know them, and campaigns in terms at least as high
	UnevenTimeouts        // Others could win, but Node's campaigns keep restarting their election timers
	LaterTerm             // Node ignores the leader, and its vote requests to Others never bring its term to the leader
	MixedCheckQuorum      // Node ignores the leader, and Others ignore its vote requests because of their leases
)

// DeadEnd names a dead end and the nodes in it. The zero value means that there is none.
type DeadEnd struct {
	Kind   Kind
	Node   core.NodeID // the node that causes the dead end
	Others nodeset.Set // see Kind; may be empty
}

func votersOf(n *core.Node) membership.Voters { return membership.VotersOf(n.Membership()) }

// isVoter reports whether a node counts itself as a voter.
func isVoter(n *core.Node) bool { return membership.IsVoter(n.Membership(), n.ID()) }

func isRunning(n *core.Node) bool { return n.Up() && !n.Frozen() }

// nodesWhere returns the running nodes that match a predicate.
func nodesWhere(c *core.Cluster, matches func(*core.Node) bool) (nodes nodeset.Set) {
	for _, n := range c.Nodes() {
		if isRunning(n) && matches(n) {
			nodes = nodes.With(n.ID())
		}
	}
	return nodes
}

// nodeOf returns the node with an id, which must exist.
func nodeOf(c *core.Cluster, id core.NodeID) *core.Node { return c.Nodes()[id-1] }

// connectedTo returns the running nodes that can exchange messages with n in both directions, including n if it is
// running.
func connectedTo(c *core.Cluster, n *core.Node) nodeset.Set {
	return nodesWhere(c, func(peer *core.Node) bool {
		return !ledger.IsBlocked(c, n.ID(), peer.ID()) && !ledger.IsBlocked(c, peer.ID(), n.ID())
	})
}
