package core_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/core/schedule"
)

// laggingWorld returns a world in which S1 leads and S3 lacks entries that are no longer
// in S1's log.
func laggingWorld(t require.TestingT, options ...option) *world {
	w := ledWorld(t, 3, options...)
	w.Cut[3] = true
	for range 5 {
		w.Propose(1, "append x a")
		w.Settle()
	}
	w.compactAll(1)
	delete(w.Cut, 3)
	return w
}

// beat makes the leader send its next heartbeat.
func (w *world) beat() {
	w.Do(core.Tick{Node: w.Leaders()[0], Count: 50})
	w.Settle()
}

// Raft paper §7.
func TestSnapshotKeepsTheLogAndCompactDiscardsIt(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 1)
	w.Propose(1, "set x 5")
	w.Settle()
	taken := coretest.Of[core.SnapshotTaken](w.Do(core.TakeSnapshot{Node: 1}))
	require.Equal(t, []core.SnapshotTaken{{Node: 1, ID: core.LogID{Term: 1, Index: 2}, Bytes: len(machineBytes(t, w.Node(1)))}}, taken)
	require.Len(t, diskLog(t, w.Node(1)), 2)
	require.Equal(t, core.Effects{core.Compacted{Node: 1, ID: core.LogID{Term: 1, Index: 1}}}, w.Do(core.Compact{Node: 1, Index: 1}))
	require.Len(t, diskLog(t, w.Node(1)), 1)
	require.Equal(t, core.Effects{core.Compacted{Node: 1, ID: core.LogID{Term: 1, Index: 2}}}, w.Do(core.Compact{Node: 1, Index: 2}))
	require.Empty(t, diskLog(t, w.Node(1)))
	snapshot, err := w.Node(1).Disk().Snapshot()
	require.NoError(t, err)
	require.Equal(t, machineBytes(t, w.Node(1)), string(snapshot.GetData()))
	h := w.Propose(1, "append x 6")
	w.Settle()
	require.Equal(t, "answered ok", w.Result(h))
	w.requireValue("x", "56", 1)
}

// A driver that acknowledges its writes too early can apply entries before they are on
// disk.
func TestNoSnapshotOfEntriesThatAreNotOnDisk(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(async), with(func(o *core.Options) {
		require.NoError(t, o.SetOption("break", "acknowledged-before-write"))
	}))
	w.Do(core.SetDisk{Node: 2, Speed: core.SpeedMin})
	w.Propose(1, "set x 5")
	w.RunUntil(func() bool { return w.Value(2, "x") == "5" })
	w.requireRefused(core.TakeSnapshot{Node: 2}, "snapshot 2: S2 cannot take a snapshot at index 2, because the log on its disk ends at 1")
	require.ErrorIs(t, w.Node(2).CheckSnapshot(), core.ErrOutOfRange)
	for drawn := range uint64(500) {
		e, _ := schedule.Chaos(w.C, drawn, 1)
		require.NotEqual(t, core.TakeSnapshot{Node: 2}, e)
	}
	_, err := schedule.Options{CompactAfter: 1}.Run(w.C, func(e core.Event) error {
		_, err := w.Try(e)
		return err
	}, func(*core.Cluster) bool { return w.Node(2).Disk().SnapshotIndex() == 2 }, coretest.StepsMax)
	require.NoError(t, err, "it waits for the write")
}

func TestCompactBounds(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 1)
	w.Propose(1, "set x 5")
	w.Settle()
	w.requireRefused(core.Compact{Node: 1, Index: 1}, "compact 1 1: S1 has no snapshot; take one first")
	w.Do(core.TakeSnapshot{Node: 1})
	w.requireRefused(core.Compact{Node: 1, Index: 3}, "compact 1 3: S1 can compact only what its snapshot covers, which is up to index 2")
	w.requireRefused(core.Compact{Node: 1, Index: 0}, "compact 1 0: there is nothing to compact, because the log of S1 starts at index 1")
	w.requireRefused(core.TakeSnapshot{Node: 1}, "snapshot 1: S1 has applied nothing after index 2, so a snapshot would add nothing")
	w.Do(core.Compact{Node: 1, Index: 2})
	w.requireRefused(core.Compact{Node: 1, Index: 2}, "compact 1 2: there is nothing to compact, because the log of S1 starts at index 3")
}

// A node that campaigns searches the entries that the library does not know to be applied
// for configuration changes. The library panics if they are gone.
func TestCompactNoFurtherThanTheLibraryKnowsOfApplied(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(queued))
	w.Propose(1, "set x 5")
	w.RunUntil(func() bool { return w.Node(2).Applied() == 2 })
	require.True(t, slices.ContainsFunc(w.C.InFlight(), func(m *core.Message) bool {
		return m.To() == 2 && m.Raft.GetType() == raftpb.MsgStorageApplyResp
	}))
	w.Do(core.TakeSnapshot{Node: 2})
	require.EqualValues(t, 1, w.Node(2).Compactable())
	w.requireRefused(core.Compact{Node: 2, Index: 2}, "compact 2 2: S2 can compact only up to index 1, the last that raft knows to be applied")
	w.Do(core.Campaign{Node: 2})
	w.deliverLocal()
	require.EqualValues(t, 2, w.Node(2).Compactable())
	w.Do(core.Compact{Node: 2, Index: 2})
	w.Do(core.Crash{Node: 2})
	require.Zero(t, w.Node(2).Compactable())
}

func TestLaggingFollowerIsSentASnapshotAndInstallsIt(t *testing.T) {
	t.Parallel()
	w := laggingWorld(t)
	before := len(w.Effects)
	w.beat()
	effects := w.Effects[before:]
	var snapshots []*core.Message
	for _, fx := range coretest.Of[core.MessageSent](effects) {
		if fx.Message.Raft.GetType() == raftpb.MsgSnap {
			snapshots = append(snapshots, fx.Message)
		}
	}
	require.Len(t, snapshots, 1)
	require.EqualValues(t, 3, snapshots[0].To())
	require.EqualValues(t, 6, snapshots[0].Raft.GetSnapshot().GetMetadata().GetIndex())
	require.Equal(t, machineBytes(t, w.Node(1)), string(snapshots[0].Raft.GetSnapshot().GetData()))
	require.Equal(t, []core.SnapshotInstalled{{
		Node: 3, ID: core.LogID{Term: 1, Index: 6}, Membership: core.Membership{Voters: coretest.IDs(3)},
	}}, coretest.Of[core.SnapshotInstalled](effects))
	require.Equal(t, []core.SnapshotReported{{Node: 1, Peer: 3, Delivered: true}}, coretest.Of[core.SnapshotReported](effects))
	require.Equal(t, machineBytes(t, w.Node(1)), machineBytes(t, w.Node(3)))
	purged, last := w.Node(3).Disk().LogState()
	require.Equal(t, core.LogID{Term: 1, Index: 6}, purged)
	require.Equal(t, purged, last)
	w.Propose(1, "append x b")
	w.Settle()
	w.requireValue("x", "aaaaab", 1, 2, 3)
}

// raft.Node.ReportSnapshot: without the report, the leader would wait forever.
func TestDroppedSnapshotIsReportedAndSentAgain(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		lose func(*world, *core.Message)
		back func(*world)
	}{
		{"dropped", func(w *world, m *core.Message) { w.Do(core.Drop{Msg: m.ID}) }, func(*world) {}},
		{"lost on arrival",
			func(w *world, m *core.Message) { w.Do(core.Crash{Node: 3}); w.Do(core.Deliver{Msg: m.ID}) },
			func(w *world) { w.Do(core.Restart{Node: 3}) }},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := laggingWorld(t)
			w.Do(core.Tick{Node: 1, Count: 50})
			isSnap := func(m *core.Message) bool { return m.Raft.GetType() == raftpb.MsgSnap }
			w.StepUntil(func() bool { return slices.ContainsFunc(w.C.InFlight(), isSnap) }, func() {
				if !w.Finish() {
					w.Do(core.Deliver{Msg: w.C.InFlight()[0].ID})
				}
			})
			row.lose(w, w.Message(isSnap))
			require.Equal(t, []core.SnapshotReported{{Node: 1, Peer: 3}}, coretest.Of[core.SnapshotReported](w.Effects))
			row.back(w)
			w.Settle()
			w.beat()
			w.beat()
			w.requireValue("x", "aaaaa", 1, 2, 3)
		})
	}
}

func TestRestartFromSnapshotAndLogGivesTheSameMachine(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name     string
		snapshot int // taken after this many requests; 0: none
		compact  core.Index
	}{
		{"log alone", 0, 0},
		{"snapshot and whole log", 3, 0},
		{"snapshot and half the log", 3, 2},
		{"snapshot and the rest", 3, 4},
		{"snapshot alone", 6, 7},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3)
			for i := range 6 {
				w.Propose(1, "@bob/"+string(rune('1'+i))+" append x a")
				w.Settle()
				if i+1 == row.snapshot {
					w.Do(core.TakeSnapshot{Node: 2})
				}
			}
			if row.compact > 0 {
				w.Do(core.Compact{Node: 2, Index: row.compact})
			}
			want := machineBytes(t, w.Node(2))
			w.Do(core.Crash{Node: 2})
			require.Nil(t, w.Node(2).Machine())
			restarted := coretest.Of[core.NodeRestarted](w.Do(core.Restart{Node: 2}))
			applied := core.Index(0)
			if row.snapshot > 0 {
				applied = core.Index(row.snapshot + 1)
			}
			require.Equal(t, []core.NodeRestarted{{Node: 2, Applied: applied}}, restarted)
			w.Settle()
			require.Equal(t, want, machineBytes(t, w.Node(2)))
			require.EqualValues(t, 7, w.Node(2).Applied())
		})
	}
}

// The snapshot on disk does not name the new node, which would refuse it
// (raft.raft.restore). So the leader captures a new one.
func TestNodeAddedLaterJoinsBySnapshot(t *testing.T) {
	t.Parallel()
	w := laggingWorld(t)
	w.beat()
	w.Do(core.AddNodes{Count: 1})
	require.Equal(t, core.Membership{Voters: coretest.IDs(3)}, w.Node(4).Membership())
	h := w.change(1, "v4")
	w.Settle()
	w.beat()
	require.Equal(t, "answered ok", w.Result(h))
	installed := coretest.Of[core.SnapshotInstalled](w.Effects)
	require.NotEmpty(t, installed)
	require.EqualValues(t, 4, installed[len(installed)-1].Node)
	require.Equal(t, core.Membership{Voters: coretest.IDs(4)}, w.Node(4).Membership())
	require.Equal(t, machineBytes(t, w.Node(1)), machineBytes(t, w.Node(4)))
	w.Propose(4, "append x b")
	w.Settle()
	w.requireValue("x", "aaaaab", 1, 2, 3, 4)
}

func TestSnapshotSentByHandIsTheOneOnDisk(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Cut[3] = true
	w.Propose(1, "append x a")
	w.Settle()
	w.Do(core.TakeSnapshot{Node: 1})
	w.Propose(1, "append x b")
	w.Settle()
	sent := coretest.Of[core.MessageSent](w.Do(core.SendSnapshot{Node: 1, To: 3}))
	require.Len(t, sent, 1)
	m := sent[0].Message
	require.Equal(t, raftpb.MsgSnap, m.Raft.GetType())
	require.EqualValues(t, 1, m.Raft.GetTerm())
	require.EqualValues(t, 2, m.Raft.GetSnapshot().GetMetadata().GetIndex())
	require.EqualValues(t, 1, m.From())
	require.EqualValues(t, 3, m.To())
	clear(w.Cut)
	w.Settle()
	require.Equal(t, []core.SnapshotInstalled{{
		Node: 3, ID: core.LogID{Term: 1, Index: 2}, Membership: voters(1, 2, 3),
	}}, coretest.Of[core.SnapshotInstalled](w.Effects))
	w.beat()
	w.requireValue("x", "ab", 1, 2, 3)
}

// A follower can send its snapshot too, in its own term. No node checks whether it leads.
func TestFollowerSendsASnapshotInItsOwnTerm(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Propose(1, "append x a")
	w.Settle()
	w.beat()
	w.Do(core.TakeSnapshot{Node: 2})
	m := coretest.Of[core.MessageSent](w.Do(core.SendSnapshot{Node: 2, To: 1}))[0].Message
	require.EqualValues(t, 2, m.Raft.GetFrom())
	require.EqualValues(t, 1, m.Raft.GetTerm())
	w.Settle()
	require.True(t, w.Node(1).IsLeader(), "a leader of the same term ignores it")
	require.Empty(t, coretest.Of[core.SnapshotInstalled](w.Effects))
}

// With Options.FreshSnapshots, raft sends the state that is applied now.
func TestFreshSnapshotIsOfWhatIsAppliedNow(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		set  func(*core.Options)
		want core.Index
	}{
		{"from disk", func(*core.Options) {}, 4},
		{"fresh", fresh, 6},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3, with(row.set))
			w.Cut[3] = true
			for range 3 {
				w.Propose(1, "append x a")
				w.Settle()
			}
			w.compactAll(1)
			for range 2 {
				w.Propose(1, "append x b")
				w.Settle()
			}
			clear(w.Cut)
			w.beat()
			w.beat()
			installed := coretest.Of[core.SnapshotInstalled](w.Effects)
			require.Len(t, installed, 1)
			require.Equal(t, core.LogID{Term: 1, Index: row.want}, installed[0].ID)
			require.EqualValues(t, 3, installed[0].Node)
			require.EqualValues(t, 4, w.Node(1).Disk().SnapshotIndex(), "the disk is as it was")
			w.requireValue("x", "aaabb", 1, 2, 3)
		})
	}
}

// A leader with fresh snapshots and a durable machine needs no snapshot on disk.
func TestFreshSnapshotNeedsNoneOnDisk(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(fresh))
	w.Cut[3] = true
	w.Propose(1, "append x a")
	w.Settle()
	w.Do(core.Compact{Node: 1, Index: 2})
	require.Zero(t, w.Node(1).Disk().SnapshotIndex())
	clear(w.Cut)
	w.beat()
	w.requireValue("x", "a", 1, 2, 3)
	require.Len(t, coretest.Of[core.SnapshotInstalled](w.Effects), 1)
}

func TestCompactBoundsWithFreshSnapshots(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(fresh))
	w.Propose(1, "set x 5")
	w.Settle()
	w.Propose(1, "set x 6")
	w.requireRefused(core.Compact{Node: 1, Index: 3}, "compact 1 3: S1 can compact only what its snapshot covers, which is up to index 2")
	require.Equal(t, core.Effects{core.Compacted{Node: 1, ID: core.LogID{Term: 1, Index: 2}}}, w.Do(core.Compact{Node: 1, Index: 2}))
	w.requireRefused(core.Compact{Node: 1, Index: 2}, "compact 1 2: there is nothing to compact, because the log of S1 starts at index 3")
	w.Settle()
	w.requireValue("x", "6", 1)

	// A state machine in memory would lose discarded entries in a crash.
	w = ledWorld(t, 3, with(func(o *core.Options) { o.FreshSnapshots = true }))
	w.Propose(1, "set x 5")
	w.Settle()
	w.requireRefused(core.Compact{Node: 1, Index: 2}, "compact 1 2: S1 has no snapshot; take one first")
}

// With Options.ReportSnapshots off, the leader waits for the follower's own response.
func TestTransportThatReportsNoSnapshot(t *testing.T) {
	t.Parallel()
	w := laggingWorld(t)
	quiet := laggingWorld(t, with(unreported))
	for _, one := range []*world{w, quiet} {
		one.beat()
		require.Len(t, coretest.Of[core.SnapshotInstalled](one.Effects), 1)
		one.requireValue("x", "aaaaa", 3)
	}
	require.Len(t, coretest.Of[core.SnapshotReported](w.Effects), 1)
	require.Empty(t, coretest.Of[core.SnapshotReported](quiet.Effects))

	quiet = laggingWorld(t, with(unreported))
	quiet.Lose = ofType(raftpb.MsgSnap)
	quiet.beat()
	quiet.Lose = nil
	quiet.beat()
	quiet.beat()
	require.Empty(t, coretest.Of[core.SnapshotReported](quiet.Effects))
	require.Empty(t, coretest.Of[core.SnapshotInstalled](quiet.Effects), "the leader waits for ever")
	quiet.Do(core.ReportSnapshot{Node: 1, Peer: 3})
	quiet.beat()
	quiet.beat()
	quiet.requireValue("x", "aaaaa", 3)
}

// A node thinks that the sender of a snapshot leads. If the sender is only a follower, it
// has to forward a leadership transfer that was forwarded already, and the library
// panics. That cannot happen if nodes send only the snapshots that raft asks for.
func TestSnapshotOfAFollowerMisleadsItsReceiver(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.beat()
	w.Do(core.TakeSnapshot{Node: 2})
	w.Do(core.SendSnapshot{Node: 2, To: 3})
	w.deliverAll()
	leader, _ := w.Node(3).Leader()
	require.EqualValues(t, 2, leader)
	w.Do(core.TransferLeader{Node: 3, To: 3})
	w.Do(core.Ready{Node: 3})
	effects := w.Do(core.Deliver{Msg: w.messageOf(raftpb.MsgTransferLeader).ID})
	require.Equal(t, []core.NodePanicked{{Node: 2, Reason: "term should not be set when sending MsgTransferLeader (was 1)"}}, coretest.Of[core.NodePanicked](effects))
}
