package memstore

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// It fails if Store gets a new field that Clone forgets.
func TestCloneCarriesEveryFieldOver(t *testing.T) {
	t.Parallel()
	store := New(&raftpb.ConfState{Voters: []uint64{1}})
	require.NoError(t, store.PurgeTo(LogID{Term: 1, Index: 1}))
	require.NoError(t, store.Append([]*raftpb.Entry{{Term: new(uint64(1)), Index: new(uint64(2))}}))
	require.NoError(t, store.SetHardState(&raftpb.HardState{Term: new(uint64(1))}))
	store = store.Clone() // Some fields are zero except in a clone.
	one, two := reflect.ValueOf(store).Elem(), reflect.ValueOf(store.Clone()).Elem()
	for i := range one.NumField() {
		name := one.Type().Field(i).Name
		if name == "mu" {
			continue
		}
		require.False(t, one.Field(i).IsZero(), name)
		if name == "entries" {
			require.Equal(t, store.entries, store.Clone().entries)
			continue
		}
		require.True(t, one.Field(i).Equal(two.Field(i)), name)
	}
}
