package logs_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// trio returns the text logs of the members n1 to n3, which restart and elect n1 at 09:00:01, with more lines. Each of those begins
// with the number of its writer, the minute and the second. In it, #1 to #4 stand for the members' ids.
func trio(more string) []log {
	var text string
	for n := 1; n <= 3; n++ {
		text += launch(n, "00:00", 2380, 1)
	}
	text += "1 00:01 I | raft: #1 became leader at term 2\n"
	for n := 1; n <= 3; n++ {
		text += fmt.Sprintf("%[1]d 00:01 I | raft: raft.node: #%[1]d elected leader #1 at term 2\n", n)
		text += fmt.Sprintf("%[1]d 00:01 I | etcdserver: published {Name:n%[1]d ClientURLs:[]} to cluster c000000000000001\n", n)
	}
	ids := strings.NewReplacer("#1", "a000000000000001", "#2", "a000000000000002", "#3", "a000000000000003", "#4", "a000000000000004")
	var all []log
	for line := range strings.Lines(ids.Replace(text + more)) {
		n := int(line[0] - '0')
		if n > len(all) {
			all = append(all, log{name: fmt.Sprintf("n%d.log", n)})
		}
		all[n-1].text += "2025-03-04 09:" + line[2:7] + ".000000" + line[7:]
	}
	return all
}

// launch returns the lines in which a member of a trio starts, in a term and with a peer port.
func launch(n int, at string, port, term int) string {
	return fmt.Sprintf(`%[1]d %[2]s I | etcdmain: etcd Version: 3.4.20
%[1]d %[2]s I | embed: name = n%[1]d
%[1]d %[2]s I | embed: initial advertise peer URLs = http://192.0.2.%[1]d:%[3]d
%[1]d %[2]s I | etcdserver: restarting member #%[1]d in cluster c000000000000001 at commit index 3
%[1]d %[2]s I | raft: newRaft #%[1]d [peers: [], term: %[4]d, commit: 3, applied: 0, lastindex: 3, lastterm: 1]
%[1]d %[2]s I | raft: #%[1]d switched to configuration voters=(11529215046068469761 11529215046068469762 11529215046068469763)
%[1]d %[2]s I | etcdserver/membership: added member #3 [http://192.0.2.3:2380] to cluster c000000000000001
`, n, at, port, term)
}

func TestCauseOutranksItsSymptoms(t *testing.T) {
	t.Parallel()
	const (
		stop      = "3 01:00 N | pkg/osutil: received terminated signal, shutting down...\n"
		diskFull  = "3 01:00 C | etcdmain: write /var/lib/etcd/member/wal/0.tmp: no space left on device\n"
		unknown   = " E | rafthttp: failed to find member #1 in cluster c000000000000001\n"
		refused   = " E | rafthttp: failed to dial #3 on stream Message (dial tcp 192.0.2.3:2380: connect: connection refused)\n"
		misrouted = " E | rafthttp: streaming request ignored (ID mismatch got #4 want #3)\n"
		rejoin    = `1 01:03 I | rafthttp: peer #3 became active
3 01:03 I | raft: raft.node: #3 elected leader #1 at term 2
3 01:04 I | etcdserver: published {Name:n3 ClientURLs:[http://192.0.2.3:2379]} to cluster c000000000000001
`
		learnerAsNew = `1 01:00 I | raft: #1 switched to configuration voters=(11529215046068469761 11529215046068469762 11529215046068469763) learners=(11529215046068469764)
1 01:00 I | etcdserver/membership: added member #4 [http://192.0.2.4:2380] to cluster c000000000000001
1 01:02 W | etcdserver: failed to reach the peerURL(http://192.0.2.4:2380) of member #4 (dial tcp 192.0.2.4:2380: connect: connection refused)
4 01:05 I | etcdmain: etcd Version: 3.4.20
4 01:05 I | embed: name = n4
4 01:05 I | etcdserver: starting member b000000000000004 in cluster c000000000000002
4 01:05 I | raft: newRaft b000000000000004 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]
1 01:06 E | rafthttp: request sent was ignored (cluster ID mismatch: peer[#4]=c000000000000002, local=c000000000000001)
`
	)
	restart, moved := launch(3, "01:02", 2380, 2)+rejoin, launch(3, "01:02", 2390, 2)+rejoin
	for name, row := range map[string]struct {
		logs                 []log
		verdict, says, never string
	}{
		"systemd reports the exit": {[]log{{"a.log", `Mar 04 09:00:00 host1 etcd[7]: couldn't find local name "n1" in the initial cluster configuration
Mar 04 09:00:00 host1 systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE
`}}, "`--name`", "service failed", "the last lines that etcd logged"},
		"a peer calls during a start": {trio("3 00:01" + unknown), "n1 became the leader", "alarm list", "member list"},
		"a peer stays unknown":        {trio("3 00:30" + unknown), "member list", "etcdctl member list", "This problem has since ended"},
		"one line after a repair":     {trio(diskFull + restart + "3 01:30" + misrouted), "was full", "meant for another member", "still missing"},
		"the lines go on after a repair": {
			trio(diskFull + restart + "3 01:30" + misrouted + "3 01:40" + misrouted), "meant for another member", "was full", "still missing",
		},
		"a new peer URL": {trio(stop + moved + "1 01:03" + refused), "n3 started with a different peer URL", "member update", "still missing"},
		"a new peer URL that the cluster has got": {
			trio(stop + moved + "1 01:03" + refused + "1 01:10 N | etcdserver/membership: updated member #3 [http://192.0.2.3:2390] in cluster c1"),
			"n3 started with a different peer URL", "The problem was last logged", "member update",
		},
		"a stop with a flag that etcd ignores": {
			trio(stop + moved + "1 01:04 W | rafthttp: lost the TCP streaming connection with peer #3 (stream Message reader)\n1 01:04" + refused),
			"n3 stopped", "Bring back n3", "member update",
		},
		"a learner starts as a new cluster": {trio(learnerAsNew), "n4 bootstrapped a cluster of its own", "new data directory", "log is missing"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text := explain(t, read(t, row.logs), logs.Options{})
			verdict, _, _ := strings.Cut(text, "\n")
			require.Contains(t, verdict, row.verdict, text)
			require.Contains(t, text, row.says)
			require.NotContains(t, text, row.never)
		})
	}
}
