package logs_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// Most of these tests need input that a story cannot have: lines without a time, lines of other programs, or a failure to read.

// onlyReport returns the report about some logs, which must be of one cluster.
func onlyReport(t *testing.T, all ...log) *logs.Report {
	t.Helper()
	reports, err := read(t, all).Explain(logs.Options{})
	require.NoError(t, err)
	require.Len(t, reports, 1)
	return reports[0]
}

const foundingStory = `
S1 0s name = etcd-1
S1 0s newRaft S1 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]
S1 0s S1 switched to configuration voters=(S1)
S1 1s S1 became leader at term 2
S1 1s published {Name:etcd-1 ClientURLs:[http://192.0.2.1:2379]} to cluster c1`

func TestAnErrorWithoutATimeIsOverIfItsLogGoesOnWithAStart(t *testing.T) {
	t.Parallel()
	const failure = "flag provided but not defined: -enable-v2\n"
	run := storyLogs(t, foundingStory)[0].text
	launch := storyLogs(t, "S1 0s etcd Version: 3.3.27")[0].text
	for name, row := range map[string]struct {
		logs   []log
		isOver bool
	}{
		"the start follows":            {[]log{{"a", failure + run}}, true},
		"the start came before":        {[]log{{"a", run + failure}}, false},
		"the start is in another file": {[]log{{"a", failure + launch}, {"b", run}}, false},
	} {
		verdict := onlyReport(t, row.logs...).Summary[0].Text
		require.Contains(t, verdict, "invalid setting", name)
		require.Equal(t, row.isOver, strings.Contains(verdict, "This problem has since ended"), name)
	}
}

// A member that was wiped or restored, and then led a cluster of its own, may have the only copy of some writes.
func TestARivalIsReplacedWithAWarning(t *testing.T) {
	t.Parallel()
	const story = `
S1 0s restarting member S1 in cluster c1 at commit index 9
S1 0s S1 switched to configuration voters=(S1 S2 S3)
S1 0s newRaft S1 [peers: [], term: 2, commit: 9, applied: 0, lastindex: 9, lastterm: 2]
S1 1s S1 became leader at term 3
S2 1s raft.node: S2 elected leader S1 at term 3
S1 1s S1 received MsgVoteResp from S2 at term 3
S1 50s W | lost the TCP streaming connection with peer S3 (stream Message reader)
S1 50s W | failed to dial S3 on stream Message (dial tcp 192.0.2.3:2380: connect: connection refused)
S3 1m restarting member S3 in cluster c2 at commit index 1
S3 1m S3 switched to configuration voters=(S3)
S3 1m newRaft S3 [peers: [], %s]
S3 1m1s S3 became leader at term 2
S1 1m2s E | request sent was ignored (cluster ID mismatch: peer[S3]=c2, local=c1)
S2 1m2s compacted raft log at 5000`
	for _, state := range []string{
		"term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0",
		"term: 1, commit: 1, applied: 1, lastindex: 1, lastterm: 1",
	} {
		text := explain(t, read(t, storyLogs(t, fmt.Sprintf(story, state))), logs.Options{})
		require.Regexp(t, "Replace S3.*writes that it accepted as a separate cluster will then exist only in the data that you moved aside", text)
	}
}

// pdLine returns a line of PD, at some minutes and seconds after noon.
func pdLine(clock, level, message string) string {
	return fmt.Sprintf("[2026/03/14 12:%s.000 +00:00] [%s] [raft.go:1] [%q]\n", clock, level, withIDs(message))
}

func pdStart(minute string, term int) string {
	return pdLine(minute+":00", "INFO", "S1 switched to configuration voters=(S1 S2 S3)") +
		pdLine(minute+":00", "INFO", fmt.Sprintf("newRaft S1 [peers: [], term: %d, commit: 9, applied: 0, lastindex: 9, lastterm: 2]", term-1)) +
		pdLine(minute+":01", "INFO", fmt.Sprintf("S1 became leader at term %d", term))
}

func TestAnotherProgramIsAskedForLogsOnlyIfThereIsTrouble(t *testing.T) {
	t.Parallel()
	require.Empty(t, onlyReport(t, log{"a", pdStart("00", 3)}).Next)

	troubled := onlyReport(t, log{"a", pdStart("00", 3) + pdLine("01:00", "WARN", "alarm NOSPACE raised by peer S1")})
	require.Contains(t, troubled.Next, logs.Advice{Text: "Add the logs of the other members for the same time period."})
}

func TestAnotherProgramChecksItsMembersOnlyOnceItCanStart(t *testing.T) {
	t.Parallel()
	failure := pdStart("00", 3) + pdLine("01:00", "FATAL", "walpb: crc mismatch")
	recovery := pdStart("02", 4) + pdLine("02:02", "INFO", "published local member to cluster through raft")
	const check = "Check that every member is running"
	require.NotContains(t, onlyReport(t, log{"a", failure}).String(), check)
	require.Contains(t, onlyReport(t, log{"a", failure + recovery}).String(), check)
}

func TestALineOfDgraphWithADistantTermIsFromAnotherGroup(t *testing.T) {
	t.Parallel()
	for second, groups := range map[string]int{
		"1 became candidate at term 6": 1, "1 became follower at term 90": 1,
		"1 became candidate at term 90": 2,
	} {
		text := "2026/03/14 12:00:00 raft.go:7: INFO: 1 became leader at term 5\n2026/03/14 12:00:10 raft.go:7: INFO: " + second + "\n"
		reports, err := read(t, []log{{"a", text}}).Explain(logs.Options{})
		require.NoError(t, err)
		require.Len(t, reports, groups, second)
	}
}
