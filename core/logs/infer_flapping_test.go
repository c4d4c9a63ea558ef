package logs_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// flapping returns the logs of three members that lose their leader again and again, each time
// because of its disk. quiet is the number of other lines between two elections.
func flapping(lines, quiet int) []log {
	ids := [3]string{"918d434a0ff36a1c", "1d86119c9abf5353", "1cdec7cb16fb42af"}
	var texts [3]strings.Builder
	written := 0
	at := time.Date(2026, 12, 18, 10, 0, 0, 0, time.UTC)
	write := func(member int, format string, args ...any) {
		fmt.Fprintf(&texts[member], `{"level":"info","ts":"%s","logger":"raft","caller":"etcdserver/zap_raft.go:77",%s}`+"\n",
			at.Format("2006-01-02T15:04:05.000000Z"), fmt.Sprintf(format, args...))
		written++
	}
	for term := 2; written < lines; term++ {
		leader, next, third := term%3, (term+1)%3, (term+2)%3
		for i := range quiet {
			at = at.Add(20 * time.Millisecond)
			write(i%3, `"msg":"apply request took too long","took":"%dms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"/registry/pods/%d\" "`, 100+i%50, i)
		}
		at = at.Add(1300 * time.Millisecond)
		write(next, `"msg":"%s is starting a new election at term %d"`, ids[next], term)
		write(next, `"msg":"%s became candidate at term %d"`, ids[next], term+1)
		write(next, `"msg":"raft.node: %s lost leader %s at term %d"`, ids[next], ids[leader], term+1)
		write(third, `"msg":"%s became follower at term %d"`, ids[third], term+1)
		write(third, `"msg":"%s [logterm: %d, index: %d, vote: 0] cast MsgVote for %s [logterm: %[2]d, index: %[3]d] at term %[5]d"`, ids[third], term, term*10, ids[next], term+1)
		at = at.Add(time.Millisecond)
		write(next, `"msg":"%s received MsgVoteResp from %s at term %d"`, ids[next], ids[third], term+1)
		write(next, `"msg":"%s became leader at term %d"`, ids[next], term+1)
		write(third, `"msg":"raft.node: %s elected leader %s at term %d"`, ids[third], ids[next], term+1)
		at = at.Add(100 * time.Millisecond)
		write(leader, `"msg":"slow fdatasync","took":"1.4s","expected-duration":"1s"`)
		write(leader, `"msg":"%s [term: %d] received a MsgApp message with higher term from %s [term: %d]"`, ids[leader], term, ids[next], term+1)
		write(leader, `"msg":"%s became follower at term %d"`, ids[leader], term+1)
		write(leader, `"msg":"raft.node: %s changed leader from %s to %s at term %d"`, ids[leader], ids[leader], ids[next], term+1)
	}
	all := make([]log, 3)
	for i := range texts {
		all[i] = log{fmt.Sprintf("etcd-%d.log", i+1), texts[i].String()}
	}
	return all
}

func TestALeaderLostAThousandTimes(t *testing.T) {
	t.Parallel()
	text := explain(t, read(t, flapping(12_000, 0)), logs.Options{})
	require.Contains(t, text, "The cluster lost its leader 1000 times and had no working leader for a total of")
	require.Contains(t, text, "less serious incidents are not shown")
	require.Contains(t, text, "The most common reason (334 times) was that the disk on S")
	require.Less(t, len(text), 40_000)
}

// Each additional election pushes one more term and one more incident out of the report.
func TestOneOmittedItemIsInTheSingular(t *testing.T) {
	t.Parallel()
	all := ""
	for elections := 22; elections <= 27; elections++ {
		all += explain(t, read(t, flapping(12*elections, 0)), logs.Options{})
	}
	require.Contains(t, all, "1 earlier term is not shown")
	require.Contains(t, all, "2 earlier terms are not shown")
	require.Contains(t, all, "1 less serious incident is not shown.")
}
