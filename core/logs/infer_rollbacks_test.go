package logs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

func TestAStartInALowerTermPutsWritesAtRisk(t *testing.T) {
	t.Parallel()
	for _, pattern := range []string{"*", "m2*"} {
		report := explain(t, read(t, sample(t, "recoveries/rollback-across-terms-3.4/"+pattern)), logs.Options{})
		require.Regexp(t, "(?s)^m2 came back with older data.*writes may be lost.*Recovering a cluster", report)
	}
}

func TestOnlyASavedTermProvesARollback(t *testing.T) {
	t.Parallel()
	const (
		opening = `S1 0s S1 switched to configuration voters=(S1 S2 S3)
S2 0s newRaft S2 [peers: [], term: 3, commit: 90, applied: 0, lastindex: 95, lastterm: 3]
`
		vote    = "S2 10s S2 [logterm: 3, index: 95, vote: 0] cast MsgVote for S1 [logterm: 3, index: 95] at term 4\n"
		runsOn  = "S2 15s compacted raft log at 80\n"
		restart = "S2 1m name = m2\nS2 1m newRaft S2 [peers: [], term: 3, commit: 90, applied: 0, lastindex: 95, lastterm: 3]"
		misses  = " W | failed to read S2 on stream Message (unexpected EOF)\n"
	)
	for name, row := range map[string]struct {
		lines  string
		isLost bool
	}{
		"a vote and seconds of running":    {vote + runsOn, true},
		"a vote that arrived":              {vote + "S1 10.1s S1 received MsgVoteResp from S2 at term 4\n", true},
		"a peer sees the crash much later": {vote + "S1 40s" + misses, true},
		"a vote just before a crash":       {vote, false},
		"a peer sees the crash at once":    {vote + "S1 10.1s" + misses, false},
		"a peer times out":                 {vote + "S1 15s W | failed to read S2 on stream Message (i/o timeout)\n", false},
		"a failed start after the crash":   {vote + "S2 30s name = m2\nS2 30s C | listen tcp: bind: address already in use\n", false},
		"a pre-vote":                       {strings.Replace(vote, "MsgVote", "MsgPreVote", 1) + runsOn, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			report := explain(t, read(t, storyLogs(t, opening+row.lines+restart)), logs.Options{})
			require.Equal(t, row.isLost, strings.Contains(report, "came back with older data"), report)
			require.Equal(t, row.isLost, strings.Contains(report, "writes may be lost"), report)
		})
	}
}

func TestTheServiceManagersLinesDoNotShowThatAMemberRanOn(t *testing.T) {
	t.Parallel()
	journal := withIDs(`Dec 18 16:05:10 host2 etcd[8]: S2 became follower at term 4
Dec 18 16:05:10 host2 systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL
Dec 18 16:05:10 host2 systemd[1]: etcd.service: Failed with result 'signal'.
Dec 18 16:05:20 host2 systemd[1]: etcd.service: Scheduled restart job, restart counter is at 1.
Dec 18 16:05:22 host2 etcd[9]: name = m2
Dec 18 16:05:22 host2 etcd[9]: newRaft S2 [peers: [], term: 3, commit: 90, applied: 0, lastindex: 95, lastterm: 3]
`)
	require.NotContains(t, explain(t, read(t, []log{{"a.log", journal}}), logs.Options{}), "came back with older data")
}
