package panels

import (
	"glassraft/core/view"
	"glassraft/fsm"
)

// snapshotBytesMax limits the snapshots that are decoded for each picture. The table has room for only a few values.
const snapshotBytesMax = 1024

// SnapshotValues returns the keys and values in the snapshot on a node's disk. It returns nil if the snapshot is large, or
// if it is not that of a key-value machine.
func (m *Model) SnapshotValues(n *view.Node) (values []view.Pair) {
	node, err := m.session.History().Cluster().Node(n.ID)
	if err != nil || m.session.Mode().Recording() != nil || n.Log.Snapshot.Bytes > snapshotBytesMax {
		return nil
	}
	kv := fsm.NewKV()
	if snapshot, err := node.Disk().Snapshot(); err != nil || kv.Restore(snapshot.GetData()) != nil {
		return nil
	}
	for key, value := range kv.All() {
		values = append(values, view.Pair{Key: key, Value: value})
	}
	return values
}
