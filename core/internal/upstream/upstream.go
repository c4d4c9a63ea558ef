package upstream

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// scriptCount is the number of interaction scripts in the pinned version.
const scriptCount = 28

var listModule = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "go.etcd.io/raft/v3").Output()
})

// Dir returns the folder of the module.
func Dir(t testing.TB) string {
	t.Helper()
	out, err := listModule()
	require.NoError(t, err)
	return strings.TrimSpace(string(out))
}

// ReadFile returns the contents of a file, given its slash-separated path inside the module.
func ReadFile(t testing.TB, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(Dir(t), filepath.FromSlash(path)))
	require.NoError(t, err)
	return data
}

// Scripts returns the paths of all interaction scripts, sorted by name.
func Scripts(t testing.TB) []string {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(Dir(t), "testdata", "*.txt"))
	require.NoError(t, err)
	require.Len(t, paths, scriptCount)
	return paths
}
