package paper_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// Raft paper §8; dissertation §6.4. A read needs no entry in the log. Before it
// answers, the leader waits until a majority has answered its heartbeats, so it
// knows that it still leads.
func TestReadNeedsAMajorityAndNoEntry(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 5, o)
		w.Propose(1, "set x 5")
		w.Settle()
		h := w.Read(1, "x")
		w.Finish(1)
		for _, id := range []core.NodeID{2, 3} {
			require.Equal(t, "pending", w.Result(h))
			w.deliver(mail{kind: raftpb.MsgHeartbeat, to: id})
			w.Finish(id)
			w.deliver(mail{kind: raftpb.MsgHeartbeatResp, from: id})
			w.Finish(1)
		}
		require.Equal(t, "answered 5", w.Result(h))
		require.Equal(t, "1 1", w.terms(1))
	})
}

// Raft dissertation §6.4. Answered heartbeats confirm all reads that arrived
// before the heartbeats were sent, so one round is enough for many reads.
func TestOneRoundOfHeartbeatsConfirmsSeveralReads(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 3, o)
		w.isolate(2, 3)
		first, second := w.Read(1, "x"), w.Read(1, "y")
		w.Settle()
		w.Do(core.Heal{})
		w.Do(core.Tick{Node: 1, Count: o.HeartbeatTick})
		w.Finish(1)
		w.deliver(mail{kind: raftpb.MsgHeartbeat, to: 2})
		w.Finish(2)
		require.Len(t, w.find(mail{kind: raftpb.MsgHeartbeatResp}), 1)
		require.Equal(t, "pending", w.Result(first))
		require.Equal(t, "pending", w.Result(second))
		w.deliver(mail{kind: raftpb.MsgHeartbeatResp})
		w.Finish(1)
		require.Equal(t, "answered not found", w.Result(first))
		require.Equal(t, "answered not found", w.Result(second))
	})
}

// Raft paper §8; dissertation §6.4. A new leader does not know yet how far the
// log is committed. So it answers no reads until the first entry of its own term
// is committed.
func TestNewLeaderAnswersReadsAfterItsFirstEntryIsCommitted(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 3, o)
		w.Propose(1, "set x 5")
		w.Finish(1)
		w.deliver(mail{kind: raftpb.MsgApp})
		w.Finish(2, 3)
		w.deliver(mail{kind: raftpb.MsgAppResp})
		w.Finish(1)
		w.drop(mail{})
		w.Do(core.Crash{Node: 1})

		require.True(t, w.campaign(2))
		require.Equal(t, "-", w.Value(2, "x"), "S2 has not applied what S1 answered")
		h := w.Read(2, "x")
		w.Finish(2)
		require.Empty(t, w.find(mail{kind: raftpb.MsgHeartbeat}))
		require.Equal(t, "pending", w.Result(h))
		w.Settle()
		require.Equal(t, "answered 5", w.Result(h))
	})
}

// Raft paper §8; dissertation §6.4. A leader that was deposed without noticing
// finds no majority, so it never answers with its stale value.
func TestDeposedLeaderAnswersNoRead(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 3, o)
		w.Propose(1, "set x old")
		w.Settle()
		w.isolate(1)
		w.lead(2)
		w.Propose(2, "set x new")
		w.Settle()
		h := w.Read(1, "x")
		w.Settle()
		require.True(t, w.Node(1).IsLeader())
		require.Equal(t, "old", w.Value(1, "x"))
		require.Equal(t, "pending", w.Result(h))
		w.Do(core.Heal{})
		w.beat(2)
		require.Equal(t, "pending", w.Result(h), "the library drops such a read and tells nobody")
	})
}

// Raft dissertation §6.4. A follower can also answer a read: it asks the leader
// for the index, and waits until it has applied that index.
func TestFollowerAnswersOnceItHasAppliedTheLeadersIndex(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 3, o)
		w.Propose(1, "set x 5")
		w.settleAmong(1, 2)
		require.Equal(t, "1", w.terms(3))
		h := w.Read(3, "x")
		w.Finish(3)
		w.deliver(mail{kind: raftpb.MsgReadIndex, to: 1})
		w.Finish(1)
		w.deliver(mail{kind: raftpb.MsgHeartbeat, to: 2})
		w.drop(mail{to: 3})
		w.Finish(2)
		w.deliver(mail{from: 2})
		w.Finish(1)
		m := w.first(mail{kind: raftpb.MsgReadIndexResp, to: 3})
		require.EqualValues(t, 2, m.Raft.GetIndex())
		w.Do(core.Deliver{Msg: m.ID})
		w.Finish(3)
		require.Equal(t, "pending", w.Result(h))
		w.beat(1)
		require.Equal(t, "answered 5", w.Result(h))
	})
}

// Raft dissertation §6.4. It is not enough that the entries are committed: the
// leader reads the value only once its state machine has applied the read's
// index.
func TestReadWaitsUntilTheMachineHasApplied(t *testing.T) {
	t.Parallel()
	o := core.Defaults().Options
	o.AsyncStorageWrites = true // applying is an event of its own
	w := ledWorld(t, 3, o)
	w.Propose(1, "set x 5")
	w.Finish(1)
	w.deliver(mail{kind: raftpb.MsgApp})
	w.Finish(2, 3)
	w.deliver(mail{kind: raftpb.MsgAppResp})
	w.Do(core.Ready{Node: 1})
	_, applies := w.Node(1).Pending()
	require.Len(t, applies, 1)
	w.drop(mail{})
	h := w.Read(1, "x")
	w.Do(core.Ready{Node: 1})
	w.deliver(mail{kind: raftpb.MsgHeartbeat, to: 2})
	w.Finish(2)
	w.deliver(mail{from: 2})
	w.Do(core.Ready{Node: 1})
	require.Equal(t, "pending", w.Result(h))
	w.Do(core.ApplyThread{Node: 1})
	require.Equal(t, "answered 5", w.Result(h))
}

// leases returns options with which a leader answers reads without asking the
// others.
func leases(o core.Options) core.Options {
	o.CheckQuorum, o.LeaseReads = true, true
	return o
}

// Raft dissertation §6.4.1. With a lease, the leader answers at once, without
// sending a message.
func TestLeaseReadAsksNobody(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		w := ledWorld(t, 3, leases(o))
		w.Propose(1, "set x 5")
		w.Settle()
		mark := len(w.Effects)
		h := w.Read(1, "x")
		w.Finish(1)
		require.Equal(t, "answered 5", w.Result(h))
		require.Empty(t, coretest.Of[core.MessageSent](w.Effects[mark:]))
	})
}

// Raft dissertation §6.2, §6.4.1. A leader that has not heard from a majority for
// an election timeout steps down, so that clients don't keep waiting for it. That
// also ends its lease.
//
// etcd/raft departs: it does so only with CheckQuorum, which leases require. It
// checks only once per election timeout, so a leader may take almost two of them
// to step down.
func TestLeaderThatHearsOfNoMajorityStepsDown(t *testing.T) {
	inBothModes(t, func(t *testing.T, o core.Options) {
		for _, checkQuorum := range []bool{true, false} {
			o.CheckQuorum, o.LeaseReads = checkQuorum, checkQuorum
			w := ledWorld(t, 3, o)
			w.isolate(1)
			w.Do(core.Tick{Node: 1, Count: 2*o.ElectionTick - 1})
			w.Settle()
			require.True(t, w.Node(1).IsLeader())
			w.Do(core.Tick{Node: 1, Count: 1})
			require.Equal(t, !checkQuorum, w.Node(1).IsLeader())
			if checkQuorum {
				require.Equal(t, "refused: raft knows no leader and silently dropped the read", w.Result(w.Read(1, "x")))
			}
		}
	})
}

// Raft dissertation §6.4.1. A lease is only as reliable as the clocks. If the
// leader's clock is slow, or if the leader freezes for a while, the others may
// elect a new leader before the old one thinks that its lease is over. Then the
// old leader answers with an old value. A read that asks a majority is never
// wrong in this way.
//
// etcd/raft departs: its leases can fail even without such a fault. In the
// dissertation, a lease begins when the leader sends the heartbeats that a
// majority answers. The library only checks once per election timeout whether it
// has heard from a majority since the last check, so a lease can last for almost
// two. If a link fails just after an answer, the leader can read an old value
// even with accurate clocks.
func TestLeaseReadIsStaleWhenTimeCannotBeTrusted(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		cut  func(*world) // S1 loses contact with the others
		back func(*world) // before a client asks S1
	}{
		{
			"the leader's clock is slow",
			func(w *world) { w.Do(core.SetClock{Node: 1, Speed: 100}); w.isolate(1) },
			func(*world) {},
		},
		{
			"the leader stands still",
			func(w *world) { w.Do(core.Pause{Node: 1}) },
			func(w *world) { w.Do(core.Resume{Node: 1}) },
		},
		{
			"all clocks are right",
			func(w *world) { w.isolate(1) },
			func(*world) {},
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, o core.Options) {
				for _, lease := range []bool{true, false} {
					w := leaseWorld(t, o, lease)
					row.cut(w)
					w.RunUntil(func() bool { return w.Node(2).IsLeader() || w.Node(3).IsLeader() })
					leader := core.NodeID(2)
					if w.Node(3).IsLeader() {
						leader = 3
					}
					w.Settle()
					fresh := w.Propose(leader, "set x new")
					w.Settle()
					require.Equal(t, "answered ok", w.Result(fresh))

					row.back(w)
					require.True(t, w.Node(1).IsLeader())
					stale := w.Read(1, "x")
					w.Finish(1)
					if lease {
						require.Equal(t, "answered old", w.Result(stale))
					} else {
						w.Settle()
						require.Equal(t, "pending", w.Result(stale))
					}
				}
			})
		})
	}
}

// leaseWorld returns a cluster that S1 leads. S1 has just passed a quorum check,
// and has heard from the others again since then. S2 and S3 time out soon after
// the shortest election timeout.
func leaseWorld(t *testing.T, o core.Options, lease bool) *world {
	t.Helper()
	o.CheckQuorum, o.LeaseReads = true, lease
	o.ElectionTickTop = o.ElectionTick + 50
	w := ledWorld(t, 3, o)
	w.Propose(1, "set x old")
	w.Settle()
	for range o.ElectionTick / o.HeartbeatTick {
		w.RunUntil(func() bool { return len(w.find(mail{kind: raftpb.MsgHeartbeatResp})) == 2 })
		w.Settle()
	}
	w.requireValues("x", "old", "old", "old")
	return w
}
