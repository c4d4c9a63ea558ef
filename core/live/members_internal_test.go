package live

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

func TestTheLeaderOfTwoHandsOverBeforeItIsRemoved(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f := roles(t, cluster(t, w, 1, 2))
		require.Equal(t, NotLeaderError{f.config.ID}, l.Remove(t.Context(), l.config.ID))
		require.NoError(t, f.Remove(t.Context(), l.config.ID))
		require.NoError(t, l.Stop())
		write(t, f, "set x 1")
		require.Equal(t, "1", read(t, f, "x"))
	})
}

func TestAHandOverTriesEachVoter(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, _ := roles(t, cluster(t, w, 1, 2, 3))
		var asked atomic.Int64
		w.drop(func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgTimeoutNow && asked.Add(1) > 0 })
		for _, err := range []error{l.Remove(t.Context(), l.config.ID), l.HandOver(t.Context())} {
			require.ErrorContains(t, err, "no other voter took over")
			require.NotErrorIs(t, err, ErrRefused)
			require.NotErrorIs(t, err, ErrInDoubt)
		}
		require.GreaterOrEqual(t, asked.Load(), int64(4))
		write(t, l, "set x 1")
		w.heal()
		require.NoError(t, l.HandOver(t.Context()))
	})
}

func TestConcurrentChangesWaitForEachOther(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, _ := roles(t, cluster(t, w, 1, 2, 3))
		errs := make(chan error)
		for _, id := range (ids{4, 5, 6}) {
			go func() { errs <- l.AddLearner(t.Context(), id) }()
		}
		require.NoError(t, errors.Join(<-errs, <-errs, <-errs))
		require.Equal(t, ids{4, 5, 6}, l.Members().Learners)
	})
}

// Otherwise the longest log could end up at the removed voter: see docs/library-faults.md.
func TestNoWriteIsAppendedBehindAnUncommittedChange(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f := roles(t, cluster(t, w, 1, 2))
		w.drop(func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgAppResp })
		require.ErrorIs(t, l.Remove(within(t, time.Second), f.config.ID), ErrInDoubt)
		_, err := l.Write(within(t, time.Second), "append x a")
		require.Equal(t, context.DeadlineExceeded, err)
		w.heal()
		write(t, l, "append x b")
		require.Equal(t, "b", read(t, l, "x"))
	})
}

func TestAReadThatWaitsAtTheLastVoterIsRepeated(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f := roles(t, cluster(t, w, 1, 2))
		w.drop(func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgHeartbeatResp })
		time.AfterFunc(time.Millisecond, func() { _ = l.Remove(t.Context(), f.config.ID) })
		read(t, l, "x")
	})
}

func TestAVoterThatDoesNotAnswerRemainsALearner(t *testing.T) {
	for name, prepare := range map[string]func(t *testing.T, w *faulty) *Node{
		"not running": func(t *testing.T, w *faulty) *Node { return cluster(t, w, 1)[0] },
		"a learner already": func(t *testing.T, w *faulty) *Node {
			l := cluster(t, w, 1)[0]
			require.NoError(t, l.AddLearner(t.Context(), 9))
			return l
		},
		"its snapshots are lost": func(t *testing.T, w *faulty) *Node {
			w.drop(func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgSnap })
			start(t, Config{ID: 9, Transport: w})
			return cluster(t, w, 1)[0]
		},
		"the others are a majority": func(t *testing.T, w *faulty) *Node {
			l, _ := roles(t, cluster(t, w, 1, 2, 3))
			return l
		},
		"another voter has just stopped": func(t *testing.T, w *faulty) *Node {
			l, f := roles(t, cluster(t, w, 1, 2, 3))
			require.NoError(t, f.Stop())
			return l
		},
		"it has fallen behind the log": func(t *testing.T, w *faulty) *Node {
			l, learner := cluster(t, w, 1)[0], start(t, Config{ID: 9, Transport: w})
			require.NoError(t, l.AddLearner(t.Context(), 9))
			read(t, learner, "x")
			time.Sleep(10 * ms) // The leader keeps its log until the learner has acknowledged the snapshot.
			fallBehindTheLog(t, w, l, learner)
			return l
		},
		"another voter is down": func(t *testing.T, w *faulty) *Node {
			l, f := roles(t, cluster(t, w, 1, 2, 3))
			require.NoError(t, f.Stop())
			time.Sleep(time.Second)
			return l
		},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				l := prepare(t, w)
				err := l.AddVoter(within(t, time.Second), 9)
				require.ErrorIs(t, err, ErrInDoubt)
				require.ErrorIs(t, err, context.DeadlineExceeded)
				require.ErrorContains(t, err, "S9 may remain a learner")
				require.Equal(t, ids{9}, l.Members().Learners)
				write(t, l, "set x 1")
				require.NoError(t, l.Remove(t.Context(), 9))
			})
		})
	}
}

func TestAVoterIsPromotedOnceItAnswers(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, added := cluster(t, w, 1)[0], make(chan error)
		go func() { added <- l.AddVoter(t.Context(), 2) }()
		time.Sleep(time.Second)
		write(t, l, "set x 1")
		joiner := start(t, Config{ID: 2, Transport: w})
		require.NoError(t, <-added)
		require.Equal(t, ids{1, 2}, l.Members().Voters)
		require.Equal(t, "1", read(t, joiner, "x"))
		require.NoError(t, l.AddVoter(t.Context(), 2), "retrying is safe")
	})
}

func TestRemovingALearnerEndsTheWaitForIt(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l := cluster(t, w, 1)[0]
		require.ErrorIs(t, l.AddVoter(t.Context(), 0), ErrRefused)
		time.AfterFunc(time.Second, func() { _ = l.Remove(t.Context(), 2) })
		err := l.AddVoter(t.Context(), 2)
		require.EqualError(t, err, "S2 was removed before it answered")
		require.NotErrorIs(t, err, ErrInDoubt)
		require.Empty(t, l.Members().Learners)
	})
}

func TestARemovalThatLeavesNoActiveMajorityCanBeRetried(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		nodes := cluster(t, w, 1, 2, 3)
		l, down := roles(t, nodes)
		healthy := nodes[down.config.ID%3]
		require.NoError(t, down.Stop())
		time.Sleep(time.Second)
		for _, n := range []*Node{healthy, l} {
			err := l.Remove(t.Context(), n.config.ID)
			require.ErrorContains(t, err, fmt.Sprintf("no active majority: the leader is waiting for [%v]", down.config.ID))
			require.NotErrorIs(t, err, ErrRefused)
			require.NotErrorIs(t, err, ErrInDoubt)
		}
		write(t, l, "set x 1")
		require.NoError(t, down.Restart())
		time.Sleep(time.Second)
		require.NoError(t, l.Remove(t.Context(), healthy.config.ID))
	})
}

func threeRoles(t *testing.T, w *faulty) (leader, healthy, sick *Node) {
	nodes := cluster(t, w, 1, 2, 3)
	leader, healthy = roles(t, nodes)
	sick = nodes[slices.IndexFunc(nodes, func(n *Node) bool { return n != leader && n != healthy })]
	write(t, leader, "set x 1")
	time.Sleep(100 * time.Millisecond)
	return leader, healthy, sick
}

// fallBehindTheLog makes a member need a snapshot that never arrives. The member still answers heartbeats.
func fallBehindTheLog(t *testing.T, w *faulty, leader, member *Node) {
	require.NoError(t, member.Stop())
	for range 300 {
		write(t, leader, "set y "+strings.Repeat("a", 100))
	}
	w.drop(func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgSnap })
	require.NoError(t, member.Restart())
	time.Sleep(10 * time.Second)
	require.True(t, leader.Status().Peers[member.config.ID].Active)
}

func requireRemovalFails(t *testing.T, leader, healthy *Node) {
	write(t, leader, "set x 2")
	require.ErrorIs(t, leader.Remove(within(t, time.Second), healthy.config.ID), errNoMajority)
	write(t, leader, "set x 3")
}

// Such a voter keeps sending pre-votes.
func TestARemovalDoesNotRelyOnAVoterThatReceivesNothing(t *testing.T) {
	for i := range 20 {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				leader, healthy, sick := threeRoles(t, w)
				w.drop(func(m *raftpb.Message) bool { return m.GetTo() == uint64(sick.config.ID) })
				time.Sleep(10*time.Second + time.Duration(i)*37*time.Millisecond)
				requireRemovalFails(t, leader, healthy)
			})
		})
	}
}

func TestARemovalDoesNotRelyOnAnOldVoterWhoseSnapshotIsLost(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		leader, healthy, sick := threeRoles(t, w)
		fallBehindTheLog(t, w, leader, sick)
		requireRemovalFails(t, leader, healthy)
	})
}

func TestAVoterIsNotDemoted(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f := roles(t, cluster(t, w, 1, 2, 3))
		require.ErrorIs(t, l.AddLearner(t.Context(), f.config.ID), ErrRefused)
	})
}

func TestAUsedIDIsRefused(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		n := cluster(t, w, 1)[0]
		require.NoError(t, n.Stop())
		_, err := Start(n.config)
		require.ErrorContains(t, err, "S1 was started before")
	})
}

func TestAHandOverSucceedsAtOnce(t *testing.T) {
	for name, prepare := range map[string]func(t *testing.T, w Transport) *Node{
		"after a removal": func(t *testing.T, w Transport) *Node {
			l, f := roles(t, cluster(t, w, 1, 2, 3))
			require.NoError(t, l.Remove(t.Context(), f.config.ID))
			return l
		},
		"after a promotion": func(t *testing.T, w Transport) *Node {
			l, learner := cluster(t, w, 1)[0], start(t, Config{ID: 2, Transport: w})
			require.NoError(t, l.AddLearner(t.Context(), 2))
			read(t, learner, "x")
			require.NoError(t, l.AddVoter(t.Context(), 2))
			return l
		},
		"with a voter down": func(t *testing.T, w Transport) *Node {
			l, f := roles(t, cluster(t, w, 1, 2, 3))
			require.NoError(t, f.Stop())
			time.Sleep(time.Second)
			return l
		},
	} {
		for seed := range uint64(20) {
			t.Run(fmt.Sprint(name, " ", seed), func(t *testing.T) {
				simulate(t, func(t *testing.T, w *faulty) {
					w.seed = seed
					for _, transport := range []Transport{w, &Network{}} {
						l := prepare(t, transport)
						require.NoError(t, l.HandOver(within(t, 140*time.Millisecond)))
						successor := l.Status().Leader
						require.NotContains(t, ids{0, l.config.ID}, successor)
						require.NoError(t, l.HandOver(t.Context()))
						require.Equal(t, successor, l.Status().Leader)
					}
				})
			})
		}
	}
}
