package view_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestARefusalNamesTheHintAndWhatTheLeaderMakesOfIt(t *testing.T) {
	t.Parallel()
	// S3 gets three entries of term 2 that nobody else has. S1 and S2 have three of term 3 there.
	const diverged = `glassraft 1
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
campaign 3
process-ready 3
stabilize 1 2
deliver-msgs 3
partition 1,2 | 3
propose 3 set x 1
propose 3 set x 2
stabilize
campaign 1
stabilize
propose 1 set y 1
propose 1 set y 2
stabilize
`
	require.Contains(t, explainScript(t, diverged+"heal\ncampaign 2\nstabilize\n"),
		"S3 refused: the logs don’t match at index 4. Its hint says that it has term 2 at index 4. "+
			"S2 skips its own entries from later terms, and will try again from index 2.")

	const behind = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npartition 1,2 | 3\n" +
		"propose 1 set x 1\npropose 1 set x 2\nstabilize\nheal\n"
	require.Contains(t, explainScript(t, behind+"campaign 2\nstabilize\n"),
		"S3 refused: the logs don’t match at index 3. Its hint says that it has term 1 at index 1. S2 will try again from index 2.")

	// A leader that was sending without waiting goes back to the last acknowledged index, whatever the hint says.
	said := explainScript(t, behind+"propose 1 set x 3\nstabilize\n")
	require.Contains(t, said, "S3 refused: the logs don’t match at index 3. S1 will try again from index 2.")
}
