package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestEarlierReleasesAcceptMissingNodesAndRepeatedViolations(t *testing.T) {
	t.Parallel()
	const text = `glassraft 1
config without=read-majority
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
partition 1 | 2,3
campaign 2
stabilize
propose 2 set x 2
propose 2 set y 2
stabilize
read 1 x
stabilize
expect not safe
read 1 y
stabilize
expect not S9.up and leader != S9
`
	for m, failures := range map[script.Meanings]int{script.Meanings16: 0, script.Meanings17: 0, script.MeaningsToday: 1} {
		file, err := script.ParseAs(m, text)
		require.NoError(t, err)
		runner, err := script.NewRunner(file)
		require.NoError(t, err)
		runner.RecordProblems()
		require.Len(t, runner.Run().Differences, failures, m)
		require.Len(t, runner.Unexpected(), failures, m)
	}
}
