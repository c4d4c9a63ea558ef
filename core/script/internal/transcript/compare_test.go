package transcript_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script/internal/transcript"
)

func TestAKnownBugMayBeStatedAsAKnownFault(t *testing.T) {
	t.Parallel()
	const output = "if S2 wins, writes fail (the known bug “A”)\n"
	require.True(t, transcript.Matches("if S2 wins, writes fail (the known fault “A”)\n", output, transcript.Same))
	require.False(t, transcript.Matches("if S2 wins, writes fail (the known fault “B”)\n", output, transcript.Same))
}
