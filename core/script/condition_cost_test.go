package script_test

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// The work for a condition must not grow with the logs or with the number of keys. Allocated bytes
// stand in for time. They are counted for the whole process, so this test is not parallel.
func TestConditionsCostTheSameInLongRuns(t *testing.T) {
	allocated := func(entries int) float64 {
		var text strings.Builder
		text.WriteString("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nrun until leader = S1\n")
		for n := 1; n <= entries; n++ {
			fmt.Fprintf(&text, "propose 1 set k%d 5\nrun until every.commit = %d and every.value(k%[1]d) = 5\n", n, n+1)
		}
		file, err := script.Parse(text.String())
		require.NoError(t, err)
		runner, err := script.NewRunner(file)
		require.NoError(t, err)
		runner.Mute()
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		require.Empty(t, runner.Run().Differences)
		runtime.ReadMemStats(&after)
		return float64(after.TotalAlloc - before.TotalAlloc)
	}
	require.Less(t, allocated(1000)/allocated(100), 12.0)
}
