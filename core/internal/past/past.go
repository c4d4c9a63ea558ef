package past

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// Past holds the recorded facts. An assignment makes an independent copy, and the zero value is ready for a new run.
type Past struct {
	Newest   core.Membership // the configuration at the highest index that any node has applied
	newestAt core.Index

	LostDisks []core.NodeID // nodes whose disks were wiped or restored; shared by copies, so never changed in place
	Forced    bool          // a node was forced to form a new cluster (core.ClusterForced)
	Panicked  nodeset.Set

	// LeaveBlocked is the last entry of the latest leader that had applied its whole log during a leadership transfer,
	// while in a joint configuration with AutoLeave. etcd/raft drops the proposal to leave in that situation.
	LeaveBlocked core.LogID
}

// Observe must be called after every event, with the event's effects.
func (p *Past) Observe(c *core.Cluster, effects core.Effects) {
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.NodeAdded:
			p.noteConfiguration(fx.Membership, 0)
		case core.MembershipChanged:
			p.noteConfiguration(fx.Membership, fx.ID.Index)
		case core.DiskWiped:
			p.LostDisks = append(slices.Clip(p.LostDisks), fx.Node)
		case core.DiskRestored:
			p.LostDisks = append(slices.Clip(p.LostDisks), fx.Node)
		case core.ClusterForced:
			p.Forced = true
		case core.NodePanicked:
			p.Panicked = p.Panicked.With(fx.Node)
		}
	}
	if p.Newest.AutoLeave {
		p.noteBlockedLeave(c)
	}
}

func (p *Past) noteConfiguration(m core.Membership, at core.Index) {
	if at > p.newestAt || len(p.Newest.Voters) == 0 {
		p.Newest, p.newestAt = m, at
	}
}

func (p *Past) noteBlockedLeave(c *core.Cluster) {
	for _, n := range c.Nodes() {
		if _, transfers := n.Transferee(); !transfers || !n.Membership().AutoLeave {
			continue
		}
		if last := LastID(n); n.Applied() == last.Index && last.Term >= p.LeaveBlocked.Term {
			p.LeaveBlocked = last
		}
	}
}

// LastID returns the id of the last entry in a node's log, including entries that are not on disk yet.
func LastID(n *core.Node) core.LogID {
	if unsaved := n.Unsaved(); len(unsaved) > 0 {
		last := unsaved[len(unsaved)-1]
		return core.LogID{Term: core.Term(last.GetTerm()), Index: core.Index(last.GetIndex())}
	}
	_, last := n.Disk().LogState()
	return last
}
