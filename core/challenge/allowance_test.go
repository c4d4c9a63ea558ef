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
	} {
		_, err := challenge.Parse("glassraft 1\nchallenge Win.\nallow " + pattern + "\n")
		require.ErrorContains(t, err, want)
		require.Less(t, len(err.Error()), 200, pattern)
	}
}
