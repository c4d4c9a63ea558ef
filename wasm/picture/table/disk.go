package table

import (
	"math"

	"glassraft/core/view"
)

// OnlyOnDisk returns the last entries of the columns that a node has replaced or deleted in memory, and that its disk still holds.
func (m *Model) OnlyOnDisk(n *view.Node, grid Grid) (entries []view.Entry) {
	node, err := m.session.History().Cluster().Node(n.ID)
	if newest, has := n.Log.At(n.Log.Last().Index); err != nil || !has || newest.OnDisk {
		return nil
	}
	purged, last := node.Disk().LogState()
	for _, column := range grid {
		index := column.Last
		if inMemory, _ := n.Log.At(index); inMemory.OnDisk || index <= purged.Index || index > last.Index {
			continue
		}
		if saved, err := node.Disk().Entries(uint64(index), uint64(index+1), math.MaxUint64); err == nil {
			entries = append(entries, view.EntryOf(saved[0]))
		}
	}
	return entries
}
