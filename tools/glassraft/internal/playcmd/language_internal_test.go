package playcmd

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

func TestPlayPrintsTheLanguage(t *testing.T) {
	t.Parallel()
	var out, errs strings.Builder
	require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", "-language"}, &out, &errs))
	require.Equal(t, strings.Fields(script.Reference()), strings.Fields(out.String()))
	requireWrapped(t, out.String())
}

func TestPlayPrintsTopicsOfTheLanguage(t *testing.T) {
	t.Parallel()
	crash := printed(t, "play", "-language", "crash")
	require.True(t, strings.HasPrefix(crash, "  crash NODE"), crash)
	require.NotContains(t, crash, "\n\n")
	conditions := printed(t, "play", "-language", "Conditions")
	require.Contains(t, conditions, "\n  NODE.term: ")
	require.NotContains(t, conditions, "crash NODE")
	options := printed(t, "play", "-language", "options")
	for _, title := range []string{"Cluster options", "Link options", "Node options", "Client options"} {
		require.Contains(t, options, title)
	}
	require.Contains(t, printed(t, "play", "-language", "many"), "  stabilize [NODE")
	require.Contains(t, printed(t, "play", "-language", "config"), "prevote")
	require.Contains(t, printed(t, "play", "-language", "NODE.term"), "  NODE.term: ")
	require.Contains(t, printed(t, "play", "-language", "until"), "  run for TIME")
}
