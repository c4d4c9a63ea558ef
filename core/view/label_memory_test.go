package view_test

import (
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core/view"
)

// It isn't parallel, because it measures the heap.
func TestEntriesWithTheSameLongRequestShareItsText(t *testing.T) {
	liveBytes := func() int {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}
	request := "set x " + strings.Repeat("v", 60_000)
	var entries []view.Entry
	before := liveBytes()
	for range 20 {
		entries = append(entries, view.EntryOf(&raftpb.Entry{Data: []byte(request)}))
		runtime.GC()
	}
	require.Less(t, liveBytes()-before, 10*len(request))
	require.Equal(t, request, entries[19].Text)
}
