package check_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// Leader Completeness also breaks if the election comes first and the commit second.
func TestAnOldLeaderCommitsWhatALaterLeaderLacks(t *testing.T) {
	t.Parallel()
	file, err := script.Parse(`glassraft 1
config without=majority-vote
log-level none
add-nodes 5 voters=(1,2,3,4,5)
campaign 1
stabilize
partition 1,2,3 | 4,5
campaign 4
stabilize
expect leaders = 2 and safe
propose 1 set x 1
stabilize
expect S1.answer = ok and violated(Leader Completeness) = 1
propose 1 set x 2
stabilize
expect violated(Leader Completeness) = 1
again
expect safe
`)
	require.NoError(t, err)
	result, err := script.Run(file)
	require.NoError(t, err)
	require.Empty(t, result.Differences)
}
