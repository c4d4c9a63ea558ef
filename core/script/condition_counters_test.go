package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// Some conditions are about what has happened so far, which no frame shows.
func TestConditionsOnThePast(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"split votes": `
add-nodes 2 voters=(1,2)
expect split-votes = 0
campaign 1
campaign 2
expect split-votes = 0
campaign 2
campaign 1
expect split-votes = 1
stabilize
campaign 2
stabilize
expect leader = S2 and split-votes = 0
`,
		"campaigns of one term that don't compete, which released scripts count": `
add-nodes 2 voters=(1,2)
campaign 1
campaign 1
campaign 2
campaign 2
expect split-votes = 1
`,
		"a request whose client cannot know that it was applied": `
add-nodes 2 voters=(1,2)
campaign 1
stabilize
propose 1 set x 1
process-ready 1
deliver-msgs 2
crash 1
expect S1.outcome = in-doubt and applied-in-doubt = 0
campaign 2
process-ready 2
restart 1
stabilize
expect every.value(x) = 1 and applied-in-doubt = 1
`,
		"a driver that breaks its contract": `
add-nodes 1 voters=(1) break=vote-not-persisted
expect mistakes = 0
campaign 1
process-ready 1
expect mistakes > 0
`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			file, err := script.Parse("glassraft 1\n" + text)
			require.NoError(t, err)
			result, err := script.Run(file)
			require.NoError(t, err)
			require.Empty(t, result.Differences)
		})
	}
}

// S5 campaigns in term 1 long after its votes were split, and loses, too.
func TestATermIsSplitOnlyOnce(t *testing.T) {
	t.Parallel()
	file, err := script.Parse(`glassraft 1
add-nodes 5 voters=(1,2,3,4,5)
partition 1,3 | 2,4 | 5
campaign 1
campaign 2
stabilize
campaign 1
campaign 2
expect split-votes = 1
campaign 5
campaign 5
expect split-votes = 1
`)
	require.NoError(t, err)
	result, err := script.Run(file)
	require.NoError(t, err)
	require.Empty(t, result.Differences)
}
