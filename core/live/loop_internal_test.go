package live

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/fsm"
)

func TestTimingsFollowTheElectionTimeout(t *testing.T) {
	for configured, timeout := range map[time.Duration]time.Duration{0: 150 * ms, 600 * ms: 600 * ms} {
		t.Run(timeout.String(), func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				w.inOrder = true
				nodes := founders(t, Config{Peers: ids{1, 2}, Transport: w, ElectionTimeout: configured})
				await := func(kind raftpb.MessageType) time.Time {
					sent := make(chan time.Time, 100)
					w.drop(func(m *raftpb.Message) bool {
						if m.GetType() == kind {
							sent <- time.Now()
						}
						return false
					})
					defer w.heal()
					return <-sent
				}
				var waits []time.Duration
				for range 100 {
					l, _ := roles(t, nodes)
					first := await(raftpb.MsgHeartbeat)
					last := await(raftpb.MsgHeartbeat)
					require.Equal(t, timeout/3, last.Sub(first))
					require.NoError(t, l.Stop())
					waits = append(waits, await(raftpb.MsgPreVote).Sub(last))
					require.NoError(t, l.Restart())
				}
				require.GreaterOrEqual(t, slices.Min(waits), timeout)
				require.Less(t, slices.Min(waits), timeout*4/3)
				require.Greater(t, slices.Max(waits), timeout*5/3)
				require.LessOrEqual(t, slices.Max(waits), 2*timeout)
			})
		})
	}
}

func TestAViewThatWaitsDuringStopSeesNoMachine(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, _ := roles(t, cluster(t, w, 1, 2, 3))
		defer inParallel(20, func() {
			_ = l.View(t.Context(), func(m fsm.StateMachine) {
				assert.NotNil(t, m)
				time.Sleep(20 * ms)
			})
		})()
		time.Sleep(150 * ms)
		require.NoError(t, l.Stop())
	})
}

func TestANewLeaderAppliesItsLogBeforeItTakesAChange(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f := roles(t, cluster(t, w, 1, 2))
		known := uint64(l.Status().Commit)
		w.drop(func(m *raftpb.Message) bool { return m.GetCommit() > known }) // The follower doesn't hear of the commit.
		write(t, l, "set x 1")
		w.drop(func(m *raftpb.Message) bool { return m.GetCommit() > known || m.GetType() == raftpb.MsgApp })
		require.NoError(t, l.HandOver(t.Context()))
		time.AfterFunc(20*ms, w.heal)
		require.NoError(t, f.AddLearner(t.Context(), 3))
	})
}

func TestAHandOverEndsIfTheNodeFailsInTheSameTurn(t *testing.T) {
	simulate(t, func(t *testing.T, _ *faulty) {
		n := start(t, Config{ID: 1, Peers: ids{1}, Machine: sinks(func() { panic("broken") }, nothing)})
		go n.View(t.Context(), func(fsm.StateMachine) { time.Sleep(5 * ms) }) // Both calls queue up meanwhile.
		synctest.Wait()
		go n.Write(t.Context(), "set x 1")
		synctest.Wait()
		require.ErrorIs(t, n.HandOver(within(t, time.Second)), ErrStopped)
	})
}
