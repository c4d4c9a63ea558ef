package logs

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCommandsFlagsAndMetricsAreMarked(t *testing.T) {
	t.Parallel()
	for _, want := range []string{
		"Remove it (`etcdctl member remove`), and start it with `--initial-cluster-state=existing`.",
		"Then `kubectl logs --previous` shows it, and `journalctl -u etcd` does, too.",
		"Run `etcdutl snapshot restore` (`etcdctl` before 3.5) for each.",
		"Use `journalctl --since \"1 hour ago\" > a.txt` on each host.",
		"Look at `etcd_server_has_leader`: etcd sets it -- or not.",
		"",
	} {
		require.Equal(t, want, markCode(strings.ReplaceAll(want, "`", "")))
		require.Equal(t, want, markCode(want), "what is marked stays as it is")
	}
}

func TestOnlyASharedDomainIsLeftOut(t *testing.T) {
	t.Parallel()
	for names, want := range map[string]string{
		"a.example.org b.example.org": "a b", "a.example.org a.example.com": "a.example.org a.example.com",
		"a.example.org b": "a.example.org b", "192.0.2.1 193.0.2.1": "192.0.2.1 193.0.2.1",
	} {
		require.Equal(t, strings.Fields(want), withoutDomain(strings.Fields(names)))
	}
}
