package logs_test

import (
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
		"[FATAL] no cluster":                                                       nil,
	} {
		reports, err := read(t, []log{{"a.log", warning("info", `"hello"`) + line + "\n"}}).Explain(logs.Options{})
		require.NoError(t, err, line)
		require.ElementsMatch(t, want, reports[0].Causes, line)
	}
}
