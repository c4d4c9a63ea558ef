package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// A single voter confirms a read before it has committed anything.
func TestReadConfirmedAtIndexZeroIsAnswered(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.Do(core.Campaign{Node: 1})
	w.Do(core.Ready{Node: 1})
	require.True(t, w.Node(1).IsLeader())
	h := w.Read(1, "x")
	w.Settle()
	require.Equal(t, "answered not found", w.Result(h))
}

// A forwarded proposal was duplicated, and the original's entry is overwritten. The
// duplicate may still take effect, so the request is in doubt.
func TestForwardedRequestWhoseEntryIsOverwrittenIsInDoubt(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	h := w.Propose(2, "set x 5")
	w.Do(core.Ready{Node: 2})
	original := w.messageOf(raftpb.MsgProp)
	w.Do(core.Duplicate{Msg: original.ID})
	late := core.MsgID{From: original.ID.From, Seq: original.ID.Seq, Copy: 1}
	w.Do(core.Deliver{Msg: original.ID})
	w.Do(core.Ready{Node: 1})
	w.Keep = func(m *core.Message) bool { return m.ID == late }
	w.Lose = func(m *core.Message) bool { return m.From() == 1 || (m.From() == 2 && m.To() == 1) }
	w.Settle()
	w.Do(core.Crash{Node: 1})
	w.Do(core.Campaign{Node: 3})
	w.Settle()
	require.True(t, w.Node(3).IsLeader())
	require.Equal(t, "in doubt: another entry was committed in its place", w.Result(h))

	w.Do(core.Restart{Node: 1})
	w.Lose = nil
	w.Do(core.Tick{Node: 3, Count: 50})
	w.Settle()
	w.Do(core.Campaign{Node: 1})
	w.Settle()
	require.True(t, w.Node(1).IsLeader())
	w.Do(core.Deliver{Msg: late})
	w.Settle()
	require.Equal(t, "5", w.Value(2, "x"), "the copy had its effect after all")
}

// If the network duplicates a forwarded request, one copy can return to its node and be
// dropped there, while a leader appends the other one.
func TestDroppedRequestIsInDoubtIfTheNetworkHasACopy(t *testing.T) {
	t.Parallel()
	for _, copied := range []bool{false, true} {
		w := ledWorld(t, 3)
		w.Elect(2)
		request := w.Propose(1, "append x a")
		w.Do(core.Ready{Node: 1})
		forwarded := w.messageOf(raftpb.MsgProp)
		if copied {
			w.Do(core.Duplicate{Msg: forwarded.ID})
		}
		w.Keep = ofType(raftpb.MsgProp)
		w.Elect(1)
		w.Do(core.Campaign{Node: 3}) // S1 learns of the new term, and S2 does not.
		w.Do(core.Ready{Node: 3})
		w.Deliver(w.Message(func(m *core.Message) bool { return m.From() == 3 && m.To() == 1 }))
		w.Deliver(forwarded)
		w.Do(core.Ready{Node: 2})
		returned := w.Message(func(m *core.Message) bool { return m.From() == 2 && m.To() == 1 && m.Raft.GetType() == raftpb.MsgProp })
		effects := w.Do(core.Deliver{Msg: returned.ID})
		if !copied {
			require.Equal(t, "refused: raft dropped the proposal", w.Result(request))
			require.Empty(t, core.Corrected(2, effects))
			continue
		}
		require.Equal(t, "in doubt: raft dropped the proposal", w.Result(request))
		require.NotEmpty(t, core.Corrected(2, effects))
		w.Settle()
		w.Elect(2)
		w.Keep = nil
		w.Settle()
		w.requireValue("x", "a", 2)
	}
}

// A leader refuses a change while another one is pending, but may accept a copy later.
func TestRefusedChangeIsInDoubtIfTheNetworkHasACopy(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.AddNodes{Count: 2})
	w.change(1, "v4")
	request := w.change(2, "v5")
	w.Do(core.Ready{Node: 2})
	forwarded := w.messageOf(raftpb.MsgProp)
	w.Do(core.Duplicate{Msg: forwarded.ID})
	w.Deliver(forwarded)
	w.Keep = ofType(raftpb.MsgProp)
	w.Settle()
	require.Equal(t, voters(1, 2, 3, 4), w.Node(1).Membership())
	require.Equal(t, "in doubt: raft refused the configuration change", w.Result(request))
	w.Keep = nil
	w.Settle()
	require.Equal(t, voters(1, 2, 3, 4, 5), w.Node(1).Membership())
}

func TestRequestInTheLeadersOwnLogIsRefusedWhenOverwritten(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	h := w.Propose(1, "set x 5")
	w.Do(core.Ready{Node: 1})
	w.Lose = func(m *core.Message) bool { return m.From() == 1 }
	w.Settle()
	w.Lose = nil
	w.Do(core.Campaign{Node: 3})
	w.Settle()
	require.True(t, w.Node(3).IsLeader())
	w.Do(core.Tick{Node: 3, Count: 50})
	w.Settle()
	require.Equal(t, "refused: another entry was committed in its place", w.Result(h))
}

func TestForwardedRequestLostOnItsWayIsInDoubt(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		lose func(*world, *core.Message)
		want string
	}{
		{"dropped by the network", func(w *world, m *core.Message) { w.Do(core.Drop{Msg: m.ID}) }, "it was lost on its way to the leader"},
		{"its receiver is down", func(w *world, m *core.Message) { w.Do(core.Crash{Node: 1}); w.Do(core.Deliver{Msg: m.ID}) }, "it was lost on its way to the leader"},
		{"dropped by the leader", func(w *world, m *core.Message) {
			w.Do(core.TransferLeader{Node: 1, To: 2})
			w.Do(core.Deliver{Msg: m.ID})
		}, "the leader dropped the proposal"},
		{"dropped by a node that leads no more", func(w *world, m *core.Message) {
			w.Do(core.Crash{Node: 1})
			w.Do(core.Restart{Node: 1})
			w.Do(core.Deliver{Msg: m.ID})
		}, "a node that knew no leader dropped it on the way"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3)
			h := w.Propose(3, "set x 5")
			w.Do(core.Ready{Node: 3})
			row.lose(w, w.messageOf(raftpb.MsgProp))
			require.Equal(t, "in doubt: "+row.want, w.Result(h))
		})
	}
}
