package memstore_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/memstore"
)

func changeAt(t *testing.T, index uint64, change raftpb.ConfChangeI) []*raftpb.Entry {
	kind, data, err := raftpb.MarshalConfChange(change)
	require.NoError(t, err)
	return []*raftpb.Entry{{Index: &index, Term: new(uint64(1)), Type: &kind, Data: data}}
}

func oneChange(kind raftpb.ConfChangeType, id uint64) *raftpb.ConfChange {
	return &raftpb.ConfChange{Type: &kind, NodeId: &id}
}

func TestAfterNewOnlyTheAdditionOfANodeIsRefused(t *testing.T) {
	t.Parallel()
	replacement := &raftpb.ConfChangeV2{Changes: []*raftpb.ConfChangeSingle{
		{Type: raftpb.ConfChangeRemoveNode.Enum(), NodeId: new(uint64(2))},
		{Type: raftpb.ConfChangeAddNode.Enum(), NodeId: new(uint64(4))},
	}}
	for name, row := range map[string]struct {
		change    raftpb.ConfChangeI
		isRefused bool
	}{
		"a new voter":        {oneChange(raftpb.ConfChangeAddNode, 4), true},
		"a new learner":      {oneChange(raftpb.ConfChangeAddLearnerNode, 4), true},
		"a replacement":      {replacement, true},
		"a removal":          {oneChange(raftpb.ConfChangeRemoveNode, 2), false},
		"an update":          {oneChange(raftpb.ConfChangeUpdateNode, 4), false},
		"a promotion":        {oneChange(raftpb.ConfChangeAddNode, 3), false},
		"a demotion":         {oneChange(raftpb.ConfChangeAddLearnerNode, 2), false},
		"a cancelled change": {oneChange(raftpb.ConfChangeAddNode, 0), false},
		"leaving a joint":    {&raftpb.ConfChangeV2{}, false},
	} {
		t.Run(name, func(t *testing.T) {
			store := memstore.New(&raftpb.ConfState{Voters: []uint64{1, 2}, Learners: []uint64{3}}).Clone()
			err := store.Append(append(logFrom(1, 1), changeAt(t, 2, row.change)...))
			if !row.isRefused {
				require.NoError(t, err)
				return
			}
			require.ErrorIs(t, err, memstore.ErrFixedMembers)
			require.ErrorContains(t, err, "memstore.Bootstrap")
			requireLogState(t, store, logID(0, 0), logID(0, 0))
		})
	}
}

func TestANodeMayJoinIfItWillLearnTheMembers(t *testing.T) {
	t.Parallel()
	members, addition := &raftpb.ConfState{Voters: []uint64{1}}, oneChange(raftpb.ConfChangeAddNode, 2)
	require.NoError(t, bootstrapped(t, []uint64{1}).Append(changeAt(t, 2, addition)))
	require.NoError(t, memstore.NewPreconfigured(members).Append(changeAt(t, 1, addition)))
	require.NoError(t, memstore.New(nil).Append(changeAt(t, 1, addition)))
	require.NoError(t, memstore.New(&raftpb.ConfState{}).Append(changeAt(t, 1, addition)))

	store := memstore.New(nil)
	require.NoError(t, store.ApplySnapshot(&raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{ConfState: members}}))
	require.NoError(t, store.Append(logFrom(1, 1)))
	_, err := store.CreateSnapshot(1, members, nil)
	require.NoError(t, err)
	require.ErrorIs(t, store.Append(changeAt(t, 2, addition)), memstore.ErrFixedMembers, "the node would get the log, not the snapshot")
	require.NoError(t, store.Compact(1))
	require.NoError(t, store.Append(changeAt(t, 2, addition)))
}

func TestBootstrapRefusesInvalidVoters(t *testing.T) {
	t.Parallel()
	for _, voters := range [][]uint64{nil, {1, 0}, {1, 2, 1}} {
		_, err := memstore.Bootstrap(voters, nil)
		require.ErrorContains(t, err, "distinct IDs", voters)
	}
}
