package live

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/fsm"
)

func TestABadConfigurationIsRefused(t *testing.T) {
	simulate(t, func(t *testing.T, _ *faulty) {
		for _, c := range []Config{
			{},
			{ID: 1, Peers: ids{2, 3}},
			{ID: 1, Peers: ids{1, 1}},
			{ID: 1, ElectionTimeout: 150},
			{ID: 1, SnapshotBytes: -1},
			{ID: 1, Machine: func() fsm.StateMachine { return nil }},
		} {
			_, err := Start(c)
			require.ErrorIs(t, err, core.ErrConfig)
		}
	})
}

func TestAnErrorSaysWhatBecameOfTheWrite(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		_, err := start(t, Config{ID: 1, Peers: ids{1, 2, 3}}).Write(t.Context(), "set x 1")
		require.Equal(t, NotLeaderError{}, err)
		l, f := roles(t, cluster(t, w, 1, 2, 3))
		_, err = f.Write(t.Context(), "set x 1")
		require.Equal(t, NotLeaderError{l.config.ID}, err)
		require.ErrorIs(t, l.Restart(), core.ErrNodeUp)
		w.isolate(l.config.ID)
		time.AfterFunc(time.Millisecond, func() { l.Stop() })
		_, err = l.Write(t.Context(), "set x 1")
		require.EqualError(t, err, "in doubt: node stopped")
		_, err = l.Write(t.Context(), "set x 1")
		require.Equal(t, ErrStopped, err)
	})
}

func TestMoreCallersThanRaftTakesAtOnce(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, _ := roles(t, cluster(t, w, 1, 2, 3))
		var wg sync.WaitGroup
		for range 1500 {
			wg.Go(func() { write(t, l, "append x a") })
		}
		wg.Wait()
		require.Len(t, read(t, l, "x"), 1500)
	})
}

func TestARequestMayHoldAnyBytes(t *testing.T) {
	simulate(t, func(t *testing.T, _ *faulty) {
		m := fsm.NewAppender()
		n := start(t, Config{ID: 1, Peers: ids{1}, Machine: func() fsm.StateMachine { return m }})
		write(t, n, "\x00\xff\n")
		require.Equal(t, "\x00\xff\n", string(m.State()))
		_, err := n.Write(t.Context(), strings.Repeat("a", 64<<10+1))
		require.ErrorIs(t, err, ErrRefused)
		_, _, err = n.Read(t.Context(), "x")
		require.ErrorContains(t, err, "no method Get")
	})
}

type panicky struct{ *fsm.KV }

func (panicky) Apply(uint64, []byte) (fsm.Response, error) { panic("boom") }

func (panicky) Get(string) (string, bool) { panic("boom") }

type slow struct {
	*fsm.KV
	stall *atomic.Bool
}

func (s slow) Snapshot() ([]byte, error) {
	if s.stall.Swap(false) {
		time.Sleep(time.Second)
	}
	return s.KV.Snapshot()
}

func TestAPanicInApplyStopsTheNode(t *testing.T) {
	simulate(t, func(t *testing.T, _ *faulty) {
		n := start(t, Config{ID: 1, Peers: ids{1}, Machine: func() fsm.StateMachine { return panicky{fsm.NewKV()} }})
		_, err := n.Write(t.Context(), "set x 1")
		require.ErrorIs(t, err, ErrInDoubt)
		for _, err := range []error{err, n.Stop(), n.Restart()} {
			require.ErrorAs(t, err, new(*core.MachineFailure))
		}
	})
}

func TestAPanicInGetStopsTheNode(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		n := start(t, Config{ID: 1, Peers: ids{1}, Machine: func() fsm.StateMachine { return panicky{fsm.NewKV()} }})
		_, _, err := n.Read(t.Context(), "x")
		require.ErrorIs(t, err, ErrStopped)
		require.ErrorAs(t, err, new(*core.MachineFailure))
		require.ErrorContains(t, n.Stop(), "boom")
		require.NoError(t, n.Restart())
		n.Get("x")
		require.NoError(t, n.Restart())
		n.Get("x")
		require.ErrorContains(t, n.Stop(), "boom")
	})
}

func TestASlowSnapshotCostsTheLeadership(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		var nodes []*Node
		var stall [4]atomic.Bool
		for _, id := range (ids{1, 2, 3}) {
			machine := func() fsm.StateMachine { return slow{fsm.NewKV(), &stall[id]} }
			nodes = append(nodes, start(t, Config{ID: id, Peers: ids{1, 2, 3}, Transport: w, Machine: machine, SnapshotBytes: 2000}))
		}
		l, _ := roles(t, nodes)
		stall[l.config.ID].Store(true)
		write(t, l, "set x "+strings.Repeat("a", 2000))
		time.Sleep(1500 * time.Millisecond)
		require.False(t, l.IsLeader())
	})
}

func TestWaitingForALeaderEnds(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		n := start(t, Config{ID: 1, Peers: ids{1, 2}})
		_, err := n.WaitForLeader(within(t, time.Second))
		require.ErrorIs(t, err, context.DeadlineExceeded)
		time.AfterFunc(time.Second, func() { _ = n.Stop() })
		_, _, err = n.Read(t.Context(), "x")
		require.ErrorIs(t, err, ErrStopped)
	})
}

func TestARetryTakesEffectOnceAcrossASnapshot(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		n := cluster(t, w, 1)[0]
		write(t, n, "@alice/1 append x a")
		for range 100 {
			write(t, n, "set y 1")
		}
		require.NoError(t, n.Stop())
		purged, _ := n.core.Disk().LogState()
		require.Greater(t, int(purged.Index), 50)
		require.NoError(t, n.Restart())
		write(t, n, "@alice/1 append x a")
		require.Equal(t, "a", read(t, n, "x"))
	})
}
