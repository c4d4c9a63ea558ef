package logs_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

func TestOnlyAnInstalledSnapshotCountsAsArrived(t *testing.T) {
	t.Parallel()
	leader := log{"leader.log", `{"level":"info","ts":"2026-05-04T10:00:00.100Z","caller":"rafthttp/snapshot_sender.go:84",` +
		`"msg":"sending database snapshot","snapshot-index":52000,"remote-peer-id":"b2b2b2b2b2b2b2b2"}` + "\n"}
	follower := log{"follower.log", `{"level":"info","ts":"2026-05-04T10:00:01.100Z","logger":"raft","caller":"etcdserver/zap_raft.go:77",` +
		`"msg":"b2b2b2b2b2b2b2b2 [commit: 52000] restored snapshot [index: 52000, term: 2]"}` + "\n"}
	const arrived = "received a snapshot"

	text := explain(t, read(t, []log{leader}), logs.Options{})
	require.Contains(t, text, "The leader started sending S1 a snapshot")
	require.NotContains(t, text, arrived)

	text = explain(t, read(t, []log{leader, follower}), logs.Options{})
	require.Contains(t, text, "10:00:00.100 The leader started sending")
	require.Regexp(t, `10:00:01.100 \S+ `+arrived, text)
}

func TestAClusterIDMismatchGivesTheIDsAndTheFlagForNewMembers(t *testing.T) {
	t.Parallel()
	mismatch := []log{{"etcd.log", `{"level":"warn","ts":"2026-05-04T10:00:00.100Z","caller":"rafthttp/stream.go:653",` +
		`"msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"b2b2b2b2b2b2b2b2",` +
		`"remote-peer-cluster-id":"c1c1c1c1c1c1c1c1","local-member-id":"a1a1a1a1a1a1a1a1","local-member-cluster-id":"d4d4d4d4d4d4d4d4"}` + "\n"}}

	text := explain(t, read(t, mismatch), logs.Options{})
	require.Contains(t, text, "The cluster IDs involved include d4d4d4d4d4d4d4d4 and c1c1c1c1c1c1c1c1.")
	require.NotRegexp(t, "c1c1.*b2b2|b2b2.*c1c1", text, "the process that answered need not be the member that was expected")
	require.Contains(t, text, "`--initial-cluster-state=existing`")
	require.NotContains(t, text, "no lines about Raft")

	require.NotRegexp(t, "a1a1|b2b2|c1c1|d4d4", explain(t, read(t, mismatch), logs.Options{Anonymous: true}))
}
