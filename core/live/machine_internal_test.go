package live

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/fsm"
)

func TestFoundersStartFromABackup(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		backup := func() fsm.StateMachine {
			m := fsm.NewKV()
			_, err := m.Apply(50, []byte("set x a"))
			require.NoError(t, err)
			return m
		}
		alone := start(t, Config{ID: 1, Peers: ids{1}, Machine: backup})
		write(t, alone, "append x b")

		l, f := roles(t, founders(t, Config{Peers: ids{1, 2, 3}, Transport: w, Machine: backup}))
		write(t, l, "append x b")
		require.NoError(t, f.Stop())
		require.NoError(t, f.Restart())
		joiner := start(t, Config{ID: 4, Transport: w})
		require.NoError(t, l.AddLearner(t.Context(), 4))
		for _, n := range []*Node{alone, l, f, joiner} {
			require.Equal(t, "ab", read(t, n, "x"))
		}
	})
}

// durable keeps its state across restarts, like a machine with its own database.
type durable struct{ *fsm.KV }

func (durable) Restore([]byte) error { return nil }

func TestAMachineMaySkipOldEntriesButNoNewOne(t *testing.T) {
	simulate(t, func(t *testing.T, _ *faulty) {
		m := durable{fsm.NewKV()}
		n := start(t, Config{ID: 1, Peers: ids{1}, Machine: func() fsm.StateMachine { return m }})
		write(t, n, "append x a")
		require.NoError(t, n.Stop())
		require.NoError(t, n.Restart())
		require.Equal(t, "a", read(t, n, "x"))

		_, err := m.Apply(50, []byte("set y 1"))
		require.NoError(t, err)
		_, err = n.Write(t.Context(), "append x b")
		require.ErrorIs(t, err, ErrInDoubt)
		for _, err := range []error{err, n.Status().Failure, n.Stop(), n.Restart()} {
			require.ErrorAs(t, err, new(*core.MachineFailure))
			require.ErrorContains(t, err, "skips a new entry")
		}
	})
}
