package live

import (
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"glassraft/core"
)

const reusedAdvice = "add a node with a new ID"

// sockets is like a real network: it encodes messages, and delivers them to whichever process has attached last.
type sockets struct{ *faulty }

func (s sockets) Attach(id core.NodeID, receive func(*raftpb.Message) bool) error {
	s.receivers.Store(uint64(id), receive)
	return nil
}

func (s sockets) Send(m *raftpb.Message, done func(bool)) {
	decoded := &raftpb.Message{}
	data, err := proto.Marshal(m)
	if err != nil || proto.Unmarshal(data, decoded) != nil {
		panic("invariant: raft's messages are valid")
	}
	s.faulty.Send(decoded, done)
}

// startAgain ends a node's process, and starts another with the same configuration.
func startAgain(t *testing.T, n *Node) *Node {
	_ = n.Stop() // It may have failed already.
	return start(t, n.config)
}

// startWithoutWaiting starts a node that doesn't wait for the other initial members, like one of release 1.8. A test can
// then start a member late, which shows that confirmation is safe by itself.
func startWithoutWaiting(t *testing.T, c Config) *Node {
	n := start(t, c)
	defer freeze(n)()
	n.roster.awaited = nil
	return n
}

// freeze suspends a node, so that it doesn't notice when it is deposed.
func freeze(n *Node) (thaw func()) {
	n.mu.lock()
	return n.mu.unlock
}

func without(nodes []*Node, left ...*Node) []*Node {
	return slices.DeleteFunc(slices.Clone(nodes), func(n *Node) bool { return slices.Contains(left, n) })
}

func isWithin(m *raftpb.Message, nodes ...*Node) bool {
	has := func(id uint64) bool {
		return slices.ContainsFunc(nodes, func(n *Node) bool { return uint64(n.config.ID) == id })
	}
	return has(m.GetFrom()) && has(m.GetTo())
}

// connectOnly lets these nodes reach each other, and cuts all other links.
func (f *faulty) connectOnly(nodes ...*Node) {
	f.drop(func(m *raftpb.Message) bool { return !isWithin(m, nodes...) })
}

func TestANodeThatLostItsLogElectsNobody(t *testing.T) {
	for name, joinsLater := range map[string]bool{"an initial member": false, "a member that joined": true} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				var l, behind, victim *Node
				if joinsLater {
					l, behind = roles(t, cluster(t, sockets{w}, 1, 2))
					victim = start(t, Config{ID: 3, Transport: sockets{w}})
					require.NoError(t, l.AddVoter(t.Context(), 3))
				} else {
					nodes := cluster(t, sockets{w}, 1, 2, 3)
					l, behind = roles(t, nodes)
					victim = without(nodes, l, behind)[0]
				}
				time.Sleep(time.Second)
				require.NoError(t, behind.Stop())
				write(t, l, "set x 5")
				require.NoError(t, l.Stop())
				victim = startAgain(t, victim)
				require.NoError(t, behind.Restart())
				time.Sleep(5 * time.Second)
				require.NoError(t, l.Restart())
				require.Equal(t, "5", read(t, behind, "x"))
				require.ErrorContains(t, victim.Stop(), reusedAdvice)
				require.ErrorContains(t, victim.Restart(), reusedAdvice)
			})
		})
	}
}

func TestANodeThatLostItsLogStopsWhenItsLeaderReachesIt(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, f := roles(t, cluster(t, sockets{w}, 1, 2, 3))
		write(t, l, "set x 5")
		for range 3 {
			f = startAgain(t, f)
			_, err := f.WaitForLeader(within(t, time.Second))
			require.ErrorIs(t, err, ErrStopped)
			require.ErrorContains(t, f.Status().Failure, reusedAdvice)
			write(t, l, "set x 6")
		}
	})
}

// The old leader has never had an answer from the victim, so its Progress gives nothing away.
func TestAStaleLeaderCommitsNothingWithANodeThatLostItsLog(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		nodes := cluster(t, sockets{w}, 1, 2, 3)
		first, stale := roles(t, nodes)
		victim := without(nodes, first, stale)[0]
		w.connectOnly(first, stale)
		time.Sleep(time.Second)
		require.NoError(t, first.HandOver(t.Context()))
		write(t, stale, "set x old")
		time.Sleep(100 * time.Millisecond)
		thaw := freeze(stale)
		w.connectOnly(first, victim)
		roles(t, []*Node{first})
		write(t, first, "set x new")

		w.connectOnly(stale, victim)
		time.Sleep(10 * time.Millisecond) // Messages in flight would tell the new process of the later term.
		startAgain(t, victim)
		thaw()
		_, err := stale.Write(within(t, 5*time.Second), "set y 1")
		require.Error(t, err)
		w.heal()
		require.Equal(t, "new", read(t, stale, "x"))
	})
}

// Of five members, the victim starts late. It reaches only the leader, and then the leader changes.
func TestALateMemberCountsOnlyOnceAMajorityKnowsIt(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		c := Config{Peers: ids{1, 2, 3, 4, 5}, Transport: sockets{w}}
		var nodes []*Node
		for c.ID = 1; c.ID < 5; c.ID++ {
			nodes = append(nodes, startWithoutWaiting(t, c))
		}
		l, _ := roles(t, nodes)
		write(t, l, "set x 1")
		w.drop(func(m *raftpb.Message) bool { return m.GetFrom() != 5 && m.GetTo() != 5 })
		late := start(t, c)
		time.Sleep(120 * time.Millisecond)
		require.True(t, l.IsLeader())
		require.False(t, l.Status().Peers[5].Active)
		require.Zero(t, late.Status().Leader)
		w.heal()
		require.Equal(t, "1", read(t, late, "x"))
	})
}

// The first leader is cut off before anybody hears of it, and the others elect a first leader of their own.
func TestAFirstLeaderThatNobodyHeardCommitsNothingWithANodeThatLostItsLog(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		c := Config{Peers: ids{1, 2, 3}, Transport: sockets{w}}
		w.drop(func(m *raftpb.Message) bool {
			isFromLeader := m.GetType() == raftpb.MsgApp || m.GetType() == raftpb.MsgHeartbeat
			return isFromLeader || m.GetFrom() == 2 && m.GetType() == raftpb.MsgPreVote
		})
		c.ID = 1
		stale := startWithoutWaiting(t, c)
		c.ID = 2
		second := startWithoutWaiting(t, c)
		_, err := stale.WaitForLeader(within(t, 10*time.Second))
		require.NoError(t, err)
		thaw := freeze(stale)
		time.Sleep(10 * time.Millisecond)
		w.isolate(1)
		c.ID = 3
		victim := startWithoutWaiting(t, c)
		l, _ := roles(t, []*Node{second, victim})
		write(t, l, "set x 1")

		w.connectOnly(stale, victim)
		time.Sleep(10 * time.Millisecond) // Messages in flight would tell the new process of the later term.
		startAgain(t, victim)
		thaw()
		_, err = stale.Write(within(t, 5*time.Second), "set y 1")
		require.Error(t, err)
		w.heal()
		require.Equal(t, "1", read(t, stale, "x"))
	})
}

func TestANodeThatLostItsVoteDoesNotVoteAgain(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		nodes := cluster(t, sockets{w}, 1, 2, 3)
		l, victim := roles(t, nodes)
		loser := without(nodes, l, victim)[0]
		var request atomic.Pointer[raftpb.Message]
		w.drop(func(m *raftpb.Message) bool { // Both campaign in one term, and the victim hears only one of them.
			isLosers := m.GetType() == raftpb.MsgVote && m.GetFrom() == uint64(loser.config.ID)
			if isLosers && isWithin(m, loser, victim) {
				request.Store(m)
			}
			return true
		})
		time.Sleep(time.Second)
		campaign := func(n *Node) {
			require.NoError(t, n.Stop()) // Only a follower obeys MsgTimeoutNow.
			require.NoError(t, n.Restart())
			defer freeze(n)()
			m := &raftpb.Message{Type: raftpb.MsgTimeoutNow.Enum(), From: new(uint64(victim.config.ID))}
			require.NoError(t, n.core.Step(&core.Message{Raft: m}))
		}
		campaign(loser)
		time.Sleep(20 * time.Millisecond)
		thaw := freeze(loser)
		w.connectOnly(l, victim)
		campaign(l)
		time.Sleep(50 * time.Millisecond)
		write(t, l, "set x 1")
		require.EqualValues(t, l.Status().Term, request.Load().GetTerm())

		w.connectOnly(loser, victim)
		time.Sleep(10 * time.Millisecond)
		victim = startAgain(t, victim)
		victim.receive(request.Load())
		thaw()
		time.Sleep(50 * time.Millisecond)
		require.False(t, loser.IsLeader())
		w.heal()
		require.Equal(t, "1", read(t, loser, "x"))
	})
}

func TestALateMemberVotesOnceItKnowsALeader(t *testing.T) {
	for _, stopsLeader := range []bool{false, true} {
		t.Run(fmt.Sprint("the leader stops: ", stopsLeader), func(t *testing.T) {
			simulate(t, func(t *testing.T, w *faulty) {
				c := Config{Peers: ids{1, 2, 3}, Transport: &w.Network}
				var nodes []*Node
				for c.ID = 1; c.ID < 3; c.ID++ {
					nodes = append(nodes, start(t, c))
				}
				l, f := roles(t, nodes)
				write(t, l, "set x 1")
				if !stopsLeader {
					require.NoError(t, f.Stop())
				}
				c.Transport = sockets{w}
				late := start(t, c)
				_, err := late.WaitForLeader(within(t, time.Second))
				require.NoError(t, err)
				if stopsLeader {
					require.NoError(t, l.Stop())
				}
				require.Equal(t, "1", read(t, late, "x"))
			})
		})
	}
}

func TestOnANetworkALateMemberVotesAtOnce(t *testing.T) {
	simulate(t, func(t *testing.T, _ *faulty) {
		c := Config{Peers: ids{1, 2, 3}, Transport: &Network{}}
		var nodes []*Node
		for c.ID = 1; c.ID < 3; c.ID++ {
			nodes = append(nodes, start(t, c))
		}
		l, _ := roles(t, nodes)
		write(t, l, "set x 1")
		require.NoError(t, l.Stop())
		require.Equal(t, "1", read(t, start(t, c), "x"))
	})
}

func TestASecondProcessWithTheSameIDDoesNotStopTheFirst(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		var log journal
		l, f := roles(t, founders(t, Config{Peers: ids{1, 2}, Transport: sockets{w}, Logger: log.logger()}))
		start(t, f.config)
		require.NoError(t, sockets{w}.Attach(f.config.ID, f.receive))
		time.Sleep(time.Second)
		write(t, l, "set x 1")
		require.Equal(t, 1, log.count(`WARN msg="dropped a message from a node that started again`))
	})
}

func TestTheOnlyInitialMemberStopsWhenItsOldClusterReachesIt(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		first := cluster(t, sockets{w}, 1)[0]
		second := start(t, Config{ID: 2, Transport: sockets{w}})
		start(t, Config{ID: 3, Transport: sockets{w}})
		require.NoError(t, first.AddVoter(t.Context(), 2))
		require.NoError(t, first.AddVoter(t.Context(), 3))
		write(t, first, "set x 1")
		first = startAgain(t, first)
		_, err := first.Write(within(t, time.Second), "set y 2")
		require.ErrorContains(t, err, reusedAdvice)
		require.Equal(t, "1", read(t, second, "x"))
		require.ErrorContains(t, first.Stop(), reusedAdvice)
	})
}

// A supervisor starts each process again as soon as it fails. No leader is left that would contact them.
func TestTwoNodesThatLostTheirLogsFormNoClusterBesideTheThird(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		leader, follower := roles(t, cluster(t, sockets{w}, 1, 2, 3))
		write(t, leader, "set x 1")
		time.Sleep(time.Second)
		empty := []*Node{startAgain(t, follower), startAgain(t, leader)}
		for range 1000 {
			for i, n := range empty {
				if n.Status().Failure != nil {
					empty[i] = startAgain(t, n)
				}
				_, err := empty[i].Write(within(t, 10*ms), "set y 2")
				require.Error(t, err)
			}
			time.Sleep(10 * ms)
		}
	})
}

// The number 0 stands for several incarnations, so it must not match a roster that lacks the node.
func TestALeaderConfirmsNoIncarnationThatOnlyItKnows(t *testing.T) {
	simulate(t, func(t *testing.T, w *faulty) {
		l, _ := roles(t, cluster(t, sockets{w}, 1, 2, 3))
		time.Sleep(time.Second)
		w.drop(func(*raftpb.Message) bool { return true })
		thaw := freeze(l)
		l.roster.merge(9, incarnation{number: 1})
		l.roster.merge(9, incarnation{number: 2})
		thaw()
		time.Sleep(50 * time.Millisecond)
		require.True(t, l.IsLeader())
		defer freeze(l)()
		require.Equal(t, incarnation{}, l.roster.known[9])
	})
}
