package logs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

func TestALevelInBracketsDoesNotHideALineOfEtcd(t *testing.T) {
	t.Parallel()
	const removed = "data-dir used by this member must be removed"
	for line, want := range map[string][]string{
		"[warn] " + removed + " caller=etcdserver/server.go:1":                     {"member-removed"},
		"2026/12/18 16:05:30 [WARN] " + removed + " caller=etcdserver/server.go:1": {"member-removed"},
		"2026-12-18T16:05:30Z [warn] " + removed:                                   {"member-removed"},
		"[warn] " + removed:                                                        {"member-removed"},
		"[WARN] " + removed:                                                        {"member-removed"},
		"[fatal] something new caller=etcdmain/etcd.go:1":                          {"fatal-error"},
		"[info] something new caller=etcdmain/etcd.go:1":                           nil,
		"2026/12/18 16:05:30 [FATAL] bootstrap failed: permission denied":          nil,
		"2026/12/18 16:05:30 [FATAL] no cluster caller=rancher/main.go:1":          nil,
		"2026/12/18 16:05:30 [WARN] " + removed:                                    {"member-removed"},
		`[FATAL] failed to purge wal file error="no space left on device"`:         {"fatal-error"},
		"[FATAL] no cluster":                                                       nil,
	} {
		reports, err := read(t, []log{{"a.log", warning("info", `"hello"`) + line + "\n"}}).Explain(logs.Options{})
		require.NoError(t, err, line)
		require.ElementsMatch(t, want, reports[0].Causes, line)
	}
}

func TestALineOfAnUnknownWriterIsNeitherBlamedOnEtcdNorHidden(t *testing.T) {
	t.Parallel()
	for line, mayBeEtcd := range map[string]bool{
		"[FATAL] bootstrap failed: permission denied":     true,
		"[FATAL] something new":                           true,
		"[fatal] Rancher could not start":                 true,
		"[error] something new":                           true,
		"[error] 12#12: open() failed":                    false,
		"2026/12/18 16:05:30 [error] 7#7: write() failed": false,
		"2026/12/18 16:05:30 [FATAL] no cluster":          false,
	} {
		reports, err := read(t, []log{{"a.log", warning("info", `"hello"`) + line + "\n"}}).Explain(logs.Options{})
		require.NoError(t, err, line)
		require.Empty(t, reports[0].Causes, line)
		text := reports[0].String()
		require.Equal(t, mayBeEtcd, strings.Contains(text, "may be from another program"), text)
		require.Equal(t, !mayBeEtcd, strings.Contains(text, "no known problem"), text)
	}
}
