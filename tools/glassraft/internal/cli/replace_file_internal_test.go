package cli

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// A rewritten file keeps its permissions, a link to it stays a link, and no temporary
// file is left over. A missing file or a folder is an error.
func TestReplaceFile(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "script.txt")
	require.NoError(t, os.WriteFile(file, []byte("old"), 0o600))
	require.NoError(t, os.Chmod(file, 0o640))
	link := filepath.Join(t.TempDir(), "link.txt")
	require.NoError(t, os.Symlink(file, link))
	open, err := os.Open(file)
	require.NoError(t, err)
	defer open.Close()
	require.NoError(t, ReplaceFile(link, "new"))

	got, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, "new", string(got))
	info, err := os.Lstat(link)
	require.NoError(t, err)
	require.NotZero(t, info.Mode()&os.ModeSymlink)
	info, err = os.Stat(file)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o640), info.Mode().Perm())
	still, err := io.ReadAll(open)
	require.NoError(t, err)
	require.Equal(t, "old", string(still), "an open reader still gets all of the old text")
	files, err := os.ReadDir(filepath.Dir(file))
	require.NoError(t, err)
	require.Len(t, files, 1)

	require.Error(t, ReplaceFile(filepath.Join(t.TempDir(), "missing.txt"), "new"))
	require.Error(t, ReplaceFile(t.TempDir(), "new"))
}
