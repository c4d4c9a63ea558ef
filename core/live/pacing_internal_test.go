package live

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// writeAtAny tries the nodes in turn until one confirms a write, and fails the test if that takes longer than the limit.
func writeAtAny(t *testing.T, limit time.Duration, nodes ...*Node) {
	t.Helper()
	ctx := within(t, limit)
	for ctx.Err() == nil {
		for _, n := range nodes {
			if _, err := n.Write(ctx, "set x 2"); err == nil {
				return
			}
		}
		time.Sleep(5 * ms)
	}
	t.Fatalf("no write was confirmed within %v", limit)
}

func backlogOf(n *Node) int {
	s := n.Status()
	return int(s.Commit - s.Applied)
}

func TestWritesGoOnAndABacklogShrinksWhenTheOtherFollowerStops(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, behind, other := slowCluster(t, w, 0)
		giveBacklog(t, l, behind)
		require.NoError(t, other.Stop())
		before := backlogOf(behind)
		inParallel(100, func() {
			for range 10 {
				_, err := l.Write(within(t, 500*ms), "set x 2")
				assert.NoError(t, err)
			}
		})()
		require.Less(t, backlogOf(behind), before-700)
	})
}

func TestTheMemberWithoutABacklogTakesOverWhenTheLeaderStops(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, behind, ready := slowCluster(t, w, 0)
		giveBacklog(t, l, behind)
		w.drop(func(m *raftpb.Message) bool { // gives the member with the backlog a head start
			return m.GetType() == raftpb.MsgPreVote && m.GetFrom() == uint64(ready.config.ID)
		})
		require.NoError(t, l.Stop())
		time.Sleep(time.Second)
		w.heal()
		writeAtAny(t, time.Second, ready)
	})
}

func TestAFailoverIsQuickWhenBothFollowersAreSlower(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		w.inOrder = true
		l := start(t, Config{ID: 1, Peers: ids{1}, Transport: w, Machine: slowKVs(ms, 0)})
		var followers []*Node
		for _, id := range (ids{2, 3}) {
			followers = append(followers, start(t, Config{ID: id, Transport: w, Machine: slowKVs(2*ms, 0)}))
			require.NoError(t, l.AddVoter(t.Context(), id))
		}
		fill(t, l, 10_000, "set x 1")
		require.NoError(t, l.Stop())
		writeAtAny(t, time.Second, followers...)
	})
}

func TestMembersThatAllHaveABacklogElectALeader(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, first, second := slowCluster(t, w, 0)
		giveBacklog(t, l, first)
		w.isolate(second.config.ID)
		fill(t, l, 2000, "set x 1")
		w.heal()
		time.Sleep(300 * ms)
		require.NoError(t, l.Stop())
		require.Greater(t, backlogOf(first), 1000)
		require.Greater(t, backlogOf(second), 1000)
		writeAtAny(t, 4*time.Second, first, second)
	})
}

func TestAMemberPausesAfterTheBatchThatGivesItABacklog(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, behind, _ := slowCluster(t, w, 0)
		giveBacklog(t, l, behind)
		write(t, l, "set x 2")
		time.Sleep(100 * ms)
		s := l.Status()
		require.Less(t, s.Peers[behind.config.ID].Match, s.Commit)
	})
}

func TestALargeBatchDelaysWritesOnlyUntilTheBacklogIsApplied(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, behind, other := slowCluster(t, w, 0)
		giveBacklog(t, l, behind)
		w.isolate(behind.config.ID)
		fill(t, l, 3500, "set x 1")
		w.heal()
		time.Sleep(300 * ms)
		require.NoError(t, other.Stop())
		writeAtAny(t, time.Duration(backlogOf(behind))*ms+500*ms, l)
	})
}
