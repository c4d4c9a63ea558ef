package live

import (
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

func TestALateAnswerConfirmsNoReadAfterARestart(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f := roles(t, cluster(t, w, 1, 2, 3))
		write(t, l, "set x old")
		time.Sleep(time.Second)
		var late atomic.Pointer[raftpb.Message]
		w.drop(func(m *raftpb.Message) bool {
			if m.GetType() == raftpb.MsgReadIndexResp {
				late.Store(m)
			}
			return m.GetTo() == uint64(f.config.ID) && m.GetType() != raftpb.MsgHeartbeat
		})
		f.Read(within(t, 50*time.Millisecond), "x")
		f.Stop()
		write(t, l, "set x new")
		require.NoError(t, f.Restart())
		time.Sleep(100 * time.Millisecond)
		m := late.Load()
		time.AfterFunc(time.Millisecond, func() { f.receive(m) })
		time.AfterFunc(time.Second, func() { w.heal() })
		require.Equal(t, "new", read(t, f, "x"))
	})
}

func TestLostReadsDoNotFillTheNode(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		_, f := roles(t, cluster(t, w, 1, 2, 3))
		w.drop(func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgReadIndex })
		for range 1500 {
			f.Read(within(t, time.Millisecond), "x")
		}
		time.AfterFunc(time.Second, func() { w.heal() })
		read(t, f, "x")
	})
}

func TestALostSnapshotIsSentAgain(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f := roles(t, cluster(t, w, 1, 2, 3))
		f.Stop()
		w.drop(func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgSnap })
		for i := range 100 {
			write(t, l, fmt.Sprint("set x ", i))
		}
		require.NoError(t, f.Restart())
		time.Sleep(time.Second)
		w.heal()
		require.Equal(t, "99", read(t, f, "x"))
	})
}

func TestADeposedLeadersWriteEndsInDoubt(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, _ := roles(t, cluster(t, w, 1, 2, 3))
		w.isolate(l.config.ID)
		ctx, readErr := within(t, time.Minute), make(chan error, 1)
		go func() {
			_, _, err := l.Read(ctx, "x")
			readErr <- err
		}()
		_, err := l.Write(ctx, "set x 1")
		require.EqualError(t, err, "in doubt: leadership was lost")
		w.heal()
		require.NoError(t, <-readErr)
	})
}

func TestTheLastVoterStays(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		n := cluster(t, w, 1)[0]
		if err := n.Remove(t.Context(), 1); !errors.Is(err, ErrRefused) {
			t.Fatal(err, "; restart: ", n.Restart())
		}
		require.ErrorIs(t, n.HandOver(t.Context()), ErrRefused)
		require.ErrorIs(t, n.AddLearner(t.Context(), 1), ErrRefused)
		write(t, n, "set x 1")
	})
}

func TestANewMemberLearnsOfTheFounders(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		const big = 0x8e9e05c52164694d
		l, _ := roles(t, cluster(t, w, 1, 2, 300))
		write(t, l, "set x 1")
		added := start(t, Config{ID: big, Transport: w})
		require.NoError(t, l.AddVoter(t.Context(), big))
		require.Equal(t, "1", read(t, added, "x"))
		require.Equal(t, ids{1, 2, 300, big}, added.Members().Voters)
	})
}
