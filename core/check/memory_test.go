package check_test

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/check"
)

// Each round appends to a long value, and makes the checker try a request on an older value of that key. The history
// also clones the checker for its checkpoints. The test isn't parallel, because it measures the heap.
func TestCheckingAppendsTakesLinearMemory(t *testing.T) {
	const (
		rounds     = 80
		valueBytes = 16 * 65_500 // leaves room for 576 more
		start      = "log-level none\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"
	)
	appends := func(key string, bytes int) string {
		return fmt.Sprintf("propose 1 append %s %s\n", key, strings.Repeat("a", bytes))
	}
	fills := func(key string) string { return strings.Repeat(appends(key, valueBytes/16)+"stabilize\n", 16) }
	for name, row := range map[string]struct{ setup, round string }{
		"reads":                  {fills("x"), appends("x", 1) + "read 1 x\n"},
		"reads at a slow node":   {fills("x"), "read 3 x\nstabilize 1 2\n" + appends("x", 1) + "read 3 x\nstabilize 1 3\n"},
		"gets":                   {fills("x"), appends("x", 1) + "propose 1 get x\n"},
		"compare-and-sets":       {fills("x"), "propose 1 cas x a b\n" + appends("x", 1) + "read 1 x\n"},
		"appends that don't fit": {fills("x"), appends("x", 1) + appends("x", 600)},
		"two keys":               {fills("x") + fills("y"), appends("x", 1) + appends("y", 1) + "read 1 y\nread 1 x\n"},
	} {
		t.Run(name, func(t *testing.T) {
			text := start + row.setup + strings.Repeat(row.round+"stabilize\n", rounds)
			var before, after runtime.MemStats
			runtime.GC()
			runtime.ReadMemStats(&before)
			checker := played(t, text).Clone().(*check.Checker) // A clone doesn't keep the cluster alive.
			runtime.GC()
			runtime.ReadMemStats(&after)
			require.Empty(t, checker.Violations())
			require.Less(t, int64(after.HeapAlloc)-int64(before.HeapAlloc), int64(rounds*valueBytes/2))
		})
	}
}
