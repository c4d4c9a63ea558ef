package narration

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/narration/stop"
)

// Progress says whose Match and Next a stop is about. The zero value means that they don't matter.
type Progress struct {
	Leader   core.NodeID
	Follower core.NodeID // 0 unless the stop concerns only one
	NextWas  core.Index  // that follower's Next before the leader stepped back; otherwise 0
}

func (t *teller) progressOf(group []*act) (p Progress) {
	switch a := group[0]; a.Kind {
	case stop.Appends, stop.StoresOwn, stop.Commits, stop.WithholdsCommit, stop.TakesSnapshot, stop.Compacts:
		p.Leader = a.Node
	case stop.SendsSnapshot:
		p = Progress{Leader: a.Node, Follower: a.Peer}
	case stop.StepsBack:
		p = Progress{Leader: a.Node, Follower: a.Peer, NextWas: ProgressOf(a.was(), a.Peer).Next}
	case stop.Accepts, stop.Stores, stop.RefusesAppend, stop.Overwrites, stop.GetsSnapshot, stop.Installs:
		p.Leader = cmp.Or(t.node(a.Node).Leader, a.cause.Peer)
		if len(group) == 1 {
			p.Follower = a.Node
		}
	}
	return p
}

// ProgressOf returns what a leader knows about a follower, or the zero value.
func ProgressOf(leader *view.Node, follower core.NodeID) view.Progress {
	for _, p := range leader.Progress {
		if p.Node == follower && follower != leader.ID {
			return p
		}
	}
	return view.Progress{}
}

// Indexes returns the indexes that the description is about.
func (d *Description) Indexes() (indexes []core.Index) {
	for _, c := range d.Marks.Cells {
		indexes = append(indexes, c.Index)
	}
	switch c := d.Stop.MainChange; c.Kind {
	case stop.Applies, stop.Skips, stop.Reconfigures, stop.LeavesJoint, stop.Answers, stop.TakesSnapshot, stop.SendsSnapshot, stop.GetsSnapshot, stop.Installs:
		indexes = append(indexes, c.Last)
	}
	return indexes
}
