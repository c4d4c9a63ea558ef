package playcmd

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

func TestPlayPrintsTheStory(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name, file string
		want       []string
	}{
		{"a script", written(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 2\nstabilize\n"), []string{"     0 ms  S2 won term 1            the first leader\n"}},
		{"nothing to tell", written(t, "glassraft 1\nadd-nodes 1 voters=(1)\n"), []string{"Nothing has happened that matters.\n"}},
		{"a stale read", "the-leader-that-slept", []string{"Linearizability was violated"}},
		{"both runs of a script with again", "vote-not-on-disk", []string{"Election Safety was violated", "\n\n     0 ms  The drivers’ bugs were fixed\n"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			var out, errs strings.Builder
			require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", "-story", row.file}, &out, &errs), errs.String())
			for _, want := range row.want {
				require.Contains(t, out.String(), want)
			}
			require.NotContains(t, out.String(), "add-nodes")
			require.Empty(t, errs.String())
		})
	}
}

func TestPlayPrintsTheStoryAlone(t *testing.T) {
	t.Parallel()
	for _, flag := range []string{"-why", "-read", "-rewrite", "-trace", "-words", "-lesson"} {
		var out, errs strings.Builder
		require.Equal(t, cli.StatusUsage, run(t.Context(), []string{"play", "-story", flag, "split-vote"}, &out, &errs))
		require.Equal(t, "glassraft play: -story takes no other flags\n", errs.String())
	}
}
