package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/core/schedule"
)

// A state machine in memory is rebuilt from the snapshot and the log. A durable one
// continues where it was, and raft starts with its applied index.
func TestMachineAfterARestart(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name    string
		set     func(*core.Options)
		applied core.Index
		value   string
	}{
		{"volatile", func(*core.Options) {}, 0, "-"},
		{"durable", durable, 4, "aaa"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3, with(row.set), with(async))
			for range 3 {
				w.Propose(1, "append x a")
			}
			w.Settle()
			w.Do(core.Crash{Node: 2})
			effects := w.Do(core.Restart{Node: 2})
			require.Equal(t, []core.NodeRestarted{{Node: 2, Applied: row.applied, Durable: row.applied > 0}}, coretest.Of[core.NodeRestarted](effects))
			require.Equal(t, row.applied, w.Node(2).Applied())
			w.requireValue("x", row.value, 2)
			w.Settle()
			w.requireValue("x", "aaa", 2) // not applied twice
		})
	}
}

// A durable machine has a newer configuration than an older snapshot, and raft must start
// with the newer one.
func TestDurableMachineKnowsItsConfiguration(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(durable))
	w.change(1, "r3")
	w.Settle()
	require.Equal(t, coretest.IDs(2), w.Node(2).Membership().Voters)
	w.Do(core.Crash{Node: 2})
	w.Do(core.Restart{Node: 2})
	require.Equal(t, coretest.IDs(2), w.Node(2).Membership().Voters)
	require.Len(t, w.Node(2).RaftStatus().Config.Voters[0], 2)
}

// With asynchronous writes, an apply can be done before the commit index that allowed it
// is on disk.
func TestDurableMachineAheadOfTheCommitIndexOnDisk(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1, with(async), with(durable))
	w.Do(core.Campaign{Node: 1})
	w.Finish(1)
	w.Propose(1, "append x a")
	w.Do(core.Ready{Node: 1})
	w.Do(core.AppendThread{Node: 1})
	w.Do(core.Ready{Node: 1}) // queues the commit index and the apply
	w.Do(core.ApplyThread{Node: 1})
	w.Do(core.Crash{Node: 1})
	hard, _, err := w.Node(1).Disk().InitialState()
	require.NoError(t, err)
	require.EqualValues(t, 1, hard.GetCommit())
	effects := w.Do(core.Restart{Node: 1})
	require.Equal(t, []core.EffectKind{core.KindHardStateSaved, core.KindNodeRestarted}, kinds(effects))
	require.EqualValues(t, 2, w.Node(1).Applied())
	require.EqualValues(t, 2, w.Node(1).State().Commit)
	w.requireValue("x", "a", 1)
}

func TestSnapshotAheadOfTheCommitIndexOnDisk(t *testing.T) {
	t.Parallel()
	w := applying(t)
	w.Do(core.ApplyThread{Node: 1})
	w.Do(core.TakeSnapshot{Node: 1})
	w.Do(core.Crash{Node: 1})
	w.Do(core.Restart{Node: 1})
	w.requireValue("x", "5", 1)
	w.Elect(1)
}

func TestTimePassesForOthersWhileANodeIsPaused(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.Tick{Node: 1, Count: 50})
	w.Do(core.Ready{Node: 1})
	waiting := w.Message(func(m *core.Message) bool { return m.To() == 2 })
	w.Do(core.Pause{Node: 2})
	n := w.Node(2)
	require.True(t, n.Up())
	require.True(t, n.Paused())
	clock, pausedAt := n.Clock(), w.C.Now()
	for _, e := range []core.Event{
		core.Deliver{Msg: waiting.ID}, core.Tick{Node: 2, Count: 1}, core.Campaign{Node: 2}, core.Propose{Node: 2, Request: "set x 1"},
		core.Read{Node: 2, Key: "x"}, core.Ready{Node: 2}, core.AppendThread{Node: 2}, core.ApplyThread{Node: 2}, core.Pause{Node: 2},
		core.TakeSnapshot{Node: 2}, core.ForgetLeader{Node: 2}, core.ReportUnreachable{Node: 2, Peer: 1},
	} {
		text := "S2 is paused; resume it first"
		if e.Kind() == core.KindDeliver {
			text = "the message must wait: " + text
		}
		w.requireRefused(e, e.String()+": "+text)
	}
	w.RunFor(500 * core.Millisecond)
	require.Equal(t, clock, n.Clock())
	require.Contains(t, w.C.InFlight(), waiting, "it waits")

	stood := w.C.Now() - pausedAt
	w.Do(core.Resume{Node: 2})
	require.Equal(t, clock+stood, n.Clock(), "the ticks it missed are lost")
	w.RunFor(100 * core.Millisecond)
	require.NotContains(t, w.C.InFlight(), waiting)
	require.Equal(t, core.NodeID(1), n.State().Leader)
}

// A leader that was paused thinks that it still leads until it hears from a new leader.
func TestPausedLeaderIsReplacedAndLearnsOfIt(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, latency(10_000, 20_000))
	w.Do(core.Pause{Node: 1})
	w.RunUntil(func() bool { return len(w.Leaders()) == 2 })
	w.Do(core.Resume{Node: 1})
	require.True(t, w.Node(1).IsLeader())
	w.RunUntil(func() bool { return len(w.Leaders()) == 1 })
	require.False(t, w.Node(1).IsLeader())
}

func TestOperationsOfAPausedNodeStandStill(t *testing.T) {
	t.Parallel()
	w := writing(t)
	appends, _ := w.Node(1).Pending()
	length := appends[0].Due - appends[0].Queued
	w.Do(core.Pause{Node: 1})
	_, more := schedule.Next(w.C)
	require.False(t, more)
	w.Do(core.Wait{Until: w.C.Now() + 1000*core.Millisecond})
	w.Do(core.Resume{Node: 1})
	appends, _ = w.Node(1).Pending()
	require.Equal(t, w.C.Now()+length, appends[0].Due)
}

// A paused node receives the transport's report about a snapshot when it resumes.
func TestReportOfASnapshotWaitsForAPausedNode(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	fallBehind(w)
	w.StepUntil(func() bool {
		for _, m := range w.C.InFlight() {
			if m.Raft.GetType() == raftpb.MsgSnap {
				return true
			}
		}
		return false
	}, func() { require.True(t, w.Next()) })
	w.Do(core.Pause{Node: 1})
	w.Do(core.Drop{Msg: w.messageOf(raftpb.MsgSnap).ID})
	require.Equal(t, "StateSnapshot", w.Node(1).RaftStatus().Progress[3].State.String())
	effects := w.Do(core.Resume{Node: 1})
	require.Equal(t, []core.EffectKind{core.KindNodeResumed, core.KindSnapshotReported}, kinds(effects))
	require.Equal(t, "StateProbe", w.Node(1).RaftStatus().Progress[3].State.String())
}

func TestPowerCutStopsEveryoneAndTheDisksSurvive(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	h := w.Propose(1, "set x 5")
	w.Settle()
	require.Equal(t, "answered ok", w.Result(h))
	w.Do(core.PowerCut{})
	for id := range core.NodeID(3) {
		require.False(t, w.Node(id+1).Up())
		w.Do(core.Restart{Node: id + 1})
	}
	w.Elect(3)
	w.requireValue("x", "5", 1, 2, 3)
	w.Do(core.PowerCut{})
	w.requireRefused(core.PowerCut{}, "power-cut: every node is already down; restart a node first")
}

func TestWipedDiskIsAsNew(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(durable))
	w.Propose(1, "set x 5")
	w.Settle()
	w.requireRefused(core.WipeDisk{Node: 2}, "wipe-disk 2: S2 is running; crash it first")
	w.Do(core.Crash{Node: 2})
	w.Do(core.WipeDisk{Node: 2})
	w.Do(core.Restart{Node: 2})
	require.Equal(t, core.State{}, w.Node(2).State())
	require.Zero(t, w.Node(2).Applied())
	require.Empty(t, diskLog(t, w.Node(2)))
	require.Equal(t, coretest.IDs(3), w.Node(2).Membership().Voters)
}

func TestWrongClocks(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.SetClock{Node: 1, Speed: 500})
	w.Do(core.SetClock{Node: 2, Speed: 2000})
	require.Equal(t, 2*core.Millisecond, w.Node(1).TickLength())
	for id, want := range map[core.NodeID]core.Time{1: 20_000, 2: 5_000, 3: 10_000} {
		before := w.Node(id).Clock()
		w.Do(core.Tick{Node: id, Count: 10})
		require.Equal(t, want, w.Node(id).Clock()-before, id)
	}
	timer, _ := w.Node(1).Timer()
	require.Equal(t, 40, timer.Ticks)
	require.Equal(t, w.Node(1).Clock()+80*core.Millisecond, timer.Due)
	require.Equal(t, 5, w.Node(1).Behind(w.Node(1).Clock()+10*core.Millisecond))
	for _, speed := range []core.Permille{0, -5, core.SpeedMin - 1, core.SpeedMax + 1} {
		e := core.SetClock{Node: 1, Speed: speed}
		w.requireRefused(e, e.String()+": speed must be from 1% to 1000%, but is "+speed.String())
	}
	require.Equal(t, core.Permille(500), w.Node(1).ClockSpeed())
}

func TestASlowDisk(t *testing.T) {
	t.Parallel()
	due := func(speed core.Permille) core.Time {
		w := asyncWorld(t, 1)
		w.Do(core.SetDisk{Node: 1, Speed: speed})
		require.Equal(t, speed, w.Node(1).DiskSpeed())
		w.Do(core.Campaign{Node: 1})
		w.Do(core.Ready{Node: 1})
		appends, _ := w.Node(1).Pending()
		return appends[0].Due
	}
	require.Equal(t, 20*due(1000), due(50))
	require.Equal(t, due(1000)/10, due(10_000))
}

func TestWaitPassesOverWhatIsDue(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3)
	w.Do(core.Campaign{Node: 1})
	w.Finish(1)
	m := w.C.InFlight()[0]
	w.Do(core.Wait{Until: 100 * core.Millisecond})
	require.Equal(t, 100*core.Millisecond, w.C.Now())
	require.Contains(t, w.C.InFlight(), m, "it is late")
	w.requireRefused(core.Wait{Until: 100 * core.Millisecond}, "wait until-us=100000: cannot wait until 100ms; give a time after 100ms (the current time), and up to 31536000000ms")
	// A longer wait would make several elections due at once.
	w.requireRefused(core.Wait{Until: 5000 * core.Millisecond}, "wait until-us=5000000: cannot wait until 5000ms, because a timer of S1 fires at 293ms; to let timers fire, use a command such as run for 1s")
	w.Do(core.PowerCut{})
	w.Do(core.Wait{Until: 5000 * core.Millisecond})
}

// Idle ticks are merged, so a node's clock may be behind. The missing ticks still count
// if the clock's speed changes or the node is paused.
func TestClockThatIsBehindIsBroughtUpToDateFirst(t *testing.T) {
	t.Parallel()
	timerAt := func(t *testing.T, tick bool, disturb ...core.Event) core.Timer {
		w := newWorld(t, 3)
		if tick {
			w.Do(core.Tick{Node: 1, Count: 140})
		} else {
			w.Do(core.Wait{Until: 140 * core.Millisecond})
		}
		for _, e := range disturb {
			w.Do(e)
		}
		timer, ok := w.Node(1).Timer()
		require.True(t, ok)
		return timer
	}
	for _, disturb := range [][]core.Event{
		{core.SetClock{Node: 1, Speed: 10_000}},
		{core.SetClock{Node: 1, Speed: 10}},
		{core.Pause{Node: 1}, core.Resume{Node: 1}},
	} {
		require.Equal(t, timerAt(t, true, disturb...), timerAt(t, false, disturb...), "%v", disturb)
	}
	undisturbed := timerAt(t, true)
	require.Equal(t, undisturbed, timerAt(t, false, core.Pause{Node: 1}, core.Resume{Node: 1}))
	w := newWorld(t, 3)
	w.Do(core.Wait{Until: 140 * core.Millisecond})
	w.Do(core.Pause{Node: 1})
	w.Do(core.Wait{Until: 150 * core.Millisecond})
	w.Do(core.Resume{Node: 1})
	later, _ := w.Node(1).Timer()
	require.Equal(t, undisturbed.Due+10*core.Millisecond, later.Due, "a pause puts off what was due by its length")
}

// If raft panics while the node's clock catches up, the event has taken the node down. It
// must not be refused as if nothing had happened.
func TestPauseOfANodeThatPanicsWhileItsClockCatchesUp(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(queued), with(func(o *core.Options) { o.Breaks = core.BreaksOf(core.BreakCompactedPastSnapshot) }))
	w.Propose(1, "set x 5")
	w.Settle()
	w.beat()
	w.Do(core.TakeSnapshot{Node: 2})
	w.Propose(1, "set x 6")
	w.RunUntil(func() bool { return w.Node(2).Applied() == 3 })
	w.Do(core.Compact{Node: 2, Index: 2}) // discards entry 3, too, though raft does not know yet that it is applied
	slow := core.Link{LatencyMin: 1000 * core.Millisecond, LatencyMax: 1000 * core.Millisecond}
	w.Do(core.SetLink{From: 1, To: 3, Link: slow})
	w.Do(core.Tick{Node: 1, Count: 50})
	w.Do(core.Ready{Node: 1})
	w.Deliver(w.Message(func(m *core.Message) bool { return m.To() == 3 && m.Due > w.C.Now()+900*core.Millisecond }))

	effects := w.Do(core.Pause{Node: 2})
	require.NotNil(t, effects.First(core.KindNodePanicked))
	require.False(t, w.Node(2).Up())
}

// Entries that were queued to be applied are skipped if a newer snapshot was installed
// since.
func TestApplyBehindASnapshotIsPassedOver(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(async))
	for range 2 {
		w.Propose(1, "append x a")
	}
	// S3 learns that they are committed, but does not apply them yet.
	w.StepUntil(func() bool {
		_, applies := w.Node(3).Pending()
		return len(applies) > 0 && w.Node(1).Applied() == 3
	}, func() {
		for _, n := range w.C.Nodes() {
			appends, applies := n.Pending()
			switch {
			case n.HasReady():
				w.Do(core.Ready{Node: n.ID()})
				return
			case len(appends) > 0:
				w.Do(core.AppendThread{Node: n.ID()})
				return
			case len(applies) > 0 && n.ID() != 3:
				w.Do(core.ApplyThread{Node: n.ID()})
				return
			}
		}
		if len(w.C.InFlight()) > 0 {
			w.Do(core.Deliver{Msg: w.C.InFlight()[0].ID})
			return
		}
		w.Do(core.Tick{Node: 1, Count: 50})
	})
	w.Cut[3] = true
	for range 5 {
		w.Propose(1, "append x b")
	}
	for range 20 {
		w.Finish(1)
		w.Finish(2)
		w.deliverAll()
	}
	w.Do(core.TakeSnapshot{Node: 1})
	w.Do(core.Compact{Node: 1, Index: 8})
	clear(w.Cut)
	_, waiting := w.Node(3).Pending()
	require.NotEmpty(t, waiting)
	w.StepUntil(func() bool { return w.Node(3).Disk().SnapshotIndex() == 8 }, func() {
		n := w.Node(3)
		appends, _ := n.Pending()
		switch {
		case n.HasReady():
			w.Do(core.Ready{Node: 3})
		case len(appends) > 0:
			w.Do(core.AppendThread{Node: 3})
		case w.Finish(1) || w.Finish(2):
		case len(w.C.InFlight()) > 0:
			w.Do(core.Deliver{Msg: w.C.InFlight()[0].ID})
		default:
			w.Do(core.Tick{Node: 1, Count: 50})
		}
	})
	_, still := w.Node(3).Pending()
	require.NotEmpty(t, still)
	require.EqualValues(t, 8, w.Node(3).Applied())
	w.Do(core.ApplyThread{Node: 3})
	require.EqualValues(t, 8, w.Node(3).Applied())
	w.requireValue("x", "aabbbbb", 3)
}

// What the library does after reports from the transport and after ForgetLeader.
func TestForgetLeaderAndReports(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.ForgetLeader{Node: 2})
	require.Zero(t, w.Node(2).State().Leader)
	require.Empty(t, kinds(w.Do(core.ForgetLeader{Node: 1})), "a leader stays what it is")
	require.Equal(t, "StateReplicate", w.Node(1).RaftStatus().Progress[2].State.String())
	w.Do(core.ReportUnreachable{Node: 1, Peer: 2})
	require.Equal(t, "StateProbe", w.Node(1).RaftStatus().Progress[2].State.String())
}
