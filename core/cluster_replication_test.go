package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// Raft paper §5.3.
func TestProposalIsAppliedOnEveryNode(t *testing.T) {
	t.Parallel()
	for nodes := range 5 {
		w := ledWorld(t, nodes+1)
		h := w.Propose(1, "set x 5")
		require.Equal(t, "pending", w.Result(h))
		w.Settle()
		require.Equal(t, "answered ok", w.Result(h))
		w.requireValue("x", "5", coretest.IDs(nodes+1)...)
		for _, n := range w.C.Nodes() {
			require.EqualValues(t, 2, n.Applied())
			require.EqualValues(t, 2, n.State().Commit)
		}
	}
}

func TestProposalToAFollowerIsForwarded(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	h := w.Propose(2, "set x 5")
	require.Empty(t, coretest.Of[core.RequestAppended](w.Effects))
	w.Do(core.Ready{Node: 2})
	m := w.messageOf(raftpb.MsgProp)
	require.Equal(t, []core.HandleID{h}, m.Handles)
	w.Settle()
	require.Equal(t, "answered ok", w.Result(h))
	require.Equal(t,
		[]core.RequestAppended{{Handle: h, Leader: 1, ID: core.LogID{Term: 1, Index: 2}}},
		coretest.Of[core.RequestAppended](w.Effects))
	w.requireValue("x", "5", 1, 2, 3)
}

func TestProposalIsRefusedWhereItCannotGo(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		w    func(t *testing.T) *world
		node core.NodeID
	}{
		{"no leader is known", func(t *testing.T) *world { return newWorld(t, 3) }, 2},
		{"the follower does not forward", func(t *testing.T) *world { return ledWorld(t, 3, with(noForwarding)) }, 2},
		{"a candidate", func(t *testing.T) *world {
			w := ledWorld(t, 3)
			w.Cut[2] = true
			w.Do(core.Campaign{Node: 2})
			w.Settle()
			return w
		}, 2},
		{"too much is uncommitted", func(t *testing.T) *world {
			w := ledWorld(t, 3, with(func(o *core.Options) { o.MaxUncommittedEntriesSize = 1 }))
			w.Propose(1, "set y 1")
			return w
		}, 1},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := row.w(t)
			h := w.Propose(row.node, "set x 5")
			require.Equal(t, "refused: raft dropped the proposal", w.Result(h))
			require.Contains(t, w.Effects, core.Effect(core.RequestDropped{Handle: h, Node: row.node}))
			delete(w.Cut, 2)
			w.Settle()
			w.requireValue("x", "-", 1, 2, 3)
		})
	}
}

// The leader may have changed when a forwarded proposal arrives. The library does not
// tell the follower, so the outcome is unknown.
func TestForwardedProposalThatTheReceiverDropsIsInDoubt(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	h := w.Propose(2, "set x 5")
	w.Do(core.Ready{Node: 2})
	m := w.messageOf(raftpb.MsgProp)
	w.Do(core.Crash{Node: 1})
	w.Do(core.Restart{Node: 1})
	effects := w.Do(core.Deliver{Msg: m.ID})
	require.Equal(t, []core.RequestDropped{{Handle: h, Node: 1}}, coretest.Of[core.RequestDropped](effects))
	require.Equal(t, "in doubt: a node that knew no leader dropped it on the way", w.Result(h))
}

func TestCommitNeedsAMajority(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 5)
	w.Cut[3], w.Cut[4], w.Cut[5] = true, true, true
	h := w.Propose(1, "set x 5")
	w.Settle()
	require.Equal(t, "pending", w.Result(h))
	require.EqualValues(t, 1, w.Node(1).State().Commit)
	w.requireValue("x", "-", 1, 2)
	delete(w.Cut, 3)
	w.RunFor(100 * core.Millisecond)
	require.Equal(t, "answered ok", w.Result(h))
	w.RunFor(100 * core.Millisecond)
	w.requireValue("x", "5", 1, 2, 3)
	w.requireValue("x", "-", 4, 5)
}

func TestASlowFollowerCatchesUp(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name    string
		options []option
	}{
		{"in one message", nil},
		{"entry by entry", []option{with(small)}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3, row.options...)
			w.Cut[3] = true
			for range 20 {
				w.Propose(1, "append x a")
				w.Settle()
			}
			require.EqualValues(t, 1, w.Node(3).Applied())
			delete(w.Cut, 3)
			w.RunUntil(func() bool { return w.Node(3).Applied() == 21 })
			w.requireValue("x", "aaaaaaaaaaaaaaaaaaaa", 1, 2, 3)
		})
	}
}

// Raft paper §5.3, Figure 7: the leader's log overwrites conflicting entries.
func TestConflictingSuffixIsOverwritten(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Cut[1] = true
	lost := []core.HandleID{w.Propose(1, "set x lost"), w.Propose(1, "set y lost")}
	w.Settle()
	require.Len(t, diskLog(t, w.Node(1)), 3)
	w.Elect(2)
	kept := w.Propose(2, "set x kept")
	w.Settle()
	require.Equal(t, "answered ok", w.Result(kept))
	require.Equal(t, "pending", w.Result(lost[0]))
	delete(w.Cut, 1)
	w.RunFor(200 * core.Millisecond)
	var overwritten int
	for _, fx := range coretest.Of[core.EntriesAppended](w.Effects) {
		if fx.Node == 1 {
			overwritten += fx.Overwritten
		} else {
			require.Zero(t, fx.Overwritten)
		}
	}
	require.Equal(t, 2, overwritten)
	for _, h := range lost {
		require.Equal(t, "refused: another entry was committed in its place", w.Result(h))
	}
	w.requireValue("x", "kept", 1, 2, 3)
	w.requireValue("y", "-", 1, 2, 3)
}

// Raft paper §5.4.2, Figure 8: a leader commits an entry of an earlier term only together
// with one of its own term.
func TestEntryOfAnEarlierTermIsCommittedWithOneOfTheCurrentTerm(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Lose = ofType(raftpb.MsgAppResp)
	h := w.Propose(1, "set x 5")
	w.Settle()
	w.Lose = nil
	w.Do(core.Crash{Node: 1})
	require.Equal(t, "in doubt: the node crashed", w.Result(h))
	w.Do(core.Campaign{Node: 2})
	w.StepUntil(w.Node(2).IsLeader, func() {
		w.Finish()
		w.deliverAll()
	})
	require.EqualValues(t, 1, w.Node(2).State().Commit)
	w.Settle()
	require.EqualValues(t, 3, w.Node(2).State().Commit)
	w.requireValue("x", "5", 2, 3)
}

func TestRequestOfACrashedNodeIsInDoubt(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	write, read := w.Propose(1, "set x 5"), w.Read(1, "x")
	w.Do(core.Ready{Node: 1})
	w.Do(core.Crash{Node: 1})
	require.Equal(t, "in doubt: the node crashed", w.Result(write))
	require.Equal(t, "refused: the node crashed", w.Result(read))
	w.Settle()
	w.Elect(2)
	w.requireValue("x", "5", 2, 3)
}

func TestRequestThatASnapshotCoversIsInDoubt(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	h := w.Propose(3, "set x 5")
	w.Do(core.Ready{Node: 3})
	w.Do(core.Deliver{Msg: w.messageOf(raftpb.MsgProp).ID})
	w.Cut[3] = true
	w.Settle()
	w.compactAll(1)
	delete(w.Cut, 3)
	w.RunFor(300 * core.Millisecond)
	w.requireValue("x", "5", 1, 2, 3)
	require.Equal(t, "in doubt: a snapshot covers its place in the log", w.Result(h))
}

// compactAll takes a snapshot of a node and discards its whole log.
func (w *world) compactAll(id core.NodeID) {
	w.Do(core.TakeSnapshot{Node: id})
	w.Do(core.Compact{Node: id, Index: w.Node(id).Applied()})
}

func TestResponsesComeFromTheMachine(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	for _, row := range [][2]string{
		{"get x", "answered not found"},
		{"set x 5", "answered ok"},
		{"get x", "answered 5"},
		{"cas x 4 6", "answered differs: 5"},
		{"delete x", "answered ok"},
		{"nonsense", "answered error: "},
	} {
		h := w.Propose(2, row[0])
		w.RunUntil(func() bool { return w.Results[h].Outcome != core.Pending })
		require.Contains(t, w.Result(h), row[1])
	}
}

// A request that a follower forwarded reaches a deposed leader, which forwards it to the
// new one. raft changes the receiver in its message, but the delivered message and its
// duplicate in flight must stay the same.
func TestDeposedLeaderForwardsWhatWasForwardedToIt(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		kind  raftpb.MessageType
		event core.Event
		done  func(*world) bool
	}{
		{raftpb.MsgProp, core.Propose{Node: 2, Request: "@alice/1 append x a"}, func(w *world) bool { return w.Value(3, "x") == "a" }},
		{raftpb.MsgReadIndex, core.Read{Node: 2, Key: "x"}, func(w *world) bool { return len(w.Results) == 1 }},
	} {
		t.Run(row.kind.String(), func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3)
			w.Do(row.event)
			w.Do(core.Ready{Node: 2})
			w.Do(core.Duplicate{Msg: w.messageOf(row.kind).ID})
			w.Keep = ofType(row.kind)
			w.Elect(3)
			require.False(t, row.done(w))
			w.Keep = nil
			for range 2 {
				m := w.messageOf(row.kind)
				w.Do(core.Deliver{Msg: m.ID})
				require.Equal(t, w.sent[m], marshal(t, m.Raft))
				require.EqualValues(t, 1, m.To())
			}
			w.Settle()
			require.True(t, row.done(w))
		})
	}
}

// Raft dissertation §6.3: without a session, a duplicated request takes effect twice.
func TestDuplicatedProposalIsAppliedTwiceButOnceWithASession(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ name, request, want string }{
		{"without session", "append x a", "aa"},
		{"with session", "@alice/1 append x a", "a"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3)
			h := w.Propose(2, row.request)
			w.Do(core.Ready{Node: 2})
			w.Do(core.Duplicate{Msg: w.messageOf(raftpb.MsgProp).ID})
			w.Settle()
			require.Equal(t, "answered ok", w.Result(h))
			require.Len(t, coretest.Of[core.RequestAppended](w.Effects), 2)
			require.Len(t, diskLog(t, w.Node(1)), 3)
			w.requireValue("x", row.want, 1, 2, 3)
			for _, n := range w.C.Nodes() {
				for i, e := range diskLog(t, n) {
					require.EqualValues(t, i+1, e.GetIndex())
				}
			}
		})
	}
}

func TestSeveralProposalsAreAnsweredInTheirOrder(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	var want []core.HandleID
	for _, id := range []core.NodeID{1, 1, 2, 3, 2, 1} {
		want = append(want, w.Propose(id, "append x a"))
	}
	w.Settle()
	require.Len(t, w.Results, len(want))
	for _, h := range want {
		require.Equal(t, "answered ok", w.Result(h))
	}
	w.requireValue("x", "aaaaaa", 1, 2, 3)
}

// RequestAppended has the index at which the request is in the log.
func TestRequestAppendedNamesThePlaceInTheLog(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	for i, id := range []core.NodeID{1, 2, 3, 1, 2} {
		w.Propose(id, "set x "+string(rune('a'+i)))
	}
	w.Settle()
	requests := map[core.Index]string{}
	for _, e := range diskLog(t, w.Node(1)) {
		requests[core.Index(e.GetIndex())] = string(e.GetData())
	}
	appended := coretest.Of[core.RequestAppended](w.Effects)
	require.Len(t, appended, 5)
	for _, fx := range appended {
		i := map[core.HandleID]string{{Node: 1, Seq: 1}: "a", {Node: 2, Seq: 1}: "b", {Node: 3, Seq: 1}: "c", {Node: 1, Seq: 2}: "d", {Node: 2, Seq: 2}: "e"}[fx.Handle]
		require.Equal(t, "set x "+i, requests[fx.ID.Index])
	}
}
