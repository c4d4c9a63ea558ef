package playcmd

import (
	"io"
	"math"
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/require"
)

// Without this limit, printing a saved run that fills the heap takes 3.6 GB.
func TestPlayLimitsItsGarbageUnlessGOMEMLIMITIsSet(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for setting, want := range map[string]int64{"": 2 << 30, "off": math.MaxInt64} {
		t.Setenv("GOMEMLIMIT", setting)
		debug.SetMemoryLimit(math.MaxInt64)
		require.Zero(t, run(t.Context(), []string{"play", written(t, "glassraft 1\nadd-nodes 1 voters=(1)\n")}, io.Discard, io.Discard))
		require.Equal(t, want, debug.SetMemoryLimit(-1), setting)
	}
}
