package main

import (
	"io"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

func TestBuildRefusesTextThatLooksLikeAComment(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		elected + "say S1 leads. # tell the joke\n":     `mine.txt:5: "say S1 leads. # tell the joke"`,
		ownChallenge + "hint Look.\n  #tell the joke\n": `mine.txt:9: "#tell the joke"`,
	} {
		page, file := filepath.Join(t.TempDir(), "demo.html"), fileWith(t, text)
		var errs strings.Builder
		status := program.Run(t.Context(), []string{"build", "-single", page, "-open", file}, io.Discard, &errs)
		require.Equal(t, cli.StatusUsage, status, text)
		require.Contains(t, errs.String(), want)
		require.Contains(t, errs.String(), "-share-anyway")
		require.NoFileExists(t, page)

		opened, err := readOpened(t.Context(), file, true)
		require.NoError(t, err)
		require.Contains(t, opened.Content, "tell the joke")
	}
}
