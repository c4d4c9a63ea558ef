package live

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestStatusFollowsTheCluster(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		nodes := cluster(t, w, 1, 2, 3)
		l, down := roles(t, nodes)
		other, before := nodes[down.config.ID%3], l.Status()
		require.NoError(t, down.Stop())
		require.True(t, down.Status().Stopped)
		require.NoError(t, down.Status().Failure)
		write(t, l, "set x 1")
		time.Sleep(time.Second)

		last := before.Commit + 1
		want := Status{Role: core.Leader, Term: before.Term, Leader: l.config.ID, Commit: last, Applied: last, LeaderChanged: before.LeaderChanged}
		want.Peers = map[core.NodeID]Progress{down.config.ID: {Match: last - 1}, other.config.ID: {Match: last, Active: true}}
		for range 40 { // raft's own flag for an active peer flickers.
			require.Equal(t, want, l.Status())
			time.Sleep(10 * time.Millisecond)
		}
		require.Nil(t, other.Status().Peers)
		require.False(t, isClosed(before.LeaderChanged))

		require.NoError(t, l.HandOver(t.Context()))
		require.True(t, isClosed(before.LeaderChanged))
		after := other.Status()
		require.Equal(t, before.Term+1, after.Term)
		require.NoError(t, other.Stop())
		require.True(t, isClosed(after.LeaderChanged))
	})
}

func TestStopAndRestartWakeAWatcherWhoNeverKnewALeader(t *testing.T) {
	simulate(t, func(t *testing.T, _ *faulty) {
		n := start(t, Config{ID: 1})
		for _, do := range []func() error{n.Stop, n.Restart} {
			changed := n.Status().LeaderChanged
			require.NoError(t, do())
			require.True(t, isClosed(changed))
		}
	})
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
