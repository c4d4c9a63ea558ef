package challenge_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
)

func TestAnUnknownMoveGetsAShortError(t *testing.T) {
	t.Parallel()
	for pattern, want := range map[string]string{
		"timeout any":    "campaign",
		"time-out (2,3)": "campaign",
		"explode any":    `"explode"`,
		"write any x=1":  "propose",
		"carsh any":      "(did you mean crash?)",
		"crash":          "node is missing",
		"all":            "allow campaign any",
		"any":            "allow campaign any",
		"2 crash any":    "allow 2 times crash (1,2)",
		"crash 1,2":      "allow 2 times crash (1,2)",
	} {
		_, err := challenge.Parse("glassraft 1\nchallenge Win.\nallow " + pattern + "\n")
		require.ErrorContains(t, err, want)
		require.Less(t, len(err.Error()), 200, pattern)
	}
}
