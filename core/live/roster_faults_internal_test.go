package live

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
	"glassraft/tools/suite"
)

// The seed chooses the faults and the requests. The nodes' timeouts and the order of goroutines still vary.
func TestNoWriteIsLostWhenProcessesStartAgainEmpty(t *testing.T) {
	for seed := range suite.Sizes[uint64](4, 40, 400) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				w.seed = seed
				s := &supervisor{t: t, network: w, random: rand.New(rand.NewPCG(seed, 0))}
				running, stop := context.WithCancel(t.Context())
				var clients sync.WaitGroup
				defer clients.Wait()
				defer stop()
				s.startCluster([]ids{{1, 2, 3}, {1, 2, 3, 4, 5}}[seed%2])
				for client := range 3 {
					clients.Go(func() { s.runClient(running, client) })
				}
				for round := range 4 {
					s.replace(s.loseAProcess(), core.NodeID(10+round))
				}
				require.Greater(t, s.checkWrites(s.members()), 20)
			})
		})
	}
}

// supervisor runs a cluster whose processes exit and are started again, one at a time.
type supervisor struct {
	t       *testing.T
	network *faulty
	random  *rand.Rand

	mu           sync.Mutex
	nodes        []*Node
	acknowledged []string // the keys that were written
}

func (s *supervisor) members() []*Node {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.nodes
}

func (s *supervisor) swap(old, n *Node) *Node {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.nodes = append(without(s.nodes, old), n)
	return n
}

func (s *supervisor) pick(nodes []*Node) *Node { return nodes[s.random.IntN(len(nodes))] }

// startCluster starts the members one by one, among faults, and waits until each has heard from a leader.
func (s *supervisor) startCluster(peers ids) {
	s.network.rough.Store(true)
	for _, id := range peers {
		s.swap(nil, start(s.t, Config{ID: id, Peers: peers, Transport: sockets{s.network}, SnapshotBytes: 4000}))
		if s.random.IntN(2) == 0 {
			s.disturb()
		}
	}
	s.network.heal()
	for _, n := range s.members() {
		_, err := n.WaitForLeader(within(s.t, 20*time.Second))
		require.NoError(s.t, err)
	}
}

func (s *supervisor) runClient(running context.Context, client int) {
	r := rand.New(rand.NewPCG(s.network.seed, uint64(client+1)))
	for i := 0; running.Err() == nil; i++ {
		time.Sleep(millisecondsUpTo(r, 40))
		nodes, key := s.members(), fmt.Sprintf("k%d.%d", client, i)
		if _, err := nodes[r.IntN(len(nodes))].Write(within(s.t, 200*ms), "set "+key+" 1"); err == nil {
			s.mu.Lock()
			s.acknowledged = append(s.acknowledged, key)
			s.mu.Unlock()
		}
	}
}

// disturb injects a fault that loses no data.
func (s *supervisor) disturb() {
	switch n := s.pick(s.members()); s.random.IntN(5) {
	case 0:
		s.network.isolate(n.config.ID)
	case 1:
		cuts := s.random.Uint64()
		s.network.drop(func(m *raftpb.Message) bool { return core.Draw(cuts, m.GetFrom(), m.GetTo(), 0)%3 == 0 })
	case 2:
		if n.Stop() == nil {
			time.Sleep(millisecondsUpTo(s.random, 300))
			require.NoError(s.t, n.Restart())
		}
	case 3:
		_ = n.HandOver(within(s.t, 200*ms))
	default:
		s.network.heal()
	}
	time.Sleep(millisecondsUpTo(s.random, 500))
}

// loseAProcess lets a bare majority make progress, starts one of its processes again, and connects that process to the
// members that were left behind. It then checks that the other members still answer, and returns the new process.
func (s *supervisor) loseAProcess() (victim *Node) {
	for range s.random.IntN(4) {
		s.disturb()
	}
	nodes := slices.Clone(s.members())
	s.random.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] })
	behind, ahead := nodes[:len(nodes)/2], nodes[len(nodes)/2:]
	thaw := func() {}
	if s.random.IntN(2) == 0 {
		thaw = freeze(behind[0])
	}
	s.network.connectOnly(ahead...)
	time.Sleep(millisecondsUpTo(s.random, 1500))
	victim = s.swap(ahead[0], startAgain(s.t, ahead[0]))
	s.network.connectOnly(append(slices.Clone(behind), victim)...)
	thaw()
	time.Sleep(millisecondsUpTo(s.random, 1500))
	for range s.random.IntN(4) {
		victim = s.swap(victim, startAgain(s.t, victim))
		s.disturb()
	}
	s.network.heal()
	s.checkWrites(without(s.members(), victim))
	return victim
}

// checkWrites checks that these nodes accept a write, and that each has all acknowledged writes. It returns their number.
func (s *supervisor) checkWrites(nodes []*Node) int {
	s.atLeader(nodes, func(n *Node, ctx context.Context) error {
		_, err := n.Write(ctx, "set x 1")
		return err
	})
	s.mu.Lock()
	keys := slices.Clone(s.acknowledged)
	s.mu.Unlock()
	for _, n := range nodes {
		var lost []string
		require.NoError(s.t, n.View(within(s.t, 20*time.Second), func(m fsm.StateMachine) {
			for _, key := range keys {
				if _, found := m.(getter).Get(key); !found {
					lost = append(lost, key)
				}
			}
		}))
		require.Empty(s.t, lost, "acknowledged writes that %v doesn't have", n.config.ID)
	}
	return len(keys)
}

// replace follows the advice of the error with which the old node stops.
func (s *supervisor) replace(old *Node, id core.NodeID) {
	others := without(s.members(), old)
	s.atLeader(others, func(n *Node, ctx context.Context) error { return n.Remove(ctx, old.config.ID) })
	_ = old.Stop()
	s.swap(old, start(s.t, Config{ID: id, Transport: sockets{s.network}, SnapshotBytes: 4000}))
	s.atLeader(s.members(), func(n *Node, ctx context.Context) error { return n.AddVoter(ctx, id) })
	s.checkWrites(s.members())
}

// atLeader tries a call on each node in turn, until it succeeds.
func (s *supervisor) atLeader(nodes []*Node, call func(*Node, context.Context) error) {
	var err error
	for i := range 200 {
		if err = call(nodes[i%len(nodes)], within(s.t, time.Second)); err == nil {
			return
		}
		time.Sleep(100 * ms)
	}
	require.NoError(s.t, err, "the majority doesn't answer")
}
