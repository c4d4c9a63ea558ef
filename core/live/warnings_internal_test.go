package live

import (
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// journal collects the lines of loggers.
type journal struct {
	mu   sync.Mutex
	text strings.Builder
}

func (j *journal) Write(line []byte) (int, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.text.Write(line)
}

func (j *journal) count(text string) int {
	j.mu.Lock()
	defer j.mu.Unlock()
	return strings.Count(j.text.String(), text)
}

func (j *journal) logger() *slog.Logger { return slog.New(slog.NewTextHandler(j, nil)) }

func TestOrdinaryMaintenanceLogsNothing(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		var log journal
		nodes := founders(t, Config{Peers: ids{1, 2, 3}, Transport: w, Logger: log.logger()})
		joiner := start(t, Config{ID: 4, Transport: w, Logger: log.logger()})
		l, _ := roles(t, nodes)
		require.NoError(t, l.HandOver(t.Context()))
		successor := nodes[l.Status().Leader-1]
		require.NoError(t, successor.Remove(t.Context(), l.config.ID))
		require.NoError(t, l.Stop())
		time.Sleep(5 * time.Second)
		require.NoError(t, successor.AddLearner(t.Context(), 4))
		read(t, joiner, "x")
		require.NoError(t, successor.AddVoter(t.Context(), 4))
		time.Sleep(time.Second)
		require.Zero(t, log.count("\n"))
	})
}

func TestLostSnapshotsAreLoggedAndSlowDown(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		var log journal
		var attempts atomic.Int64
		l := start(t, Config{ID: 1, Peers: ids{1}, Transport: w, Logger: log.logger()})
		w.drop(func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgSnap && attempts.Add(1) > 0 })
		joiner := start(t, Config{ID: 2, Transport: w})
		require.NoError(t, l.AddLearner(t.Context(), 2))
		time.Sleep(45 * time.Second)
		require.Equal(t, 2, log.count(`WARN msg="snapshot not delivered" node=S1 peer=S2`))
		require.Less(t, attempts.Load(), int64(50))
		w.heal()
		read(t, joiner, "x")
	})
}

func TestLosingTheMajorityIsLogged(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		var log journal
		nodes := founders(t, Config{Peers: ids{1, 2}, Transport: w, Logger: log.logger()})
		_, follower := roles(t, nodes)
		require.NoError(t, follower.Stop())
		time.Sleep(500 * time.Millisecond)
		require.Equal(t, 1, log.count("quorum is not active"))
		require.Zero(t, log.count("no leader"), "an election may still succeed")
		time.Sleep(10 * time.Second)
		require.Equal(t, 1, log.count("no leader: a majority"))
		require.Equal(t, 2, log.count("level=WARN"))
	})
}

func TestANodeWarnsOfEachPeerThatTheStubCannotReach(t *testing.T) {
	simulate(t, func(t *testing.T, _ *faulty) {
		var log journal
		start(t, Config{ID: 1, Peers: ids{1, 2, 3}, Logger: log.logger()})
		time.Sleep(10 * time.Second)
		require.Equal(t, 2, log.count(`WARN msg="the stub network reaches no peer`))
	})
}

func TestTheStubLogsConcurrentSendsAndDeliversNone(t *testing.T) {
	t.Parallel()
	var log journal
	stub := Stub{Logger: slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))}
	require.NoError(t, stub.Attach(2, func(*raftpb.Message) bool { panic("delivered") }))
	m := &raftpb.Message{Type: raftpb.MsgVote.Enum(), From: new(uint64(1)), To: new(uint64(2))}
	reports := make(chan bool)
	for range 20 {
		go stub.Send(m, func(delivered bool) { reports <- delivered })
	}
	for range 20 {
		require.False(t, <-reports)
	}
	require.Equal(t, 20, log.count(`level=DEBUG msg="message not delivered: stub network" type=MsgVote from=1 to=2`))
}
