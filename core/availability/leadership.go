package availability

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/membership"
	"glassraft/core/schedule"
)

// HasWorkingLeader reports whether any leader can get a write committed.
func HasWorkingLeader(c *core.Cluster) bool { return workingLeader(c) != nil }

// workingLeader returns the newest leader that can get a write committed, or nil. raft drops proposals during a handover.
func workingLeader(c *core.Cluster) *core.Node {
	return c.Leader(func(n *core.Node) bool {
		_, handsOver := n.Transferee()
		return !handsOver && LeadsMajority(c, n)
	})
}

// LeadsMajority reports whether a node is a running leader that hasn't been removed, and that a majority of its voters
// can answer. Such a leader works, except while it hands over.
func LeadsMajority(c *core.Cluster, n *core.Node) bool {
	return n.IsLeader() && !n.Frozen() && membership.IsMember(n.Membership(), n.ID()) && ReachesMajority(c, n)
}

// ReachesMajority reports whether a majority of its voters can answer a node that is up.
func ReachesMajority(c *core.Cluster, n *core.Node) bool {
	reach := ledger.ReachOf(c, n, true)
	return reach.Lacking() == 0
}

// MayAffectLeaders reports whether an event can have changed who leads, or whom a node can reach.
func MayAffectLeaders(e core.Event, effects core.Effects) bool {
	return !schedule.IsRoutine(e) || slices.ContainsFunc(effects, func(fx core.Effect) bool {
		switch fx := fx.(type) {
		case core.StateChanged:
			return fx.Before.Role != fx.After.Role || fx.Before.Term != fx.After.Term
		case core.MembershipChanged, core.NodeStuck, core.NodePanicked, core.TransferAborted, core.RequestDropped:
			return true
		}
		return false
	})
}
