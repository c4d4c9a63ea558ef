package core

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// No run reaches this boundary, because raft ignores a snapshot that ends at a committed entry.
func TestASnapshotCoversTheChangeAtItsOwnIndex(t *testing.T) {
	n, err := NewNode(NodeConfig{ID: 1, Membership: Membership{Voters: []NodeID{1, 2}}})
	require.NoError(t, err)
	meta := &raftpb.SnapshotMetadata{Index: new(uint64(5)), Term: new(uint64(1)), ConfState: Membership{Voters: []NodeID{1, 2, 3}}.Raft()}
	m := &raftpb.Message{Type: raftpb.MsgSnap.Enum(), From: new(uint64(2)), Term: meta.Term, Snapshot: &raftpb.Snapshot{Metadata: meta}}
	require.NoError(t, n.Step(&Message{Raft: m}))
	change, err := ConfChange{Changes: "v3"}.Raft()
	require.NoError(t, err)
	require.IsType(t, ChangeCovered{}, n.applyConfChange(LogID{Term: 1, Index: 5}, change))
	require.IsType(t, MembershipChanged{}, n.applyConfChange(LogID{Term: 1, Index: 6}, change))
}
