package fsm_test

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/fsm"
)

// It isn't parallel, because it measures the whole heap.
func TestARestoredMachineDoesNotKeepItsSnapshotAlive(t *testing.T) {
	const keys, valueBytes = 200, 50_000
	heapBytes := func() int {
		runtime.GC()
		var stats runtime.MemStats
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}
	for _, kept := range []string{"set x 1", "@alice/1 get x"} {
		before, kv := heapBytes(), fsm.NewKV()
		apply := func(request string) {
			response, err := kv.Apply(kv.LastApplied()+1, []byte(request))
			require.NoError(t, err)
			require.NotEqual(t, fsm.StatusError, response.Status, response.Value)
		}
		apply(kept)
		for i := range keys {
			apply(fmt.Sprintf("set k%d %s", i, strings.Repeat("v", valueBytes)))
		}
		snapshot, err := kv.Snapshot()
		require.NoError(t, err)
		require.NoError(t, kv.Restore(snapshot))
		for i := range keys {
			apply(fmt.Sprintf("delete k%d", i))
		}
		require.Less(t, heapBytes()-before, keys*valueBytes/10, kept)
		runtime.KeepAlive(kv)
	}
}
