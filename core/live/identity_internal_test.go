package live

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

const foreignWarning = `WARN msg="dropped a message from another cluster`

func TestANodeWithOtherPeersIsNotPromoted(t *testing.T) {
	for name, peers := range map[string]ids{"only itself": {4}, "all members": {1, 2, 3, 4}} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				var log journal
				l, _ := roles(t, cluster(t, w, 1, 2, 3))
				write(t, l, "set x 1")
				start(t, Config{ID: 4, Peers: peers, Transport: w, Logger: log.logger()})
				require.ErrorIs(t, l.AddVoter(within(t, 5*time.Second), 4), context.DeadlineExceeded)
				require.Equal(t, ids{1, 2, 3}, l.Members().Voters)
				require.False(t, l.Status().Peers[4].Active)
				require.Equal(t, 1, log.count(foreignWarning))
				write(t, l, "set x 2")
			})
		})
	}
}

func TestNodesWithOtherPeersDoNotDeposeTheLeader(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		var log journal
		first := start(t, Config{ID: 1, Peers: ids{1}, Transport: w, Logger: log.logger()})
		write(t, first, "set x 1")
		term := first.Status().Term
		second := start(t, Config{ID: 2, Peers: ids{1, 2, 3}, Transport: &w.Network})
		third := start(t, Config{ID: 3, Peers: ids{1, 2, 3}, Transport: &w.Network})
		l, _ := roles(t, []*Node{second, third})
		require.NoError(t, l.HandOver(t.Context())) // Their term is now higher.
		time.Sleep(2 * time.Second)
		require.Equal(t, term, first.Status().Term)
		require.Equal(t, "1", read(t, first, "x"))
		require.Equal(t, 2, log.count(foreignWarning), "one for each of them")
	})
}

func TestTheOrderOfPeersDoesNotMatter(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f := roles(t, []*Node{
			start(t, Config{ID: 1, Peers: ids{1, 2}, Transport: w}),
			start(t, Config{ID: 2, Peers: ids{2, 1}, Transport: w}),
		})
		write(t, l, "set x 1")
		require.Equal(t, "1", read(t, f, "x"))
	})
}

func TestAJoinedNodeStaysInItsClusterAfterARestart(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		ours, theirs := cluster(t, w, 1)[0], cluster(t, w, 2)[0]
		write(t, ours, "set x ours")
		write(t, theirs, "set x theirs")
		joiner := start(t, Config{ID: 3, Transport: w})
		require.NoError(t, ours.AddLearner(t.Context(), 3))
		read(t, joiner, "x")

		w.isolate(1)
		require.NoError(t, joiner.Stop())
		require.NoError(t, joiner.Restart())
		require.ErrorIs(t, theirs.AddVoter(within(t, 5*time.Second), 3), context.DeadlineExceeded)
		require.False(t, theirs.Status().Peers[3].Active)
		w.heal()
		require.Equal(t, "ours", read(t, joiner, "x"))
	})
}

func TestIncompleteMessagesAreDropped(t *testing.T) {
	for name, damage := range map[string]func(*raftpb.Message){
		"no identity": func(m *raftpb.Message) { m.Vote = nil },
		"no roster":   func(m *raftpb.Message) { m.Responses = nil },
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				var log journal
				w.drop(func(m *raftpb.Message) bool { damage(m); return false })
				nodes := founders(t, Config{Peers: ids{1, 2}, Transport: w, Logger: log.logger()})
				_, err := nodes[0].WaitForLeader(within(t, 5*time.Second))
				require.ErrorIs(t, err, context.DeadlineExceeded)
				require.Equal(t, 2, log.count(`WARN msg="dropped an incomplete message`), "one for each node")
			})
		})
	}
}

func TestTheIdentityIsTheSameInEveryRelease(t *testing.T) {
	t.Parallel()
	require.Equal(t, identity(0x519e8acacb540401), identityOf(ids{1, 2, 3}))
	require.NotEqual(t, identityOf(ids{1, 23}), identityOf(ids{123}))
}
