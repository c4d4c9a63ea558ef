package live

import (
	"context"
	"errors"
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
		require.ErrorIs(t, l.Remove(t.Context(), l.config.ID), ErrRefused)
		require.GreaterOrEqual(t, asked.Load(), int64(2))
		write(t, l, "set x 1")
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
