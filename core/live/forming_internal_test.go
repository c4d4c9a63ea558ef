package live

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/tools/suite"
)

// mixed returns the configurations of a cluster in which a member wraps the Network if its bit is set.
func mixed(w *faulty, size int, wrapped uint) (configs []Config) {
	peers := ids{1, 2, 3, 4, 5}[:size]
	for i, id := range peers {
		c := Config{ID: id, Peers: peers, Transport: &w.Network}
		if wrapped>>i&1 == 1 {
			c.Transport = w
		}
		configs = append(configs, c)
	}
	return configs
}

func TestEveryMixOfBareAndWrappedTransportsElectsALeader(t *testing.T) {
	for size := 1; size <= 5; size++ {
		for wrapped := range uint(1) << size {
			for seed := range suite.Sizes[uint64](1, 4, 40) {
				t.Run(fmt.Sprintf("%0*b/%d", size, wrapped, seed), func(t *testing.T) {
					simulate(t, func(t *testing.T, w *faulty) {
						w.seed = seed<<8 | uint64(wrapped)
						random, configs := rand.New(rand.NewPCG(w.seed, 0)), mixed(w, size, wrapped)
						var nodes []*Node
						for _, i := range random.Perm(size) {
							nodes = append(nodes, start(t, configs[i]))
							time.Sleep(time.Duration(random.IntN(2)) * millisecondsUpTo(random, 600))
						}
						writeAtAny(t, 5*time.Second, nodes...)
						for _, n := range nodes {
							require.Equal(t, "2", read(t, n, "x"))
						}
						if l, _ := roles(t, nodes); size > 2 {
							require.NoError(t, l.Stop())
							writeAtAny(t, 5*time.Second, nodes...)
						}
					})
				})
			}
		}
	}
}

func TestAWrappedNodeJoinsAfterALateBareMemberHasReplacedTheFirstLeader(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		configs := mixed(w, 3, 0)
		nodes := []*Node{start(t, configs[0]), start(t, configs[1])}
		first, second := roles(t, nodes)
		require.NoError(t, first.Stop())
		l, _ := roles(t, []*Node{second, start(t, configs[2])})
		start(t, Config{ID: 4, Transport: w})
		require.NoError(t, l.AddVoter(within(t, time.Second), 4))
	})
}

func TestANewClusterWaitsForAllInitialMembersAndSaysSo(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		var log journal
		c := Config{Peers: ids{1, 2, 3, 4, 5}, Transport: w, Logger: log.logger()}
		var nodes []*Node
		for c.ID = 1; c.ID < 4; c.ID++ {
			nodes = append(nodes, start(t, c))
		}
		_, err := nodes[0].WaitForLeader(within(t, 5*time.Second))
		require.Error(t, err)
		require.Equal(t, 3, log.count(`waiting_for="[S4 S5]"`))
		require.Equal(t, 3, log.count("\n"))
		for ; c.ID < 6; c.ID++ {
			nodes = append(nodes, start(t, c))
		}
		writeAtAny(t, time.Second, nodes...)
	})
}

// Tests often choose the leader by giving the other nodes a long timeout.
func TestAClusterFormsIfOnlyOneMemberCampaigns(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		c := Config{Peers: ids{1, 2, 3, 4, 5}, Transport: w, ElectionTimeout: time.Hour}
		for c.ID = 5; c.ID > 1; c.ID-- {
			start(t, c)
		}
		c.ElectionTimeout = 0
		writeAtAny(t, time.Second, start(t, c))
	})
}

func TestAMemberThatStartsTwiceDoesNotKeepAClusterFromForming(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		c := Config{ID: 1, Peers: ids{1, 2, 3}, Transport: sockets{w}}
		twice := start(t, c)
		c.ID = 2
		second := start(t, c)
		time.Sleep(time.Second)
		twice = startAgain(t, twice)
		time.Sleep(time.Second)
		require.ErrorContains(t, twice.Stop(), reusedAdvice)
		c.ID = 3
		writeAtAny(t, 2*time.Second, second, start(t, c))
	})
}

func TestAMajorityThatStartsAgainFormsNoClusterWithoutTheSurvivor(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		nodes := cluster(t, sockets{w}, 1, 2, 3)
		writeAtAny(t, time.Second, nodes...)
		w.isolate(3)
		require.NoError(t, nodes[0].Stop())
		require.NoError(t, nodes[1].Stop())
		time.Sleep(10 * ms) // Messages in flight would tell the new processes of the old ones.
		first := startAgain(t, nodes[0])
		startAgain(t, nodes[1])
		_, _, err := first.Read(within(t, 5*time.Second), "x")
		require.Error(t, err)
	})
}

// The faults begin before the cluster forms, so the survivor may know little or nothing of it. The seed chooses them,
// but the nodes' timeouts and the order of goroutines still vary.
func TestNoWriteIsMissingWhileOneInitialMemberSurvives(t *testing.T) {
	for seed := range suite.Sizes[uint64](24, 240, 2400) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				w.seed = seed
				w.rough.Store(seed%2 == 0)
				random := rand.New(rand.NewPCG(seed, 0))
				cutSome := func() {
					cuts := random.Uint64()
					w.drop(func(m *raftpb.Message) bool { return core.Draw(cuts, m.GetFrom(), m.GetTo(), 0)%4 == 0 })
				}
				faults := []func(){w.heal, cutSome, func() { w.isolate(1) }, func() { // S1 is the survivor.
					w.drop(func(m *raftpb.Message) bool { return m.GetTo() == 1 })
				}}
				nodes := cluster(t, sockets{w}, ids{1, 2, 3, 4, 5}[:3+seed%3]...)
				var acknowledged []string
				for round := range 8 {
					faults[random.IntN(len(faults))]()
					time.Sleep(millisecondsUpTo(random, 1500))
					for i, n := range nodes {
						for _, key := range acknowledged {
							_, found, err := n.Read(within(t, 100*ms), key)
							require.True(t, found || err != nil, "%v reports %s as missing", n.config.ID, key)
						}
						key := fmt.Sprintf("k%d.%d", round, i)
						if _, err := n.Write(within(t, 100*ms), "set "+key+" 1"); err == nil {
							acknowledged = append(acknowledged, key)
						}
					}
					restartsSome := len(acknowledged) > 0 || random.IntN(8) == 0
					faults[random.IntN(len(faults))]()
					for i := 1; i < len(nodes) && restartsSome; i++ {
						if random.IntN(4) > 0 {
							nodes[i] = startAgain(t, nodes[i])
						}
					}
				}
			})
		})
	}
}
