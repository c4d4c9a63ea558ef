package playcmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

// run runs a command line as the program does.
var run = cli.Program{Subcommands: []cli.Subcommand{Subcommand}}.Run

// printed runs a command line that must succeed, and returns its standard output.
func printed(t testing.TB, args ...string) string {
	t.Helper()
	var out, errs strings.Builder
	require.Equal(t, cli.StatusOK, run(t.Context(), args, &out, &errs), errs.String())
	return out.String()
}

// written writes a script to a temporary file and returns its name.
func written(t testing.TB, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "script.txt")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

func requireWrapped(t *testing.T, text string) {
	t.Helper()
	for line := range strings.SplitSeq(text, "\n") {
		require.LessOrEqual(t, utf8.RuneCountInString(line), cli.ColumnsMax, line)
	}
}
