package core_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

func TestCrashLosesWhatWasNotWritten(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	h := w.Propose(1, "set x 5")
	require.True(t, w.Node(1).HasReady())
	w.Do(core.Crash{Node: 1})
	require.Equal(t, "in doubt: the node crashed", w.Result(h))
	n := w.Node(1)
	require.False(t, n.Up())
	require.False(t, n.HasReady())
	require.False(t, n.IsLeader())
	require.Zero(t, n.State())
	require.Zero(t, n.Applied())
	require.Zero(t, n.RaftStatus().ID)
	require.Empty(t, n.DownReason())
	require.Equal(t, "-", w.Value(1, "x"))
	_, timed := n.Timer()
	require.False(t, timed)
	for range n.Votes() {
		require.Fail(t, "a node that is down has no votes")
	}
	w.Do(core.Restart{Node: 1})
	require.Len(t, diskLog(t, n), 1)
	require.Equal(t, core.State{Term: 1, Vote: 1, Commit: 1}, n.State())
	w.Elect(2)
	w.requireValue("x", "-", 1, 2, 3)
}

// Raft paper §5.1, Figure 2: currentTerm and votedFor are persistent.
func TestVoteSurvivesACrash(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3)
	w.Do(core.Campaign{Node: 1})
	w.Do(core.Ready{Node: 1})
	w.Do(core.Deliver{Msg: w.Message(func(m *core.Message) bool { return m.To() == 2 }).ID})
	w.Do(core.Ready{Node: 2})
	w.Do(core.Crash{Node: 2})
	w.Do(core.Restart{Node: 2})
	require.Equal(t, core.State{Term: 1, Vote: 1}, w.Node(2).State())
	w.Do(core.Campaign{Node: 3})
	w.Do(core.Ready{Node: 3})
	w.Do(core.Deliver{Msg: w.Message(func(m *core.Message) bool { return m.From() == 3 && m.To() == 2 }).ID})
	w.Do(core.Ready{Node: 2})
	answer := w.Message(func(m *core.Message) bool { return m.From() == 2 && m.To() == 3 })
	require.Equal(t, raftpb.MsgVoteResp, answer.Raft.GetType())
	require.True(t, answer.Raft.GetReject())
}

// A vote that is not on disk does not count, because the response was never sent.
func TestVoteThatWasNotWrittenIsForgotten(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3)
	w.Do(core.Campaign{Node: 1})
	w.Do(core.Ready{Node: 1})
	w.Do(core.Deliver{Msg: w.Message(func(m *core.Message) bool { return m.To() == 2 }).ID})
	require.EqualValues(t, 1, w.Node(2).State().Vote)
	w.Do(core.Crash{Node: 2})
	w.Do(core.Restart{Node: 2})
	require.Zero(t, w.Node(2).State())
}

func TestMessagesToADownNodeAreLostOnArrivalAndNotBefore(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.Tick{Node: 1, Count: 50})
	w.Do(core.Ready{Node: 1})
	m := w.Message(func(m *core.Message) bool { return m.To() == 2 })
	w.Do(core.Crash{Node: 2})
	require.Contains(t, w.C.InFlight(), m)
	w.Do(core.Restart{Node: 2})
	require.Empty(t, coretest.Of[core.MessageLost](w.Do(core.Deliver{Msg: m.ID})))
	w.Do(core.Tick{Node: 1, Count: 50})
	w.Do(core.Ready{Node: 1})
	m = w.Message(func(m *core.Message) bool { return m.To() == 2 })
	w.Do(core.Crash{Node: 2})
	require.Equal(t, core.Effects{core.MessageLost{Message: m, Reason: core.LostReceiverDown}}, w.Do(core.Deliver{Msg: m.ID}))
	require.NotContains(t, w.C.InFlight(), m)
}

// A configuration may name nodes that were never added.
func TestMessageToANodeThatDoesNotExistIsLost(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.change(1, "v9")
	w.Settle()
	w.beat()
	lost := coretest.Of[core.MessageLost](w.Effects)
	require.NotEmpty(t, lost)
	for _, fx := range lost {
		require.Equal(t, core.LostNoReceiver, fx.Reason)
		require.EqualValues(t, 9, fx.Message.To())
	}
}

// The library panics when a node applies a committed change that removes every voter
// (confchange: "removed all voters").
func TestPanicOfTheLibraryTakesDownItsNodeWithTheReason(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Propose(1, "set x 5")
	w.Settle()
	change := w.change(1, "r1 r2 r3")
	w.Settle()
	require.Equal(t, []core.NodePanicked{
		{Node: 1, Reason: "removed all voters"}, {Node: 2, Reason: "removed all voters"}, {Node: 3, Reason: "removed all voters"},
	}, coretest.Of[core.NodePanicked](w.Effects))
	require.Equal(t, "in doubt: the node crashed", w.Result(change))
	require.Equal(t, "removed all voters", w.Node(1).DownReason())
	w.requireRefused(core.Tick{Node: 1, Count: 1}, "tick 1 count=1: S1 is down; restart it first")

	// The entry is committed, so the node applies it again after a restart.
	w.Do(core.Restart{Node: 1})
	require.Empty(t, w.Node(1).DownReason())
	w.Do(core.Ready{Node: 1})
	require.False(t, w.Node(1).Up())
}

// forge passes a message to a node that no other node sent.
func (w *world) forge(to core.NodeID, m *raftpb.Message) core.Effects {
	m.To = new(uint64(to))
	n := w.Node(to)
	n.TakeEffects()
	require.NoError(w.T, n.Step(&core.Message{Raft: m}))
	return n.TakeEffects()
}

func TestPanicLeavesTheOtherNodesAloneAndIsCuredByARestart(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name   string
		node   core.NodeID
		m      *raftpb.Message
		reason string
	}{
		{"a commit beyond the follower's log", 2,
			&raftpb.Message{Type: raftpb.MsgHeartbeat.Enum(), From: new(uint64(1)), Term: new(uint64(1)), Commit: new(uint64(99))},
			"tocommit(99) is out of range [lastIndex(2)]. Was the raft log corrupted, truncated, or lost?"},
		{"an empty proposal", 1, &raftpb.Message{Type: raftpb.MsgProp.Enum(), From: new(uint64(2))},
			"1 stepped empty MsgProp"},
		{"a heartbeat context that is too short", 1,
			&raftpb.Message{Type: raftpb.MsgHeartbeatResp.Enum(), From: new(uint64(2)), Term: new(uint64(1)), Context: []byte("abc")},
			"runtime error: index out of range [7] with length 3"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3)
			w.Propose(1, "set x 5")
			w.Settle()
			var others [2]string
			for i := range others {
				others[i] = w.dumpOf(core.NodeID((int(row.node)+i)%3 + 1))
			}
			effects := w.forge(row.node, row.m)
			require.Equal(t, []core.NodePanicked{{Node: row.node, Reason: row.reason}}, coretest.Of[core.NodePanicked](effects))
			require.Equal(t, row.reason, w.Node(row.node).DownReason())
			if stack := w.Node(row.node).DownStack(); strings.HasPrefix(row.reason, "runtime error") {
				require.Regexp(t, `\n\t\tread_only\.go:\d+\n(?s:.*)\(\*RawNode\)\.Step\n\t\trawnode\.go:\d+$`, stack)
			} else {
				require.Empty(t, stack)
			}
			for i := range others {
				require.Equal(t, others[i], w.dumpOf(core.NodeID((int(row.node)+i)%3+1)))
			}
			w.Do(core.Restart{Node: row.node})
			require.Empty(t, w.Node(row.node).DownReason())
			require.Empty(t, w.Node(row.node).DownStack())
			w.RunUntil(func() bool { return len(w.Leaders()) == 1 && w.agree() })
			w.RunFor(200 * core.Millisecond)
			w.requireValue("x", "5", 1, 2, 3)
		})
	}
}

func TestWholeClusterSurvivesACrashOfAll(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3)
	w.RunUntil(w.lead)
	h := w.Propose(w.Leaders()[0], "set x 5")
	w.RunUntil(func() bool { return w.Results[h].Outcome == core.Answered })
	term := w.Node(w.Leaders()[0]).State().Term
	for _, id := range coretest.IDs(3) {
		w.Do(core.Crash{Node: id})
	}
	w.RunUntil(func() bool { return len(w.C.InFlight()) == 0 })
	for _, id := range coretest.IDs(3) {
		w.Do(core.Restart{Node: id})
		require.Equal(t, w.C.Now(), w.Node(id).Clock())
	}
	w.RunUntil(w.lead)
	require.Greater(t, w.Node(w.Leaders()[0]).State().Term, term)
	w.RunFor(200 * core.Millisecond)
	w.requireValue("x", "5", 1, 2, 3)
}

func TestASynchronousWriteEndsWithTheHardState(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	records := func() int { n, _ := w.Node(1).NextWrite(); return n }
	require.Equal(t, 0, records())
	w.Propose(1, "set x 1")
	require.Equal(t, 1, records())
	w.Do(core.Campaign{Node: 2})
	w.Do(core.Ready{Node: 2})
	w.Do(core.Deliver{Msg: w.Message(func(m *core.Message) bool { return m.To() == 1 }).ID})
	require.Equal(t, 2, records())
	w.Do(core.Crash{Node: 1, How: core.CrashTorn, Keep: 2})
	require.Equal(t, core.Term(2), w.Node(1).Saved().Vote.Term)
	require.Equal(t, 0, records())
}

// A durable machine can be ahead of the commit index on disk, which is written lazily.
func TestARestartSavesTheCommitIndexOfADurableMachine(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 1, with(async), with(durable))
	w.Propose(1, "set x 1")
	for _, e := range []core.Event{core.Ready{Node: 1}, core.AppendThread{Node: 1}, core.Ready{Node: 1}, core.ApplyThread{Node: 1}, core.Crash{Node: 1}} {
		w.Do(e)
	}
	require.Equal(t, core.Index(1), w.Node(1).Saved().Commit)
	w.Do(core.Restart{Node: 1})
	require.Equal(t, core.Index(2), w.Node(1).Saved().Commit)
	hard, _, err := w.Node(1).Disk().InitialState()
	require.NoError(t, err)
	require.Equal(t, uint64(2), hard.GetCommit())
}
