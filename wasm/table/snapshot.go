package table

import (
	"glassraft/core/view"
	"glassraft/fsm"
)

// snapshotBytesMax limits the snapshots that are decoded for each picture. The table has room for only a few values.
const snapshotBytesMax = 1024

// SnapshotContents returns the values and sessions in the snapshot on a node's disk. It returns none if the snapshot is large, or
// if it is not that of a key-value machine.
func (m *Model) SnapshotContents(n *view.Node) ([]view.Pair, []view.Session) {
	node, err := m.session.History().Cluster().Node(n.ID)
	if err != nil || m.session.Mode().Recording() != nil || n.Log.Snapshot.Bytes > snapshotBytesMax {
		return nil, nil
	}
	kv := fsm.NewKV()
	if snapshot, err := node.Disk().Snapshot(); err != nil || kv.Restore(snapshot.GetData()) != nil {
		return nil, nil
	}
	return contentsOf(kv)
}

func contentsOf(kv *fsm.KV) (values []view.Pair, sessions []view.Session) {
	for key, value := range kv.All() {
		values = append(values, view.Pair{Key: key, Value: value})
	}
	for s := range kv.Sessions() {
		sessions = append(sessions, view.Session{Client: s.Client, Sequence: s.Sequence})
	}
	return values, sessions
}
