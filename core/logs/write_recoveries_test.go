package logs_test

import (
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/recording"
)

func TestAForcedClusterMayLackWrites(t *testing.T) {
	t.Parallel()
	for _, pattern := range []string{
		"recoveries/forced-from-stale-member-3.4/*",
		"recoveries/forced-from-stale-member-3.4/e1*",
		"troubles/forced-new-cluster-3.6/*",
	} {
		reports, err := read(t, sample(t, pattern)).Explain(logs.Options{})
		require.NoError(t, err)
		summary, advice, _ := strings.Cut(reports[0].String(), "## What to do now")
		require.Regexp(t, "writes may exist only on the dropped members, so keep their data directories", summary, pattern)
		require.Regexp(t, "do not empty their data directories|Copy every data directory", advice, pattern)
		require.NotRegexp(t, "has the only (current )?copy", summary+advice, pattern)
	}
}

func TestTheSummaryPointsOutDiscardedEntries(t *testing.T) {
	t.Parallel()
	const text = "2025-03-04 09:15:10.000000 I | etcdserver: "
	for name, given := range map[string][]log{
		"text": {{"a.log", text + "discarding 1 uncommitted WAL entries \n" + text + "forcing restart of member aaaa in cluster cccc at commit index 79\n"}},
		"JSON": jsonLog(
			`10 info discarding uncommitted WAL entries|,"number-of-discarded-entries":1`,
			`10 info forcing restart member|,"cluster-id":"cccc","local-member-id":"aaaa"`,
		),
	} {
		summary, advice, _ := strings.Cut(explain(t, read(t, given), logs.Options{}), "## What to do now")
		require.Regexp(t, "discarded uncommitted WAL entries.*may include acknowledged writes", summary, name)
		require.Contains(t, advice, "docs/recovery.md", name)
	}
}

func TestMembersThatWereRestoredApartAreSeparateClusters(t *testing.T) {
	t.Parallel()
	all := sample(t, "recoveries/restore-split-in-three-3.4/*")
	r := read(t, all)
	reports, err := r.Explain(logs.Options{})
	require.NoError(t, err)
	require.Equal(t, []string{"separate-clusters"}, reports[0].Causes)
	require.Contains(t, reports[0].Summary[0].Text, "three separate clusters (e1; e2; e3)")
	require.Regexp(t, `^Copy every data directory\..*On e1.*On e2.*On e3`, reports[0].Next[1].Text)
	require.NotRegexp(t, `\be[123]\b`, explain(t, r, logs.Options{Anonymous: true}))

	twice := explain(t, read(t, []log{all[0], {"copy.log", all[0].text}}), logs.Options{})
	require.NotContains(t, twice, "separate clusters")
}

func TestAnAlarmFromBeforeTheLogsIsNotRuledOut(t *testing.T) {
	t.Parallel()
	for _, pattern := range []string{
		"recoveries/alarm-on-after-restart-3.4/*",
		"recoveries/alarm-on-after-restart-3.4/e1*",
		"recoveries/alarm-on-after-restart-3.4/e2*",
		"healthy-late-start-3.4/*",
		"healthy-leader-removed-3.5/*",
		"leader-killed/*",
		"restarted-too-fast/*",
	} {
		report := explain(t, read(t, sample(t, pattern)), logs.Options{})
		require.Regexp(t, "`etcdctl alarm list` and `etcdctl endpoint status", report, pattern)
		require.NotRegexp(t, "Do nothing|nothing left to repair|There was no trouble", report, pattern)
	}
}

// The page draws the passages of an account.
func TestAccountsHaveTheWarnings(t *testing.T) {
	t.Parallel()
	for pattern, phrase := range map[string]string{
		"recoveries/forced-from-stale-member-3.4/*": "keep their data directories",
		"recoveries/restore-split-in-three-3.4/*":   "separate clusters",
		"forms/all-sorted-no-names.json.gz":         "may mix lines from several members",
	} {
		var sources []logs.Source
		for _, l := range sample(t, pattern) {
			open := func() (io.Reader, error) { return strings.NewReader(l.text), nil }
			sources = append(sources, logs.Source{Name: l.name, Open: open})
		}
		accounts, err := logs.Accounts(sources)
		require.NoError(t, err)
		warns := func(p recording.Passage) bool { return p.Kind == recording.Summary && strings.Contains(p.Text, phrase) }
		require.True(t, slices.ContainsFunc(accounts[0].Report, warns), pattern)
		require.Contains(t, accounts[0].Anonymous, phrase)
	}
}

func TestAStrangersCallsDoNotHideAMemberThatIsDown(t *testing.T) {
	t.Parallel()
	reports, err := read(t, sample(t, "recoveries/stranger-and-follower-down-3.4/*")).Explain(logs.Options{})
	require.NoError(t, err)
	require.Equal(t, []string{"member-down", "cluster-id-mismatch"}, reports[0].Causes)
	require.Regexp(t, `^[^.]* started with no data, so check that this was intended`, reports[0].Next[0].Text)
	require.Regexp(t, `^Bring back e3\. `, reports[0].Next[1].Text)
}

func TestAMemberThatMissedTheRestoreIsNamed(t *testing.T) {
	t.Parallel()
	reports, err := read(t, sample(t, "recoveries/restored-in-part-3.6/*")).Explain(logs.Options{})
	require.NoError(t, err)
	now := reports[len(reports)-1]
	require.Equal(t, "partly-restored", now.Causes[0])
	require.Contains(t, now.Summary[0].Text, "c joined the restored cluster with data from before")
	require.Contains(t, now.Next[1].Text, "Copy every data directory")
}

func TestMembersThatStillHaveALeaderAreNotRestored(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "recoveries/one-member-restored-3.4/*"))
	m1, m2, m3 := all[0], all[1], all[2]
	sinceRestore := log{m3.name, m3.text[strings.LastIndex(m3.text, "[WARNING] Deprecated"):]}
	for name, input := range map[string][]log{
		"all logs":                       all,
		"without the follower":           {m1, m3},
		"without the leader":             {m2, m3},
		"m3's log begins at the restore": {m1, m2, sinceRestore},
		"only m3's log":                  {m3},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			reports, err := read(t, input).Explain(logs.Options{})
			require.NoError(t, err)
			require.Len(t, reports, 1)
			require.NotRegexp(t, "(?i)finish the restore|Choose one|two separate clusters|without `--initial-cluster`|only needs a start", reports[0].String())
			require.Equal(t, []string{"raft-log-lost", "member-rolled-back"}, reports[0].Causes[:2])
			require.Regexp(t, `(?s)m3 came back with data restored from a snapshot.*Don't restore the other members.*Replace m3`, reports[0].String())
		})
	}
}

func TestAVoteWithoutDataPutsWritesAtRisk(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "recoveries/wiped-voter-elects-stale-3.4/*"))
	m1, m2, m3 := all[0], all[1], all[2]
	restart := strings.LastIndex(m2.text[:strings.LastIndex(m2.text, "starting an etcd server")], "\n") + 1
	before, after := log{"m2.log.1", m2.text[:restart]}, log{m2.name, m2.text[restart:]}
	const atRisk = `(?s)^m2 came back without its data.*may now exist only on m3\..*don't start any member.*Copy every data directory\..*On m3`
	for name, row := range map[string]struct {
		input []log
		says  string
	}{
		"all logs":                     {all, atRisk},
		"without m3":                   {[]log{m1, m2}, atRisk},
		"rotated, the newest first":    {[]log{m3, after, before, m1}, atRisk},
		"m2's log begins at its start": {[]log{m1, after, m3}, atRisk},
		"without m2":                   {[]log{m1, m3}, "Bring back.*another member has come back without its data.*docs/recovery.md.*copy its data directory"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			report := explain(t, read(t, row.input), logs.Options{})
			require.Regexp(t, row.says, report)
			require.NotRegexp(t, "only needs a start|loses nothing|member remove|Cluster 1 of", report)
		})
	}
}
