package live

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
)

func TestOnlyAClusterOfOneStartsFromABackup(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		backup := func(value string) func() fsm.StateMachine {
			return func() fsm.StateMachine {
				m := fsm.NewKV()
				_, err := m.Apply(50, []byte("set x "+value))
				require.NoError(t, err)
				return m
			}
		}
		_, err := Start(Config{ID: 1, Peers: ids{1, 2, 3}, Transport: w, Machine: backup("a")})
		require.ErrorIs(t, err, core.ErrConfig)
		require.ErrorContains(t, err, "start a cluster of one from the backup")

		l := start(t, Config{ID: 1, Peers: ids{1}, Transport: w, Machine: backup("a")})
		write(t, l, "append x b")
		joiners := []*Node{start(t, Config{ID: 2, Transport: w}), start(t, Config{ID: 3, Transport: w, Machine: backup("other")})}
		for _, n := range joiners {
			require.NoError(t, l.AddVoter(t.Context(), n.config.ID))
			require.Equal(t, "ab", read(t, n, "x"))
		}
		for _, n := range append(joiners, l) {
			require.NoError(t, n.Stop())
			require.NoError(t, n.Restart())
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

// scribbler overwrites whatever it is given, and reuses its last snapshot's buffer when it applies an entry.
type scribbler struct {
	*fsm.KV
	buffer []byte
}

func (m *scribbler) Apply(index uint64, request []byte) (fsm.Response, error) {
	defer clear(request)
	clear(m.buffer)
	return m.KV.Apply(index, request)
}

func (m *scribbler) Restore(snapshot []byte) error {
	defer clear(snapshot)
	return m.KV.Restore(snapshot)
}

func (m *scribbler) Snapshot() (data []byte, err error) {
	m.buffer, err = m.KV.Snapshot()
	return m.buffer, err
}

func TestAMachineCannotDamageTheLogOrASnapshotInFlight(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		machine := func() fsm.StateMachine { return &scribbler{KV: fsm.NewKV()} }
		l := start(t, Config{ID: 1, Peers: ids{1}, Transport: w, Machine: machine})
		joiner := start(t, Config{ID: 2, Transport: w, Machine: machine})
		require.NoError(t, l.AddLearner(t.Context(), 2))
		for range 500 {
			write(t, l, "append x a")
			time.Sleep(ms / 5)
		}
		for _, n := range []*Node{joiner, l} {
			require.NoError(t, n.Stop())
			require.NoError(t, n.Restart())
			require.Len(t, read(t, n, "x"), 500)
		}
	})
}

func TestARejectedWriteReturnsItsResponseAndErrRefused(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		n := cluster(t, w, 1)[0]
		write(t, n, "@a/1 set x 1")
		for _, request := range []string{"@123e4567-e89b-12d3-a456-426614174000/1 set x 5", "@a/1 set x 5", "sett x 5"} {
			response, err := n.Write(t.Context(), request)
			require.Equal(t, fsm.StatusError, response.Status)
			require.ErrorIs(t, err, ErrRefused)
			require.ErrorContains(t, err, response.Value)
		}
		response, err := n.Write(t.Context(), "cas x 2 3")
		require.NoError(t, err)
		require.Equal(t, fsm.StatusDiffers, response.Status)
	})
}

func TestAMemberWithADamagedSnapshotSaysHowToReplaceIt(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, _ := roles(t, cluster(t, w, 1, 2, 3))
		write(t, l, "set x 1")
		w.drop(func(m *raftpb.Message) bool {
			if m.GetType() == raftpb.MsgSnap && m.GetTo() == 4 {
				m.Snapshot.Data[0] ^= 1
			}
			return false
		})
		damaged := start(t, Config{ID: 4, Transport: w})
		require.ErrorIs(t, l.AddVoter(within(t, time.Second), 4), ErrInDoubt)
		for _, err := range []error{damaged.Status().Failure, damaged.Restart()} {
			require.ErrorAs(t, err, new(*core.MachineFailure))
			require.ErrorContains(t, err, "remove this member, and add a node with a new ID")
		}

		require.NoError(t, l.Remove(t.Context(), 4))
		replacement := start(t, Config{ID: 5, Transport: w})
		require.NoError(t, l.AddVoter(t.Context(), 5))
		require.Equal(t, "1", read(t, replacement, "x"))
	})
}
