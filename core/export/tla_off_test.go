//go:build !with_tla

package export_test

import (
	"bytes"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/export"
	"glassraft/tools/suite"
)

func TestWithoutTheTagThereIsNoLibraryTrace(t *testing.T) {
	t.Parallel()
	r := chaos(t, 1, 40, false, 20)
	var out bytes.Buffer
	require.ErrorIs(t, export.TLA(&out, r.config, r.events), core.ErrNoLibraryTrace)
	require.Empty(t, out.Bytes())
	c, err := core.NewCluster(r.config)
	require.NoError(t, err)
	require.ErrorIs(t, c.TraceLibrary(func([]byte) {}), core.ErrNoLibraryTrace)
}

// The trace needs a build with the library's tag, and so does the check that the engine
// knows the library's fields in such a build. So their tests run in a separate process.
func TestTLAIsWrittenByTheLibraryItself(t *testing.T) {
	suite.FullOnly(t, "builds the engine again, with the tag with_tla")
	t.Parallel()
	cmd := exec.CommandContext(t.Context(), "go", "test", "-tags", "with_tla", "-vet=off", "-count=1", "-v", "-run", "TestTLA|Layout|Clone", ".", "../internal/raftstate")
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", out)
	for _, test := range []string{"TestTLA", "TestLayout", "TestClone"} {
		require.Contains(t, string(out), "--- PASS: "+test, "%s", out)
	}
}
