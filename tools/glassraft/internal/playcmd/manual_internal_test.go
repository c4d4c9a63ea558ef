package playcmd

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

// docs/scripts.md shows what play reports for a script that fails, and says how to make it pass.
func TestTheManualShowsWhatPlayPrints(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../../../docs/scripts.md")
	require.NoError(t, err)
	_, rest, found := strings.Cut(string(page), "Save it as `failover.txt`:\n\n```text\n")
	require.True(t, found)
	failing, _, _ := strings.Cut(rest, "```")

	var out, errs strings.Builder
	file := written(t, failing)
	require.Equal(t, cli.StatusFailed, run(t.Context(), []string{"play", file}, &out, &errs))
	require.Contains(t, rest, "\n```text\n"+strings.ReplaceAll(errs.String(), file, "failover.txt")+"```\n")

	require.Contains(t, rest, "Change `S3` to `S1`")
	require.Contains(t, printed(t, "play", written(t, strings.Replace(failing, "S3", "S1", 1))), "\n----\nS2 crashed\n")
}
