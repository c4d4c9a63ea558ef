package challenge_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/core/script"
)

func TestACopyFindsItsOriginalWithoutBeingRun(t *testing.T) {
	t.Parallel()
	define := func(title string, changes ...string) *challenge.Definition {
		f, err := script.Parse(strings.NewReplacer(changes...).Replace(election) + "title " + title + "\n")
		require.NoError(t, err)
		return challenge.DefinitionOf(f)
	}
	originals := []*challenge.Definition{define("One"), define("Two"), define("Three", "budget 4", "budget 5")}
	for name, row := range map[string]struct {
		copied      *challenge.Definition
		original    int
		differences string
	}{
		"the same":          {define("two!"), 1, ""},
		"another title":     {define("Three"), 0, ""},
		"altered":           {define("TWO", "budget 4", "budget 6", "keep", "reach"), 1, "its goals and its budget"},
		"an endless start":  {define("One", "budget 4", "budget 4\nrun for 100000s"), 0, "its start"},
		"another challenge": {define("Four", "budget 4", "budget 6"), -1, ""},
	} {
		require.Equal(t, row.original, row.copied.Original(originals), name)
		if row.original >= 0 {
			require.Equal(t, row.differences, row.copied.Differences(originals[row.original]), name)
			require.Equal(t, row.differences == "", row.copied.SameAs(originals[row.original]), name)
		}
	}
}

// Release 1.6 took indented comments for text, and copied them into results.
func TestIndentedCommentsKeepTheCodeAndOldResultsValid(t *testing.T) {
	t.Parallel()
	const text = `glassraft 1
challenge Make S1 lead.
  # private 1
add-nodes 3 voters=(1,2,3)
reach S1 stands
  # private 2
  for election | S1.role = candidate
reach S1 has vote
  # 2 | leader = S1
allow campaign any
allow deliver any
hint Ask.
  # private 3
impossible
  - S1 is slow.
    why Time stands still.
    # private 4
  - S1 is down.
teaches A majority is enough.
  # private 5
`
	const oldResult = `glassraft 1
challenge Make S1 lead. # private 1
add-nodes 3 voters=(1,2,3)
reach S1 stands # private 2 for election | S1.role = candidate
reach S1 has vote # 2 | leader = S1
allow campaign any
allow deliver any
hint Ask. # private 3
impossible
  - S1 is slow.
    why Time stands still. # private 4
  - S1 is down.
teaches A majority is enough. # private 5
result Kim
  campaign 1
  deliver 1>2
  deliver 2>1
`
	old := parse(t, oldResult)
	attempt, _ := play(t, text, strings.Join(old.Result.Lines, ";"))
	require.Equal(t, challenge.Solved, attempt.Verdict())
	require.Equal(t, "c801bea8", attempt.Challenge.Code(), "the code that release 1.6 shows")
	require.True(t, old.Definition().SameAs(attempt.Challenge.Definition()))
	require.NotContains(t, attempt.Result("Kim"), "private")
}
