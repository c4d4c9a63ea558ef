package live

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
	"glassraft/tools/suite"
)

// The input of an operation is the token that it appends; "" for a read.
var appendModel = porcupine.Model{
	Init: func() any { return "" },
	Step: func(state, input, output any) (bool, any) {
		if input == "" {
			return state == output, state
		}
		next := state.(string) + input.(string)
		return strings.HasPrefix(output.(string), next), next // a write's output is the final value, which prunes the search
	},
}

// The seed chooses the faults, the requests and the machines' speeds. The nodes' timeouts and the order of goroutines still vary.
func TestHistoriesAreLinearizableUnderFaults(t *testing.T) {
	for seed := range suite.Size[uint64](3, 40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				w.seed = seed
				s := &storm{t: t, network: w, running: within(t, 15*time.Second)}
				for i, peers := range []ids{{1, 2, 3}, {1, 2, 3}, {1, 2, 3}, nil} {
					machine := slowKVs(time.Duration(w.draw(4))*ms, time.Duration(w.draw(3))*w.upTo(10*ms)) // 30 writes may take 100 ms.
					c := Config{ID: core.NodeID(i + 1), Peers: peers, Transport: w, Machine: machine, SnapshotBytes: []int{2000, 1 << 20}[seed%2]}
					s.nodes = append(s.nodes, start(t, c))
				}
				s.check()
			})
		})
	}
}

// storm is a cluster with clients and faults.
type storm struct {
	t       *testing.T
	network *faulty
	nodes   []*Node
	running context.Context
	clock   atomic.Int64
	written atomic.Int64 // the bytes of the writes that were confirmed or are in doubt
}

func (s *storm) check() {
	histories := make([][]porcupine.Operation, 6)
	var clients sync.WaitGroup
	for i := range histories {
		clients.Go(func() { histories[i] = s.runClient(i) })
	}
	s.injectFaults()
	clients.Wait()
	time.Sleep(3 * time.Second)

	leader, _ := roles(s.t, s.nodes)
	write(s.t, leader, "set y 1")
	final := read(s.t, leader, "x")
	for _, id := range leader.Members().Voters {
		require.Equal(s.t, final, read(s.t, s.nodes[id-1], "x"))
	}
	history := []porcupine.Operation{{Input: "", Output: final, Call: s.clock.Add(1), Return: s.clock.Add(1)}}
	for _, op := range slices.Concat(histories...) {
		if op.Input != "" {
			op.Output = final
		}
		wasLostInDoubt := op.Return == math.MaxInt64 && !strings.Contains(final, op.Input.(string))
		if !wasLostInDoubt {
			history = append(history, op)
		}
	}
	require.Greater(s.t, len(history), 20)
	sentPerWritten := float64(s.network.entryBytes.Load()) / float64(s.written.Load())
	s.t.Logf("each byte was sent %.1f times", sentPerWritten)
	require.Less(s.t, sentPerWritten, 10.0, "three followers need 3, and the faults make raft repeat entries")
	require.True(s.t, porcupine.CheckOperations(appendModel, history))
	for _, n := range s.nodes {
		require.NoError(s.t, n.Stop())
	}
}

// runClient leaves out the writes that failed without ErrInDoubt. If one has an effect, nothing explains the final read.
func (s *storm) runClient(client int) (history []porcupine.Operation) {
	r := rand.New(rand.NewPCG(s.network.seed, uint64(client)))
	for sequence := 1; s.running.Err() == nil; sequence++ {
		op := porcupine.Operation{Input: fmt.Sprintf("<%d.%d>", client, sequence), Call: s.clock.Add(1)}
		request, attempts := fmt.Sprint("append x ", op.Input), 1
		switch r.IntN(4) {
		case 0:
			op.Input = ""
		case 1:
			request, attempts = fmt.Sprintf("@c%d/%d %s", client, sequence, request), 10
		}
		for range attempts { // A request with a session is repeated even after its answer.
			time.Sleep(millisecondsUpTo(r, 20))
			n, ctx := s.nodes[r.IntN(len(s.nodes))], within(s.t, millisecondsUpTo(r, 400))
			var err error
			switch {
			case op.Input != "":
				_, err = n.Write(ctx, request)
				if err == nil || errors.Is(err, ErrInDoubt) {
					s.written.Add(int64(len(request)))
				}
			case sequence%2 == 0:
				op.Output, _, err = n.Read(ctx, "x")
			default:
				err = n.View(ctx, func(m fsm.StateMachine) { op.Output, _ = m.(getter).Get("x") })
			}
			if err == nil {
				op.Return = s.clock.Add(1)
			} else if errors.Is(err, ErrInDoubt) && op.Return == 0 {
				op.Return = math.MaxInt64
			}
		}
		if op.Return != 0 {
			history = append(history, op)
		}
	}
	return history
}

func (s *storm) injectFaults() {
	w, r := s.network, rand.New(rand.NewPCG(s.network.seed, math.MaxUint64))
	time.Sleep(time.Second)
	w.rough.Store(true)
	handOver := func(n *Node, ctx context.Context, _ core.NodeID) error {
		if n.Status().Role != core.Leader {
			return nil
		}
		return n.HandOver(ctx)
	}
	var changes sync.WaitGroup
	for s.running.Err() == nil {
		victim := s.nodes[r.IntN(len(s.nodes))]
		change := []func(*Node, context.Context, core.NodeID) error{(*Node).AddVoter, (*Node).AddVoter, (*Node).AddLearner, (*Node).Remove, handOver}[r.IntN(5)]
		for _, n := range s.nodes {
			changes.Go(func() { _ = change(n, within(s.t, time.Second), victim.config.ID) })
		}
		time.Sleep(millisecondsUpTo(r, 15)) // The fault often comes in the middle of the change.
		switch n := s.nodes[r.IntN(len(s.nodes))]; r.IntN(5) {
		case 0:
			w.isolate(n.config.ID)
		case 1:
			cuts := r.Uint64()
			w.drop(func(m *raftpb.Message) bool { return cuts>>(2*(m.GetFrom()*5+m.GetTo()))&3 == 0 })
		case 2:
			require.NoError(s.t, n.Stop())
			time.Sleep(millisecondsUpTo(r, 300))
			require.NoError(s.t, n.Restart())
		default:
			w.heal()
		}
		time.Sleep(millisecondsUpTo(r, 800))
	}
	changes.Wait()
	w.heal()
	w.rough.Store(false)
}

func millisecondsUpTo(r *rand.Rand, most int) time.Duration {
	return time.Duration(1+r.IntN(most)) * time.Millisecond
}
