package heap

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"testing"

	"github.com/stretchr/testify/require"
)

// Objects that are scattered over many spans take far more memory than their size. If the runtime's limit then stops the
// heap before the guard looks again, the program does little but collect its garbage, and is never refused.
func TestAScatteredHeapCanGrowUntilTheGuardLooksAgain(t *testing.T) {
	const bytesMax = 64 << 20
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	defer isProcessLimited.Store(false)
	objects := make([]*[1024]byte, 64<<10)
	for i := range objects {
		objects[i] = new([1024]byte)
	}
	for i := 0; i < len(objects); i += 4 {
		objects[i] = nil
	}
	debug.SetMemoryLimit(bytesMax)
	isProcessLimited.Store(true)

	g := NewGuard(bytesMax)
	require.False(t, g.collect())
	goal := []metrics.Sample{{Name: "/gc/heap/goal:bytes"}}
	metrics.Read(goal)
	require.Greater(t, goal[0].Value.Uint64(), g.collectAt)
	require.EqualValues(t, defaultBytesMax, BytesMax())
	runtime.KeepAlive(objects)
}
