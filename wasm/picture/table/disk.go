package table

import (
	"math"
	"slices"
	"sort"

	"glassraft/core"
	"glassraft/core/view"
)

// WithRaftLogs returns the frame with each log as raft sees it, which differs from the stored log while a leader's
// snapshot is waiting to be saved. See view.Node.WithRaftLog.
func WithRaftLogs(f *view.Frame) *view.Frame {
	for i := range f.Nodes {
		if n := f.Nodes[i].WithRaftLog(); n != &f.Nodes[i] {
			f = new(*f)
			f.Nodes = slices.Clone(f.Nodes)
			f.Nodes[i] = *n
		}
	}
	return f
}

// Stale is a range of entries that remain only on a node's disk. They share a column and a term, and are either all
// committed or all uncommitted.
type Stale struct {
	view.Entry // the last entry of the range
	First      core.Index
}

// OnlyOnDisk returns the entries that a node has replaced or deleted in memory, and that its disk still holds.
func (m *Model) OnlyOnDisk(n *view.Node, grid Grid) (all []Stale) {
	node, err := m.session.History().Cluster().Node(n.ID)
	if err != nil || m.session.Mode().Recording() != nil {
		return nil
	}
	disk := node.Disk()
	purged, end := disk.LogState()
	// firstWhere does a binary search for the lowest index on the disk, up to last, at which holds is true.
	firstWhere := func(last core.Index, holds func(core.Index) bool) core.Index {
		first := purged.Index + 1
		return first + core.Index(sort.Search(int(last-purged.Index), func(i int) bool { return holds(first + core.Index(i)) }))
	}
	from := firstWhere(end.Index, func(index core.Index) bool {
		inMemory, _ := n.Log.At(index)
		return !inMemory.OnDisk
	})
	for last := end.Index; last >= from; {
		saved, _ := disk.Entries(uint64(last), uint64(last+1), math.MaxUint64) // The index is in the log.
		alike := firstWhere(last, func(index core.Index) bool {
			term, _ := disk.Term(uint64(index))
			return term == saved[0].GetTerm() && (index > n.Saved.Commit) == (last > n.Saved.Commit)
		})
		first := max(alike, from, grid.At(last).First)
		all, last = append(all, Stale{view.EntryOf(saved[0]), first}), first-1
	}
	slices.Reverse(all)
	return all
}

// lastOnDisk returns the highest index on any disk.
func (m *Model) lastOnDisk() (last core.Index) {
	for _, n := range m.session.History().Cluster().Nodes() {
		_, end := n.Disk().LogState()
		last = max(last, end.Index)
	}
	return last
}
