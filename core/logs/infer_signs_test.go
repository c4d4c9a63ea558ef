package logs_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/internal/cause"
)

// requireNothingDestructive fails if a report has a step that can destroy data.
func requireNothingDestructive(t *testing.T, report string) {
	t.Helper()
	require.NotContains(t, report, "Make a backup first")
	require.NotRegexp(t, destructiveCommand, report)
}

func TestOldTroubleOfAWorkingClusterGetsNoDestructiveAdvice(t *testing.T) {
	t.Parallel()
	healthy := healthyWith(t, "")
	const later = `{"level":"info","ts":"2026-12-21T16:00:00.000000Z","caller":"mvcc/index.go:1","msg":"compact tree index"}` + "\n"
	for _, row := range cause.Rows {
		if row.MayNeed == 0 && row.ID != cause.ClusterIDMismatch || row.ID == cause.MemberRemoved { // A removed member never works again.
			continue
		}
		t.Run(row.ID, func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile("testdata/causes/" + row.ID + ".log")
			require.NoError(t, err)
			first, _, _ := strings.Cut(string(text), "\n")
			_, rest, isJSON := strings.Cut(first, `"msg":`)
			line := warning("warn", fmt.Sprintf("%q", row.Messages[0].Phrase))
			if isJSON {
				line = warning("warn", strings.NewReplacer("local-member-id", "id", "a1f04c7be2935d68", "ba8093659d99be96").Replace(strings.TrimSuffix(rest, "}")))
			}
			all := slices.Clone(healthy)
			all[0].text += line
			for i := range all {
				all[i].text += later
			}
			report := explain(t, read(t, all), logs.Options{})
			requireNothingDestructive(t, report)
			if isJSON {
				require.Contains(t, report, "2 days 23 h")
			}
		})
	}
}

func TestTroubleThatNeedsNoRepair(t *testing.T) {
	t.Parallel()
	alarm := func(second, message string) string {
		return strings.Replace(warning("warn", `"alarm `+message+`","alarm":"CORRUPT"`), ":30.", second, 1)
	}
	for name, row := range map[string]struct {
		logs         []log
		causes, says []string
	}{
		"a damaged member was replaced": {sample(t, "wal-damaged-replaced-3.6/*"), []string{"wal-damaged"}, []string{"This problem has since ended", "etcd-1 was removed; etcd-4 was added"}},
		"a stranger calls":              {sample(t, "stranger-calls-3.5/*"), []string{"cluster-id-mismatch"}, []string{"contacted this cluster and was rejected", "Stop the process that is trying to connect"}},
		"a stranger has no certificate": {
			healthyWith(t, warning("warn", `"rejected connection on peer endpoint","error":"tls: client didn't provide a certificate"`)),
			[]string{"peer-certificate-missing"}, []string{"the connecting side presented no certificate"},
		},
		"the leader was removed": {sample(t, "healthy-leader-removed-3.5/*"), nil, []string{"etcd-2 was removed", "no leader for 1.1 s", "etcdctl --endpoints LEADER_URL move-leader ID"}},
		"an alarm was cleared":   {[]log{{"a.log", alarm(":30.", "raised") + alarm(":31.", "disarmed")}}, []string{"corruption-alarm"}, []string{"Someone cleared", "hashkv"}},
	} {
		reports, err := read(t, row.logs).Explain(logs.Options{})
		require.NoError(t, err, name)
		require.ElementsMatch(t, row.causes, reports[0].Causes, name)
		text := reports[0].String()
		requireNothingDestructive(t, text)
		require.NotContains(t, text, "Replace a dead member", name)
		for _, phrase := range row.says {
			require.Contains(t, text, phrase, name)
		}
	}
}

func TestEachMembersFailureIsInTheSummary(t *testing.T) {
	t.Parallel()
	var all []log
	for i := 1; i <= 7; i++ {
		all = append(all, log{fmt.Sprintf("m%d.log", i), warning("fatal", `"discovery failed","error":"walpb: crc mismatch"`)})
	}
	all = append(all, log{"m8.log", warning("fatal", `"discovery failed","error":"wal: file not found"`)})
	summary, _, _ := strings.Cut(explain(t, read(t, all), logs.Options{}), "What to do now")
	require.Contains(t, summary, "The members that wrote m1.log, m2.log, m3.log, m4.log, m5.log and two other logs could not start")
	require.Contains(t, summary, "The member that wrote m8.log could not start")
}
