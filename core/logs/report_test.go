package logs_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

func TestOnlyWhatTheLinesDoNotProveIsAGuess(t *testing.T) {
	t.Parallel()
	reports, err := read(t, sample(t, "leader-paused/*")).Explain(logs.Options{})
	require.NoError(t, err)
	claims := reports[0].Incidents[0].Claims
	require.True(t, slices.ContainsFunc(claims, func(c logs.Claim) bool { return c.Guess }))
	for _, c := range claims {
		require.Equal(t, strings.Contains(c.Text, "probably"), c.Guess, c.Text)
	}
}
