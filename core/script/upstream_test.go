package script_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/check"
	"glassraft/core/internal/upstream"
	"glassraft/core/script"
)

// Every interaction script of etcd/raft must have exactly the output that it
// states.
func TestUpstreamScripts(t *testing.T) {
	t.Parallel()
	for _, file := range upstream.Scripts(t) {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			f, err := script.Parse(string(text))
			require.NoError(t, err)
			require.True(t, f.Interaction)
			r, err := script.NewRunner(f)
			require.NoError(t, err)
			result := r.Run()
			require.Equal(t, string(text), result.Text)
			require.Empty(t, result.Differences)
			require.NotEmpty(t, f.Commands)
			require.Empty(t, r.History().Observer().(*check.Checker).Violations())
		})
	}
}
