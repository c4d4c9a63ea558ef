package logs_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// crashing returns the logs of a leader that stays and of a follower that ends with an error again and again,
// 30 seconds after each start.
func crashing(count int) []log {
	const leader, follower, third = "918d434a0ff36a1c", "1cdec7cb16fb42af", "1d86119c9abf5353"
	var stays, crashes strings.Builder
	at := time.Date(2026, 12, 18, 10, 0, 0, 0, time.UTC)
	write := func(to *strings.Builder, after time.Duration, format string, args ...any) {
		fmt.Fprintf(to, `{"level":"info","ts":"%s","caller":"x.go:1","msg":%s}`+"\n", at.Add(after).Format("2006-01-02T15:04:05.000000Z"), fmt.Sprintf(format, args...))
	}
	write(&stays, 0, `"newRaft %s [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]"`, leader)
	write(&stays, time.Second, `"%s received MsgVoteResp from %s at term 2"`, leader, third)
	write(&stays, time.Second, `"%s became leader at term 2"`, leader)
	write(&stays, time.Second, `"raft.node: %s elected leader %[1]s at term 2"`, leader)
	for i := range count {
		at = at.Add(40 * time.Second)
		write(&crashes, 0, `"configuring peer listeners"`)
		write(&crashes, time.Millisecond, `"newRaft %s [peers: [], term: %d, commit: 9, applied: 0, lastindex: 9, lastterm: 2]"`, follower, min(2*i, 2))
		write(&crashes, time.Second, `"raft.node: %s elected leader %s at term 2"`, follower, leader)
		write(&crashes, 30*time.Second, `"panic: out of space"`)
		write(&stays, 30*time.Second, `"lost TCP streaming connection with remote peer","local-member-id":"%s","remote-peer-id":"%s","error":"EOF"`, leader, follower)
		write(&stays, 40*time.Second, `"peer became active","peer-id":"%s"`, follower)
	}
	return []log{{"a.log", stays.String()}, {"b.log", crashes.String()}}
}

func TestAFollowerThatCrashesAgainAndAgain(t *testing.T) {
	t.Parallel()
	for count, says := range map[int][]string{
		2:   {"S1 exited with an error that this report cannot explain: `panic: out of space`.", "S1 exited with an error twice in 40 s"},
		300: {"`panic: out of space`", "S1 exited with an error 300 times in 3 h 19 min"},
	} {
		reports, err := read(t, crashing(count)).Explain(logs.Options{})
		require.NoError(t, err)
		var text strings.Builder
		for _, c := range reports[0].Summary {
			text.WriteString(c.Text + "\n")
		}
		for _, phrase := range says {
			require.Contains(t, text.String(), phrase)
		}
		require.Less(t, len(reports[0].Summary), 8)
	}
}
