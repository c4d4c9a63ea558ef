package script_test

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/suite"
)

func TestConditionsCostTheSameInLongRuns(t *testing.T) { requireLinearCost(t, suite.Size(20, 100)) }

// requireLinearCost compares scripts of some rounds with scripts that are ten times as long. The work for a condition
// must not grow with the logs or with the number of keys. Allocated bytes stand in for time. They are counted for the
// whole process, so the test must not be parallel.
func requireLinearCost(t *testing.T, rounds int) {
	const (
		safe    = "\nstabilize 1 2\ndeliver-msgs 3\nexpect safe\n" // S3 is cut off, and takes no Ready
		read    = "read 2 x" + safe
		hanging = "propose 3 set x lost\n"
	)
	for _, row := range []struct{ name, first, each string }{ // N stands for the number of the round.
		{"values", "heal\n", "propose 1 set kN 5\nrun until every.value(kN) = 5\n"},
		{"safe, one key", "", "propose 1 set x N" + safe},
		{"safe, many keys", "", "propose 1 set kN 5" + safe},
		{"safe, reads", "", "propose 1 set x N" + safe + read},
		{"safe, retries", "", strings.Repeat("propose 1 @a/N set x N"+safe, 2)},
		{"safe, a write that never returns", hanging, "propose 1 set x N" + safe + read + "expect waiting = 1\n"},
		{"safe, writes that overtake", "", "propose 2 set x aN\npropose 1 set x bN" + safe + read},
	} {
		t.Run(row.name, func(t *testing.T) {
			allocated := func(rounds int) float64 {
				var text strings.Builder
				text.WriteString("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npartition 1,2 | 3\n")
				text.WriteString(row.first)
				for n := 1; n <= rounds; n++ {
					text.WriteString(strings.ReplaceAll(row.each, "N", fmt.Sprint(n)))
				}
				return bytesAllocatedBy(t, text.String())
			}
			require.Less(t, allocated(10*rounds)/allocated(rounds), 12.0)
		})
	}
}

func bytesAllocatedBy(t *testing.T, text string) float64 {
	file, err := script.Parse(text)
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
