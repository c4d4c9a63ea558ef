package main

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

// printed runs a command line that must succeed, and returns its standard output.
func printed(t *testing.T, args ...string) string {
	t.Helper()
	var out, errs strings.Builder
	require.Equal(t, cli.StatusOK, program.Run(t.Context(), args, &out, &errs), errs.String())
	return out.String()
}

func requireWrapped(t *testing.T, text string) {
	t.Helper()
	for line := range strings.SplitSeq(text, "\n") {
		require.LessOrEqual(t, utf8.RuneCountInString(line), cli.ColumnsMax, line)
	}
}

func TestEverySubcommandHasHelpWithAnExample(t *testing.T) {
	t.Parallel()
	for _, s := range program.Subcommands {
		help := printed(t, "help", s.Name)
		require.Equal(t, printed(t, s.Name, "-h"), help)
		require.Contains(t, help, "Examples:\n  glassraft "+s.Name)
		require.NotRegexp(t, `(?m)^  -\S+ (uint|int|string|value)$`, help, "a flag's value needs a name")
		requireWrapped(t, help)
		for _, e := range s.Examples {
			// -h takes effect only if all flags before it are valid.
			require.Equal(t, help, printed(t, append(strings.Fields(e.Command), "-h")...), e.Command)
		}
	}
	require.Contains(t, printed(t, "help", "play"), "Flags:\n  -why\n")
}
