package core_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// With Options.QueueResponses, the responses of a node's threads to its own raft wait in
// flight, like messages.

func isLocal(m *core.Message) bool { return m.Local() }

// deliverLocal delivers all of these responses.
func (w *world) deliverLocal() {
	for slices.ContainsFunc(w.C.InFlight(), isLocal) {
		w.Do(core.Deliver{Msg: w.Message(isLocal).ID})
	}
}

// A candidate's own vote counts once it is on disk and raft has received the response.
func TestAnswerOfAThreadWaitsUntilItIsDelivered(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1, with(queued))
	w.Do(core.Campaign{Node: 1})
	w.Do(core.Ready{Node: 1})
	require.Empty(t, w.C.InFlight())
	sent := coretest.Of[core.MessageSent](w.Do(core.AppendThread{Node: 1}))
	require.Len(t, sent, 1)
	m := sent[0].Message
	require.Equal(t, []*core.Message{m}, w.C.InFlight())
	require.True(t, m.Local())
	require.False(t, m.Lost())
	require.Equal(t, raftpb.MsgVoteResp, m.Raft.GetType())
	require.EqualValues(t, 1, m.From())
	require.EqualValues(t, 1, m.To())
	require.Equal(t, w.C.Now(), m.Sent)
	require.Equal(t, m.Sent, m.Due, "it takes no time")
	require.Equal(t, core.Candidate, w.Node(1).State().Role)

	effects := w.Do(core.Deliver{Msg: m.ID})
	require.Equal(t, []core.EffectKind{core.KindStateChanged}, kinds(effects))
	require.True(t, w.Node(1).IsLeader())
	require.Empty(t, w.C.InFlight())
}

// Both threads respond in this way: raft treats an entry as written or applied only after
// the response.
func TestEachThreadAnswersInFlight(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 1, with(queued))
	h := w.Propose(1, "set x 5")
	w.Do(core.Ready{Node: 1})
	w.Do(core.AppendThread{Node: 1})
	var types []raftpb.MessageType
	for _, m := range w.C.InFlight() {
		types = append(types, m.Raft.GetType())
	}
	require.Equal(t, []raftpb.MessageType{raftpb.MsgAppResp, raftpb.MsgStorageAppendResp}, types)
	require.Len(t, w.Node(1).Unsaved(), 1, "raft does not know yet that it is on disk")
	w.deliverLocal()
	require.Empty(t, w.Node(1).Unsaved())

	w.Do(core.Ready{Node: 1})
	w.Do(core.AppendThread{Node: 1})
	w.Do(core.ApplyThread{Node: 1})
	require.Equal(t, "answered ok", w.Result(h), "the machine does not wait for raft")
	require.Equal(t, raftpb.MsgStorageApplyResp, w.Message(isLocal).Raft.GetType())
	w.deliverLocal()
	require.False(t, w.Node(1).HasReady())
}

// Without the option, no such response is in flight.
func TestAnswersThatAreNotQueuedAreThereAtOnce(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(async))
	w.Propose(1, "set x 5")
	w.Settle()
	for _, fx := range coretest.Of[core.MessageSent](w.Effects) {
		require.False(t, fx.Message.Local(), "%v", fx.Message.ID)
	}
}

// The responses stay in flight after a crash, but a restart drops them, because the new
// raft did not ask for them.
func TestAnswersAreLostAtARestart(t *testing.T) {
	t.Parallel()
	w := answered(t)
	m := w.Message(isLocal)
	w.Do(core.Crash{Node: 1})
	require.Equal(t, []*core.Message{m}, w.C.InFlight())
	effects := w.Do(core.Restart{Node: 1})
	require.Equal(t, []core.MessageLost{{Message: m, Reason: core.LostReceiverDown}}, coretest.Of[core.MessageLost](effects))
	require.Empty(t, w.C.InFlight())
	require.Equal(t, core.State{Term: 1, Vote: 1}, w.Node(1).State(), "the vote itself is on disk")
}

func TestAnswersToANodeThatIsDownAreLost(t *testing.T) {
	t.Parallel()
	w := answered(t)
	m := w.Message(isLocal)
	w.Do(core.Crash{Node: 1})
	require.Equal(t, core.Effects{core.MessageLost{Message: m, Reason: core.LostReceiverDown}}, w.Do(core.Deliver{Msg: m.ID}))
	require.Empty(t, coretest.Of[core.MessageLost](w.Do(core.Restart{Node: 1})))
}

// Only the responses to the restarted node are lost.
func TestARestartLeavesTheAnswersOfOthersAlone(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, with(queued))
	for _, id := range coretest.IDs(2) {
		w.Do(core.Campaign{Node: id})
		w.Do(core.Ready{Node: id})
		w.Do(core.AppendThread{Node: id})
	}
	w.Do(core.Crash{Node: 1})
	w.Do(core.Restart{Node: 1})
	var left []core.NodeID
	for _, m := range w.C.InFlight() {
		if m.Local() {
			left = append(left, m.To())
		}
	}
	require.Equal(t, []core.NodeID{2}, left)
}

// Link settings do not affect responses, because they never leave the node.
func TestNothingBefallsAnAnswer(t *testing.T) {
	t.Parallel()
	w := emptyWorld(t, with(queued), func(c *core.Config) {
		c.Link = core.Link{LatencyMin: 1000, LatencyMax: 1000, Loss: 1000, Duplicate: 1000, Reorder: 1000}
	})
	w.Do(core.AddNodes{Count: 2, Voters: coretest.IDs(1)})
	w.Do(core.Partition{Groups: [][]core.NodeID{{1}}})
	w.Do(core.Campaign{Node: 1})
	w.Settle()
	require.True(t, w.Node(1).IsLeader())
	for _, fx := range coretest.Of[core.MessageSent](w.Effects) {
		require.True(t, fx.Message.Local())
		require.Zero(t, fx.Message.ID.Copy)
		require.Equal(t, fx.Message.Sent, fx.Message.Due)
	}
	require.Empty(t, coretest.Of[core.MessageLost](w.Effects))
}

// Responses that are delivered immediately have the same effect as responses that were
// never queued.
func TestQueuedAnswersThatAreDeliveredAtOnceChangeNothing(t *testing.T) {
	t.Parallel()
	run := func(set func(*core.Options)) *world {
		w := newWorld(t, 3, latency(0, 0), with(set))
		w.observe = func(e core.Event, _ core.Effects) {
			if e.Kind() != core.KindDeliver {
				w.deliverLocal()
			}
		}
		w.Elect(1)
		for range 3 {
			w.Propose(1, "append x a")
			w.Propose(2, "append y b")
			w.Settle()
		}
		w.Do(core.Crash{Node: 1})
		w.Elect(2)
		w.Propose(3, "append x c")
		w.Settle()
		w.Do(core.Restart{Node: 1})
		w.beat()
		return w
	}
	queues, plain := run(queued), run(async)
	require.NotEmpty(t, slices.DeleteFunc(coretest.Of[core.MessageSent](queues.Effects), func(fx core.MessageSent) bool { return !fx.Message.Local() }))
	for _, id := range coretest.IDs(3) {
		require.Equal(t, plain.Node(id).State(), queues.Node(id).State())
		require.Equal(t, machineBytes(t, plain.Node(id)), machineBytes(t, queues.Node(id)))
		one, two := diskLog(t, plain.Node(id)), diskLog(t, queues.Node(id))
		require.Len(t, two, len(one))
		require.Len(t, one, 9)
		for i := range one {
			require.Equal(t, marshal(t, one[i]), marshal(t, two[i]))
		}
	}
	require.Equal(t, plain.Results, queues.Results)
}

// A removed node sends a response to itself, but its raft does not know it any more
// (raft.ErrStepPeerNotFound).
func TestAnswerToANodeThatWasRemovedIsRefused(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(queued))
	w.change(1, "r1")
	w.Do(core.Ready{Node: 1})
	w.Do(core.AppendThread{Node: 1})
	own := w.messageOf(raftpb.MsgAppResp)
	require.True(t, own.Local())
	w.Keep = func(m *core.Message) bool { return m == own }
	w.Settle()
	require.Equal(t, voters(2, 3), w.Node(1).Membership())
	effects := w.Do(core.Deliver{Msg: own.ID})
	require.Equal(t, core.Effects{core.MessageRefused{Message: own, Err: raft.ErrStepPeerNotFound}}, effects)
}

// Responses in flight count towards the limit of messages.
func TestAnswersInFlightAreLimited(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(queued))
	w.Propose(1, "set x 5")
	w.StepUntil(func() bool { _, applies := w.Node(1).Pending(); return len(applies) > 0 }, func() { require.True(t, w.Next()) })
	w.finishAppends(1)
	for range 4 {
		w.Do(core.Tick{Node: 1, Count: 50 * 1000})
		w.Do(core.Ready{Node: 1})
	}
	for i := len(w.C.InFlight()); i < core.InFlightMax; i++ {
		w.Do(core.Duplicate{Msg: w.C.InFlight()[1000+i/100].ID})
	}
	_, err := w.C.Do(core.ApplyThread{Node: 1})
	require.ErrorIs(t, err, core.ErrLimit)
}

// finishAppends does a node's pending writes.
func (w *world) finishAppends(id core.NodeID) {
	for appends, _ := w.Node(id).Pending(); len(appends) > 0; appends, _ = w.Node(id).Pending() {
		w.Do(core.AppendThread{Node: id})
	}
}
