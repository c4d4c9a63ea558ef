package view

import (
	"bytes"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// bandState tracks the nodes that have voted for one candidate in one term, or stored one entry. It can be shown as a
// Band once it has two members.
type bandState struct {
	term      core.Term
	candidate core.NodeID   // 0 for an entry
	entry     *raftpb.Entry // nil for an election
	members   nodeset.Set
	voters    membership.Voters
	committed bool
	// order is higher for newer bands. It is 0 until the band gets its second member, and is raised again when the
	// members become a majority.
	order int
}

func (k *bandState) index() core.Index { return core.Index(k.entry.GetIndex()) }

// isWrite reports whether the entry holds a client's request.
func (k *bandState) isWrite() bool {
	return k.entry.GetType() == raftpb.EntryNormal && len(k.entry.GetData()) > 0
}

// isForEntry reports whether k tracks the entry e. It compares the data as well as the ID, because two leaders can have
// the same term if a rule is switched off.
func (k *bandState) isForEntry(e *raftpb.Entry) bool {
	return entryID(k.entry) == entryID(e) && bytes.Equal(k.entry.GetData(), e.GetData())
}

// isStoredBy reports whether the entry is on a node's disk now. If the node has compacted that index, the entry counts
// as stored if it was committed.
func (k *bandState) isStoredBy(n *core.Node) bool {
	disk, index := n.Disk(), k.index()
	if purged, _ := disk.LogState(); index <= purged.Index {
		return k.committed
	}
	return isOnDisk(disk, entryID(k.entry)) && k.isForEntry(readEntries(disk, index, index+1)[0])
}

// isInLogOf reports whether a node has the entry, either on disk or in memory.
func (k *bandState) isInLogOf(n *core.Node) bool {
	if unsaved := n.Unsaved(); len(unsaved) > 0 && unsaved[0].GetIndex() <= k.entry.GetIndex() {
		return slices.ContainsFunc(unsaved, k.isForEntry)
	}
	return k.isStoredBy(n)
}

// holders returns the nodes that have the entry on disk now.
func (k *bandState) holders(c *core.Cluster) (nodes nodeset.Set) {
	for _, n := range c.Nodes() {
		if k.isStoredBy(n) {
			nodes = nodes.With(n.ID())
		}
	}
	return nodes
}

// leader returns the leader with the highest term among those that have the entry in their logs, or nil.
func (k *bandState) leader(c *core.Cluster) *core.Node { return c.Leader(k.isInLogOf) }
