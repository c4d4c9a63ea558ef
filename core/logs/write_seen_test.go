package logs_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/recording"
)

func seenIn(t *testing.T, all []log, o logs.Options) (texts []string) {
	t.Helper()
	reports, err := read(t, all).Explain(o)
	require.NoError(t, err)
	for _, c := range reports[0].Seen {
		texts = append(texts, c.String())
	}
	return texts
}

func TestAReportSaysHowEachMemberLastStarted(t *testing.T) {
	t.Parallel()
	const empty = "00 info newRaft aaaa [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]"
	first := []string{`00 info starting an etcd server|,"name":"m1"`, empty, `00 info kvstore restored|,"current-rev":1`}
	require.Equal(t, "m1 had no data when it last started at 09:15:00. [a.log:2]", seenIn(t, jsonLog(first...), logs.Options{})[0])

	again := append(first, `30 info starting an etcd server|,"name":"m1"`,
		"30 info newRaft aaaa [peers: [], term: 4, commit: 30, applied: 0, lastindex: 30, lastterm: 4]",
		`30 info kvstore restored|,"current-rev":21`, `31 info kvstore restored|,"current-rev":90`)
	require.Equal(t, "m1 was in term 4 and had revision 21 in its database when it last started at 09:15:30. [a.log:5]", seenIn(t, jsonLog(again...), logs.Options{})[0])
}

func TestAReportQuotesTheEndOfEachLog(t *testing.T) {
	t.Parallel()
	const (
		leads   = "Dec 18 16:05:30 host1 etcd[8]: aaaaaaaaaaaaaaa1 became leader at term 2\n"
		follows = "Dec 18 16:05:31 host2 etcd[8]: raft.node: aaaaaaaaaaaaaaa2 elected leader aaaaaaaaaaaaaaa1 at term 2\n"
		fails   = "Dec 18 16:05:32 host1 agent[9]: ERROR no `route` to \adb7.example\n"
		goesOn  = "Dec 18 16:05:33 host1 agent[9]: retrying\n"
	)
	require.Equal(t, []string{
		"The last error in a.log is `no \\x60route\\x60 to \\x07db7.example`. [a.log:2]",
		"The last line of a.log is `retrying`. [a.log:3]",
	}, seenIn(t, []log{{"a.log", leads + fails + goesOn}}, logs.Options{}))
	require.Equal(t, []string{
		"The last line of `host1` in a.log is the error `no \\x60route\\x60 to \\x07db7.example`. [a.log:3]",
		"The last line of `host2` in a.log is `raft.node: aaaaaaaaaaaaaaa2 elected leader aaaaaaaaaaaaaaa1 at term 2`. [a.log:2]",
	}, seenIn(t, []log{{"a.log", leads + follows + fails}}, logs.Options{}))
	require.Equal(t, []string{
		"The last error in etcd.log.1 is `no \\x60route\\x60 to \\x07db7.example`. [etcd.log.1:2]",
		"The last line of etcd.log is `closed`. [etcd.log:1]",
	}, seenIn(t, []log{{"etcd.log", "Dec 18 16:06:00 host1 etcd[8]: closed\n"}, {"etcd.log.1", leads + fails}}, logs.Options{}))
	require.Contains(t, seenIn(t, []log{{"a.log", strings.ReplaceAll(fails, "host1", "host3") + leads}}, logs.Options{})[0], "`host3` in a.log is the error")
	require.Empty(t, seenIn(t, []log{{"a.log", leads + fails + goesOn}}, logs.Options{Anonymous: true}))
	require.Len(t, seenIn(t, []log{{"a.log", leads}, {"notes.txt", "the password is secret\n"}}, logs.Options{}), 1, "a note is no log")
}

func TestARefusalQuotesATextWithAnError(t *testing.T) {
	t.Parallel()
	script := []log{{"pod.log", "Starting\nError: open /srv/db7: no such file or directory\nexiting\n"}}
	_, err := read(t, script).Explain(logs.Options{})
	require.ErrorIs(t, err, logs.ErrNoRaft)
	require.ErrorContains(t, err, "The last error in pod.log is `open /srv/db7: no such file or directory`. [pod.log:2]\nThe last line of pod.log is `exiting`.")

	_, err = read(t, script).Explain(logs.Options{Anonymous: true})
	require.ErrorContains(t, err, "The last error in log1 is `no such file or directory`")
	require.NotRegexp(t, "db7|pod.log|exiting", err.Error())

	_, err = read(t, []log{{"notes.txt", "nothing\n"}}).Explain(logs.Options{})
	require.Equal(t, logs.ErrNoRaft, err)
}

// A leader that freezes leaves no line in its own log.
func TestASilentLeaderWithoutFollowersDoesNotLead(t *testing.T) {
	t.Parallel()
	story := `
S1 0s S1 switched to configuration voters=(S1 S2 S3)
S1 1s S1 became leader at term 2
S2 1s raft.node: S2 elected leader S1 at term 2
S3 1s raft.node: S3 elected leader S1 at term 2
S1 10s W | failed to read S3 on stream Message (unexpected EOF)
S2 10s W | failed to read S3 on stream Message (unexpected EOF)
S2 11s W | failed to dial S3 on stream Message (connection refused)`
	reports, err := read(t, storyLogs(t, story)).Explain(logs.Options{})
	require.NoError(t, err)
	require.Contains(t, reports[0].String(), "S1 became the leader at 12:00:01.000. No later election appears in etcd's logs, which end at 12:00:11")
	require.Contains(t, reports[0].String(), "check that its volume is mounted", "S3 is down")
	require.NotContains(t, reports[0].String(), "If you cannot get a quorum")

	for _, at := range []string{"15s", "17s", "19s", "21s"} {
		story += strings.ReplaceAll(`
S2 AT S2 became pre-candidate at term 2
S2 AT raft.node: S2 lost leader S1 at term 2`, "AT", at)
	}
	reports, err = read(t, storyLogs(t, story)).Explain(logs.Options{})
	require.NoError(t, err)
	require.NotRegexp(t, "S1 became the leader|use members other than", reports[0].String())
	require.Regexp(t, "If you cannot get a quorum.*docs/recovery.md", reports[0].String())
	for _, c := range reports[0].Summary {
		require.NotEqual(t, recording.Working, c.Status, c.Text)
	}
}

func TestOnlyTheirOwnLogsShowThatMembersFollow(t *testing.T) {
	t.Parallel()
	explain := func(all ...log) (text string, isWorking bool) {
		reports, err := read(t, all).Explain(logs.Options{})
		require.NoError(t, err)
		return reports[0].String(), slices.ContainsFunc(reports[0].Summary, func(c logs.Claim) bool { return c.Status == recording.Working })
	}
	all := plain(t, sample(t, "leader-killed/*"))
	_, isWorking := explain(all...)
	require.True(t, isWorking)
	_, isWorking = explain(all[0])
	require.False(t, isWorking, "one log of three")

	for i := range all {
		all[i].text += "run.sh: line 4: 71 Killed etcd\n"
	}
	text, isWorking := explain(all...)
	require.False(t, isWorking, "the logs end with an error")
	require.Contains(t, text, "is the error `run.sh: line 4: 71 Killed etcd`")
	require.Contains(t, text, "check that its volume is mounted")
}

func TestAStartBeforeAFailedOneIsNotTheLast(t *testing.T) {
	t.Parallel()
	seen := seenIn(t, sample(t, "troubles/wal-damaged-3.4/*"), logs.Options{})
	require.Regexp(t, "^etcd-1 had no data when it started at .*. A later attempt to start it failed", seen[0])
}

// The error may be from a start that the log lacks, even on another server.
func TestAFatalErrorAfterDaysOfSilenceProvesLittle(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "two-of-three-down/*"))
	all[0].text += `{"level":"fatal","ts":"2026-12-26T01:40:31.784Z","msg":"discovery failed","error":"walpb: crc mismatch"}` + "\n"
	require.NotRegexp(t, "etcd-1 [^.]* when it last started|Replace etcd-1", explain(t, read(t, all), logs.Options{}))
}
