package findcmd

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

func TestFindKeepsEtcdsSettings(t *testing.T) {
	t.Parallel()
	status, out, errs := found(t, "-config", "etcd", "leaders = 1")
	require.Equal(t, cli.StatusFailed, status, errs)
	require.Contains(t, out, "leaders = 1")
}
