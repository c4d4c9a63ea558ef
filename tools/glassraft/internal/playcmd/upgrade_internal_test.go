package playcmd

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

// Since 1.6, a session in a snapshot has a hash.
func TestRewriteUpdatesTheSizeOfASnapshotWithSessions(t *testing.T) {
	t.Parallel()
	file := written(t, "glassraft 1\nlog-level none\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\npropose 1 @a/1 set x 1\nstabilize\n"+
		"log-level error\nsnapshot 1\n----\nS1 took snapshot 1/2 of 71 bytes\n")
	var out strings.Builder
	require.Equal(t, cli.StatusFailed, run(t.Context(), []string{"play", file}, &out, &out))
	require.Contains(t, out.String(), "S1 took snapshot 1/2 of 88 bytes")
	require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", "-rewrite", file}, &out, &out), out.String())
	require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", file}, &out, &out), out.String())
}
