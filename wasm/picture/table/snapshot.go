package table

import (
	"glassraft/core/view"
	"glassraft/fsm"
)

// snapshotBytesMax limits the snapshots that are decoded for each picture. The table has room for only a few values.
const snapshotBytesMax = 1024

// SnapshotValues returns the values in the snapshot on a node's disk. It returns none if the snapshot is large, or
// if it is not that of a key-value machine.
func (m *Model) SnapshotValues(n *view.Node) []view.Pair {
	node, err := m.session.History().Cluster().Node(n.ID)
	if err != nil || m.session.Mode().Recording() != nil || n.Log.Snapshot.Bytes > snapshotBytesMax {
		return nil
	}
	snapshot, err := node.Disk().Snapshot()
	if err != nil {
		return nil
	}
	return decodeSnapshot(snapshot.GetData())
}

// ValuesInMessage returns the values in the snapshot that a message carries, with the same limits.
func (m *Model) ValuesInMessage(v *view.Message) []view.Pair {
	message, err := m.session.History().Cluster().Message(v.ID)
	if err != nil || m.session.Mode().Recording() != nil {
		return nil
	}
	return decodeSnapshot(message.Raft.GetSnapshot().GetData())
}

func decodeSnapshot(data []byte) []view.Pair {
	kv := fsm.NewKV()
	if len(data) > snapshotBytesMax || kv.Restore(data) != nil {
		return nil
	}
	values, _ := contentsOf(kv)
	return values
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
