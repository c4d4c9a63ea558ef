package docs_test

import (
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheReadmeOfCoreListsEveryFolder(t *testing.T) {
	t.Parallel()
	const core = "../../../core/"
	text, err := os.ReadFile(core + "README.md")
	require.NoError(t, err)
	entries, err := os.ReadDir(core)
	require.NoError(t, err)
	var folders, listed []string
	for _, entry := range entries {
		if entry.IsDir() {
			folders = append(folders, entry.Name())
		}
	}
	for _, row := range regexp.MustCompile(`(?m)^\| \[(\w+)\]`).FindAllSubmatch(text, -1) {
		listed = append(listed, string(row[1]))
	}
	require.Equal(t, folders, listed)
	for _, link := range regexp.MustCompile(`\]\((.+?)\)`).FindAllSubmatch(text, -1) {
		_, err := os.Stat(core + string(link[1]))
		require.NoError(t, err)
	}
}
