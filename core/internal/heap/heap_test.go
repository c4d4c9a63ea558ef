package heap_test

import (
	"math"
	"runtime"
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/internal/heap"
)

func TestGOMEMLIMITOnlyRaisesTheLimit(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for _, row := range []struct {
		setting      string
		runtimeLimit int64 // what the runtime makes of the setting when it starts
		want         uint64
	}{
		{"", math.MaxInt64, 2 << 30},
		{"512MiB", 512 << 20, 2 << 30},
		{"3GiB", 3 << 30, 3 << 30},
		{"off", math.MaxInt64, math.MaxInt64},
	} {
		t.Setenv("GOMEMLIMIT", row.setting)
		debug.SetMemoryLimit(row.runtimeLimit)
		require.Equal(t, row.want, heap.BytesMax(), row.setting)
	}
}

func TestOnlyMemoryInUseFillsTheHeap(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	const bytesMax = 32 << 20
	g := heap.NewGuard(bytesMax)
	runtime.KeepAlive(make([]byte, bytesMax))
	require.False(t, g.Check(), "garbage doesn't count")

	kept := make([]byte, bytesMax)
	require.True(t, g.Check())
	require.False(t, g.Check(), "it doesn't collect again until the heap has grown")
	require.True(t, g.IsStillFull())
	runtime.KeepAlive(kept)
	require.False(t, g.IsStillFull())
}
