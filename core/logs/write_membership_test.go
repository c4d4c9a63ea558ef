package logs_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/logs/recording"
)

// jsonLog returns a log of etcd from lines of the form "SECOND LEVEL MESSAGE|FIELDS".
func jsonLog(lines ...string) []log {
	var b strings.Builder
	for _, line := range lines {
		words := strings.SplitN(line, " ", 3)
		message, fields, _ := strings.Cut(words[2], "|")
		fmt.Fprintf(&b, `{"level":%q,"ts":"2025-03-04T09:15:%s.000Z","caller":"etcdserver/server.go:100","msg":%q%s}`+"\n", words[1], words[0], message, fields)
	}
	return []log{{"a.log", b.String()}}
}

func TestChangesOfMembersAndSizesAreReadRight(t *testing.T) {
	t.Parallel()
	const (
		leads    = "00 info raft.node: aaaa elected leader aaaa at term 2"
		learner  = "10 info aaaa switched to configuration voters=(43690) learners=(48059)"
		refused  = "20 error rejecting promote learner: learner is not ready"
		promoted = "30 info aaaa switched to configuration voters=(43690 48059)"
		other    = "30 info aaaa switched to configuration voters=(43690) learners=(48059 52428)"
		named    = ` info starting an etcd server|,"name":"etcd-2"`
		quota    = `01 info enabled backend quota|,"quota-size-bytes":2000000`
		size     = ` info finished scheduled compaction|,"current-db-size-bytes":`
		text     = "2019-03-04 09:15:"
	)
	for name, row := range map[string]struct {
		logs        []log
		says, never string
	}{
		"a promotion is refused":     {jsonLog(leads, learner, refused, other), "promote the learner again", "cannot explain"},
		"a later promotion succeeds": {jsonLog(leads, learner, refused, promoted), "A later membership change succeeded at 09:15:30", "promote the learner again"},
		"raft 3.7 lists the ids in hexadecimal": {jsonLog(leads, "10 info aaaa switched to configuration voters=(aaaa) learners=(1234)",
			"30 info aaaa switched to configuration voters=(1234 aaaa)"), "(1234)", "4d2"},
		"a database with room":          {jsonLog(leads, quota, "10"+size+"1900000"), "became the leader", "quota"},
		"a database without a quota":    {jsonLog(leads, "10"+size+"3000000000"), "became the leader", "quota"},
		"a database that is full":       {jsonLog(leads, quota, "10"+size+"1990000"), "etcdctl defrag", "below its quota again"},
		"a database that has shrunk":    {jsonLog(leads, quota, "10"+size+"2000000", "20"+size+"90000"), "below its quota again", "etcdctl defrag"},
		"a follower wakes from a pause": {sample(t, "troubles/followers-frozen-3.5/etcd-1*"), "etcd-1 probably froze", "could no longer be reached"},
		"a namesake replaces a member": {jsonLog(
			"00"+named, "00 info newRaft bbbb [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]", "01 info raft.node: bbbb elected leader cccc at term 2",
			"10"+named, `10 fatal discovery failed|,"error":"member bbbb has already been bootstrapped"`,
			"20"+named, "20 info newRaft aaaa [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]", "21 info raft.node: aaaa elected leader cccc at term 2",
		), "etcd-2-bbbb started without data", "etcd-2-aaaa started without"},
		"a new cluster is forced in a text log": {[]log{{"a.log",
			text + "00.000000 I | raft: raft.node: aaaa elected leader bbbb at term 2\n" +
				text + "10.000000 I | etcdserver: forcing restart of member aaaa in cluster cccc at commit index 11\n" +
				text + "12.000000 I | raft: aaaa became leader at term 3\n",
		}}, "which dropped all other members", "Bring back"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			report := explain(t, read(t, row.logs), logs.Options{})
			require.Contains(t, report, row.says)
			require.NotContains(t, report, row.never)
		})
	}
}

func TestNothingCountsAsWorkingIfAnAlarmMayBeHidden(t *testing.T) {
	t.Parallel()
	reports, err := read(t, sample(t, "healthy-start/*")).Explain(logs.Options{})
	require.NoError(t, err)
	require.Contains(t, reports[0].String(), "etcdctl alarm list")
	for _, c := range reports[0].Summary {
		require.Equal(t, recording.NoStatus, c.Status, c.Text)
	}
}
