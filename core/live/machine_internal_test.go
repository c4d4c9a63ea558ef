package live

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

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

func TestFoundersWithDifferentBackupsGetAClearError(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		backup := func() fsm.StateMachine {
			m := fsm.NewKV()
			_, _ = m.Apply(100, []byte("set x saved"))
			return m
		}
		empty := start(t, Config{ID: 3, Peers: ids{1, 2, 3}, Transport: w})
		for _, id := range (ids{1, 2}) { // Their long timeout lets S3 ask first.
			n := start(t, Config{ID: id, Peers: ids{1, 2, 3}, Transport: w, Machine: backup, ElectionTimeout: time.Second})
			_, _, err := n.Read(within(t, 10*time.Second), "x")
			require.ErrorIs(t, err, ErrStopped)
			require.ErrorContains(t, n.Status().Failure, fmt.Sprintf("founders have different backups: %v's backup ends at index 100, but S3's log ends at 1", id))
		}
		require.Error(t, catchUp(within(t, time.Second), empty), "nobody serves the wrong data")
	})
}

func TestAStoppingNodeDoesNotBlameTheBackups(t *testing.T) {
	simulate(t, func(t *testing.T, _ *faulty) {
		var log strings.Builder
		n := start(t, Config{ID: 1, Peers: ids{1}, Logger: slog.New(slog.NewTextHandler(&log, nil))})
		write(t, n, "set x 1")
		defer inParallel(1, func() { _ = n.View(t.Context(), func(fsm.StateMachine) { time.Sleep(50 * ms) }) })()
		time.Sleep(20 * ms)
		require.True(t, n.receive(&raftpb.Message{Type: raftpb.MsgPreVote.Enum(), To: new(uint64(1)), From: new(uint64(2))}))
		require.NoError(t, n.Stop())
		require.NotContains(t, log.String(), "backups")
	})
}
