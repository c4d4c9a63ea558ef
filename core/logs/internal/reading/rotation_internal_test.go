package reading

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlySuffixesOfRotationAreDropped(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"etcd.log": "etcd", "etcd.log.1.gz": "etcd", "etcd.log-20261218": "etcd", "etcd.log (2)": "etcd",
		"etcd-2026-12-18T16-06-05.000.log": "etcd",
		"etcd_2026-12-18T16-06-05.000.log": "etcd_2026-12-18T16-06-05.000",
		"etcd-2026-12-18-16-06-05.000.log": "etcd-2026-12-18-16-06-05.000",
		"etcd.log.old":                     "etcd.log.old",
		"etcd.txt":                         "etcd.txt",
	} {
		require.Equal(t, want, RotationGroup(name))
	}
}
