package playcmd

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

func TestPlayMarksAQuizAndAsksItsNextQuestions(t *testing.T) {
	t.Parallel()
	var out, errs strings.Builder
	file := written(t, "glassraft 1\nchallenge Be a node.\nbe-a-node votes appends commits\nresult\n  seed 7\n  answer 2 2 2\n")
	require.Equal(t, cli.StatusFailed, run(t.Context(), []string{"play", file}, &out, &errs))
	for _, want := range []string{"✗ Do you grant the vote? The library says: Grant", "Not finished: 0 of 8 right", "Do you accept the append?  (1) Accept  (2) Reject"} {
		require.Contains(t, out.String(), want)
	}
}
