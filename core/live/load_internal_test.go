package live

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/fsm"
)

// sink is a machine that keeps nothing, and calls a hook in Apply and Restore.
type sink struct {
	applied            uint64
	onApply, onRestore func()
}

func sinks(onApply, onRestore func()) func() fsm.StateMachine {
	return func() fsm.StateMachine { return &sink{onApply: onApply, onRestore: onRestore} }
}

func nothing() {}

func (s *sink) Apply(index uint64, _ []byte) (fsm.Response, error) {
	s.onApply()
	s.applied = index
	return fsm.Response{Status: fsm.StatusOK}, nil
}

func (s *sink) Restore(snapshot []byte) error {
	s.onRestore()
	_, err := fmt.Sscan(string(snapshot), &s.applied)
	return err
}

func (s *sink) Snapshot() ([]byte, error) { return fmt.Append(nil, s.applied), nil }
func (s *sink) LastApplied() uint64       { return s.applied }

func catchUp(ctx context.Context, n *Node) error { return n.View(ctx, func(fsm.StateMachine) {}) }

func TestReadsDoNotMultiplyTheTrafficOfACatchUp(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f := roles(t, founders(t, Config{Peers: ids{1, 2, 3}, Transport: w}))
		require.NoError(t, f.Stop())
		const missed = 80
		for range missed {
			write(t, l, "set x 1")
		}
		var entries, heartbeats, reads atomic.Int64
		w.drop(func(m *raftpb.Message) bool {
			entries.Add(int64(len(m.GetEntries())))
			if m.GetType() == raftpb.MsgHeartbeat {
				heartbeats.Add(1)
			}
			return false
		})
		var readers sync.WaitGroup
		ctx := within(t, 150*time.Millisecond)
		for range 64 {
			time.Sleep(30 * time.Microsecond)
			readers.Go(func() {
				for catchUp(ctx, l) == nil {
					reads.Add(1)
				}
			})
		}
		require.NoError(t, f.Restart())
		readers.Wait()
		require.Equal(t, l.Status().Applied, f.Status().Applied)
		require.Less(t, entries.Load(), int64(10*missed))
		require.Less(t, heartbeats.Load(), reads.Load()/4)
	})
}

func TestManyShortAppliesDoNotCostTheLeadership(t *testing.T) {
	for name, row := range map[string]struct {
		atLeader, elsewhere time.Duration
		writes              int
	}{
		"slow followers":           {time.Millisecond, 2 * time.Millisecond, 20},
		"a burst at a slow leader": {2 * time.Millisecond, 0, 1},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				nodes := make([]*Node, 3)
				for i, id := range (ids{1, 2, 3}) {
					apply := func() {
						time.Sleep(map[bool]time.Duration{true: row.atLeader, false: row.elsewhere}[nodes[i].IsLeader()])
					}
					nodes[i] = start(t, Config{ID: id, Peers: ids{1, 2, 3}, Transport: w, Machine: sinks(apply, nothing)})
				}
				l, f := roles(t, nodes)
				changed := f.Status().LeaderChanged
				var writers sync.WaitGroup
				for range 256 {
					writers.Go(func() {
						for range row.writes {
							_, err := l.Write(t.Context(), "set x 1")
							assert.NoError(t, err)
						}
					})
				}
				writers.Wait()
				require.NoError(t, catchUp(within(t, 2*time.Second), f), "the followers slow the leader down")
				require.False(t, isClosed(changed))
			})
		})
	}
}

func TestTheLogIsKeptForAMemberThatRestoresASnapshot(t *testing.T) {
	for name, row := range map[string]struct{ megabytes, restores int }{
		"within the limit": {10, 1},
		"beyond the limit": {80, 2},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				var log journal
				var restores atomic.Int64
				restore := func() {
					restores.Add(1)
					time.Sleep(2 * time.Second)
				}
				l := start(t, Config{ID: 1, Peers: ids{1}, Transport: w, Machine: sinks(nothing, nothing), Logger: log.logger()})
				joiner := start(t, Config{ID: 2, Transport: w, Machine: sinks(nothing, restore)})
				require.NoError(t, l.AddLearner(t.Context(), 2))
				time.Sleep(time.Second)
				request := strings.Repeat("a", 50_000)
				for range 20 * row.megabytes {
					write(t, l, request)
				}
				require.NoError(t, catchUp(within(t, time.Minute), joiner))
				require.EqualValues(t, row.restores, restores.Load())
				require.Equal(t, row.restores-1, log.count("too far behind"))

				time.Sleep(time.Second)
				for range 30 {
					write(t, l, request)
				}
				purged, last := l.core.Disk().LogState()
				require.Less(t, int(last.Index-purged.Index), 50, "the extra log is gone")
			})
		})
	}
}

func TestCallersWhoGiveUpDoNotGrowTheLog(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, _ := roles(t, cluster(t, w, 1, 2, 3))
		w.drop(func(m *raftpb.Message) bool { return len(m.GetEntries()) > 0 })
		var inDoubt atomic.Int64
		var writers sync.WaitGroup
		for range 64 {
			writers.Go(func() {
				for range 10 {
					if _, err := l.Write(within(t, 250*time.Millisecond), "append x a"); errors.Is(err, ErrInDoubt) {
						inDoubt.Add(1)
					}
				}
			})
		}
		writers.Wait()
		require.EqualValues(t, 256, inDoubt.Load())
		w.heal()
		write(t, l, "set y 1")
		require.Len(t, read(t, l, "x"), 256)
	})
}

func TestABusyLeaderHandsOverAndLeavesNoWriteInDoubt(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		apply := func() { time.Sleep(2 * time.Millisecond) }
		l, _ := roles(t, founders(t, Config{Peers: ids{1, 2, 3}, Transport: w, Machine: sinks(apply, nothing)}))
		var writers sync.WaitGroup
		for range 256 {
			writers.Go(func() {
				var err error
				for err == nil {
					_, err = l.Write(t.Context(), "set x 1")
				}
				assert.ErrorAs(t, err, new(NotLeaderError))
			})
		}
		time.Sleep(time.Second)
		require.NoError(t, l.HandOver(t.Context()))
		writers.Wait()
	})
}

func TestManyShortViewsDoNotCostTheLeadership(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f := roles(t, cluster(t, w, 1, 2, 3))
		changed := f.Status().LeaderChanged
		var viewers sync.WaitGroup
		for range 200 {
			viewers.Go(func() {
				assert.NoError(t, l.View(t.Context(), func(fsm.StateMachine) { time.Sleep(5 * time.Millisecond) }))
			})
		}
		viewers.Wait()
		require.False(t, isClosed(changed))
	})
}
