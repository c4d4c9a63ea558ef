package availability

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// applied is an element of an immutable list of the entries that a state machine has applied, the latest first.
type applied struct {
	entry *raftpb.Entry
	rest  *applied
}

// machines records what each node's state machine, and so its snapshot, includes. Only an unsound run needs that, because
// two nodes can then have snapshots with the same index and term, but of different entries.
type machines struct {
	current [core.NodesMax + 1]*applied
	offered [core.NodesMax + 1]*applied // in the latest snapshot that was sent to the node
}

func (m *machines) observe(effects core.Effects) {
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.Applied:
			m.current[fx.Node] = &applied{fx.Entry, m.current[fx.Node]}
		case core.MessageSent:
			if sent := fx.Message; sent.Raft.GetType() == raftpb.MsgSnap {
				m.offered[sent.To()] = m.current[sent.From()]
			}
		case core.SnapshotInstalled:
			m.current[fx.Node] = m.offered[fx.Node]
		case core.DiskWiped:
			m.current[fx.Node] = nil
		case core.DiskRestored:
			m.current[fx.Node] = nil
		}
	}
}

// appliedIndex looks up the entries of a list by their index. It reads each element at most once.
type appliedIndex struct {
	unread *applied
	read   map[core.Index]*raftpb.Entry
}

// at returns the entry that was last applied at an index, or nil.
func (x *appliedIndex) at(index core.Index) *raftpb.Entry {
	for ; x.read[index] == nil && x.unread != nil; x.unread = x.unread.rest {
		if x.read == nil {
			x.read = map[core.Index]*raftpb.Entry{}
		}
		if i := core.Index(x.unread.entry.GetIndex()); x.read[i] == nil {
			x.read[i] = x.unread.entry
		}
	}
	return x.read[index]
}
