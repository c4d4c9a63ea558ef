package playcmd

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

// docs/scripts.md shows what play prints for a script that passes, and for two changes that make it fail.
func TestTheManualShowsWhatPlayPrints(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../../../docs/scripts.md")
	require.NoError(t, err)
	requireShown := func(text string) {
		t.Helper()
		require.Contains(t, string(page), "\n```text\n"+text+"```\n")
	}
	playFailing := func(text string) (stdout, stderr string) {
		t.Helper()
		var out, errs strings.Builder
		file := written(t, text)
		require.Equal(t, cli.StatusFailed, run(t.Context(), []string{"play", file}, &out, &errs))
		return out.String(), strings.ReplaceAll(errs.String(), file, "failover.txt")
	}
	_, rest, found := strings.Cut(string(page), "Save it as `failover.txt`:\n\n```glassraft\n")
	require.True(t, found)
	passing, _, _ := strings.Cut(rest, "```")
	file := written(t, passing)
	requireShown(printed(t, "play", file))

	out, errs := playFailing(strings.Replace(passing, "expect leader = S1", "expect leader = S3", 1))
	requireShown(out[strings.LastIndex(out, "\n\n")+2:])
	requireShown(errs)

	printed(t, "play", "-rewrite", file)
	rewritten, err := os.ReadFile(file)
	require.NoError(t, err)
	_, errs = playFailing(strings.Replace(string(rewritten), "S2 crashed", "S3 crashed", 1))
	requireShown(errs)
}
