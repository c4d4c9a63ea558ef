package logs_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// Up to etcd 3.4, the journal has no level for a fatal error.
func TestAFatalErrorWithoutALevelEndsTheProcess(t *testing.T) {
	t.Parallel()
	const start = "Mar 04 09:15:00 host1 etcd[812]: restarting member a1f04c7be2935d68 in cluster 5d0c at commit index 9\n"
	for name, row := range map[string]struct{ lines, quote string }{
		"a known cause":  {"Mar 04 09:15:01 host1 etcd[812]: read wal error (walpb: crc mismatch) and cannot be repaired\n", "`read wal error"},
		"systemd's line": {"Mar 04 09:15:01 host1 systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE\n", "`etcd.service: Main process exited"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text := explain(t, read(t, []log{{"host1.txt", start + row.lines}}), logs.Options{})
			require.Contains(t, text, "host1 exited with an error: "+row.quote)
		})
	}
}
