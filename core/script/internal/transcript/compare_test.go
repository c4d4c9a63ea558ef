package transcript_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script/internal/transcript"
)

func TestEveryWordingOfTooManyEventsMatches(t *testing.T) {
	t.Parallel()
	const output = "error: too many events: the command was stopped after 20004 events (the limit is 20000); do less\n"
	for stated, want := range map[string]bool{
		output: true,
		"error: too many events: 20004 (legal: up to 20000 in one command)\n":                   true,
		"error: it does not come to an end: 20004 events (legal: up to 20000 in one command)\n": true,
		"error: too many events: 20005 (legal: up to 20000 in one command)\n":                   false,
	} {
		require.Equal(t, want, transcript.Matches("ok\n"+stated, "ok\n"+output, transcript.Same), stated)
		require.Equal(t, want, transcript.Matches("ok\n"+stated, output, transcript.EndsWith), stated)
	}
}
