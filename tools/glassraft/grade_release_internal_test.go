package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

// Release 5 (commit 7ad89ac1) filled in the class lists of release 4, and wrote assigned.csv, which gives one result to a group
// and one to nobody. These files must never change.
func TestClassListsAreFilledAsInRelease5(t *testing.T) {
	t.Parallel()
	const release4, release5 = "../../wasm/grade/testdata/release4/", "../../wasm/grade/testdata/release5/"
	// This row names two students, so the teacher must choose. See docs/upgrading.md.
	choice := filepath.Join(t.TempDir(), "choice.csv")
	require.NoError(t, os.WriteFile(choice, []byte("source,student\n\"form.csv, row 6\",rkovacs\n"), 0o600))
	for name, args := range map[string][]string{
		"moodle-filled.csv":   {"-class", release4 + "moodle.csv", "-points", "2.5", "-assign", choice, release4 + "form.csv"},
		"canvas-filled.csv":   {"-class", release4 + "canvas.csv", release4 + "submissions.zip"},
		"canvas-assigned.csv": {"-class", release4 + "canvas.csv", "-assign", release5 + "assigned.csv", release4 + "submissions.zip"},
	} {
		filled := filepath.Join(t.TempDir(), name)
		command := []string{"grade", "-challenge", release4 + "challenge.txt", "-fill", "Homework 4", "-o", filled}
		var out strings.Builder
		require.Equal(t, cli.StatusOK, program.Run(t.Context(), slices.Concat(command, args), &out, &out), "%s: %s", name, &out)
		want, err := os.ReadFile(release5 + name)
		require.NoError(t, err)
		got, err := os.ReadFile(filled)
		require.NoError(t, err)
		require.Equal(t, string(want), string(got), name)
	}
}
