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
