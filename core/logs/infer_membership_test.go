package logs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// Before 3.4, only the server says who joins and who leaves, not raft.
func TestMembersChangeWithoutALineOfRaft(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "member-replaced/*"))
	for i := range all {
		var b strings.Builder
		for line := range strings.Lines(all[i].text) {
			if !strings.Contains(line, "switched to configuration") {
				b.WriteString(line)
			}
		}
		all[i].text = b.String()
	}
	text := explain(t, read(t, all), logs.Options{})
	for _, phrase := range []string{
		"16:06:44.857 etcd-2 was removed.**\n- From 16:06:44, the cluster had two voters,", "16:06:47.902 etcd-4 was added as a learner",
		"16:06:55.962 etcd-4 was promoted to a voter.**\n- From 16:06:55, the cluster had three voters,", "losing one more voter",
		"etcd-2 (15486e0d33829868), no longer a member",
	} {
		require.Contains(t, text, phrase)
	}
	require.NotContains(t, text, "Bring back")
	require.Equal(t, 1, strings.Count(text, "etcd-4 was added as a learner (a non-voting member).**"), "every member repeats it")
}

// A member that gets a snapshot of the database lists the members that it finds there, as if they were new.
func TestMembersInASnapshotAreNotNew(t *testing.T) {
	t.Parallel()
	all := sample(t, "older-formats/etcd-3.2*")
	all[0].text += `2018-03-14 09:40:00.102335 I | etcdserver/membership: added member 7766554433221100 [http://10.0.0.2:2380] to cluster cdf818194e3a8c32 from store
2018-03-14 09:40:00.102362 I | etcdserver/membership: added member f1e2d3c4b5a6978 [http://10.0.0.3:2380] to cluster cdf818194e3a8c32 from store
2018-03-14 09:41:00.202335 N | etcdserver/membership: removed member 7766554433221100 from cluster cdf818194e3a8c32
`
	text := explain(t, read(t, all), logs.Options{})
	require.NotContains(t, text, "was added")
	require.Contains(t, text, "09:41:00.202 S2 was removed.**\n- From 09:41:00, the cluster had two voters,")
}

func TestOneVoterIsLeft(t *testing.T) {
	t.Parallel()
	all := sample(t, "older-formats/etcd-3.2*")
	all[0].text += `2018-03-14 09:41:00.202335 N | etcdserver/membership: removed member 7766554433221100 from cluster cdf818194e3a8c32
2018-03-14 09:42:00.202335 N | etcdserver/membership: removed member f1e2d3c4b5a6978 from cluster cdf818194e3a8c32
`
	require.Contains(t, explain(t, read(t, all), logs.Options{}), "09:42:00.202 S1 was removed.**\n- From 09:42:00, the cluster had one voter. [")
}

func TestRemovedMemberDoesNotTakeItsPeersForStopped(t *testing.T) {
	t.Parallel()
	const lines = `2020-03-14 09:39:00.000000 I | raft: raft.node: a1a2a3a4a5a6a7a8 elected leader b1b2b3b4b5b6b7b8 at term 2
2020-03-14 09:40:00.100000 W | rafthttp: failed to read b1b2b3b4b5b6b7b8 on stream Message (EOF)
2020-03-14 09:40:00.110000 W | rafthttp: failed to dial b1b2b3b4b5b6b7b8 on stream Message (the member has been permanently removed from the cluster)
2020-03-14 09:40:00.120000 E | etcdserver: the member has been permanently removed from the cluster
`
	text := explain(t, read(t, []log{{"etcd.log", lines}}), logs.Options{})
	require.Contains(t, text, "S1 had been removed")
	require.NotContains(t, text, "S2 stopped")
	require.NotContains(t, text, "lost its leader")
}
