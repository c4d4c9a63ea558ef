package findcmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

// run runs a command line as the program does.
var run = cli.Program{Subcommands: []cli.Subcommand{Subcommand}}.Run

// found runs find and returns its exit status and outputs.
func found(t *testing.T, args ...string) (status int, out, errs string) {
	t.Helper()
	var stdout, stderr strings.Builder
	status = run(t.Context(), append([]string{"find"}, args...), &stdout, &stderr)
	return status, stdout.String(), stderr.String()
}

// written writes a script to a temporary file and returns its name.
func written(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "script.txt")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	return file
}
