package core_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

func hang(id core.NodeID) core.Event { return core.SetDisk{Node: id, Speed: core.Hangs} }

func unhang(id core.NodeID) core.Event { return core.SetDisk{Node: id, Speed: 1000} }

// With asynchronous writes, raft continues: the leader keeps leading, and commits entries
// that a majority of the others has.
func TestLeaderWhoseDiskHangsGoesOnWithAsynchronousWrites(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(async))
	w.RunFor(100 * core.Millisecond)
	w.Do(hang(1))
	first, second := w.Propose(1, "append x a"), w.Propose(1, "append x b")
	w.RunFor(2000 * core.Millisecond)
	require.Equal(t, []core.NodeID{1}, w.Leaders())
	require.Equal(t, core.Index(3), w.Node(1).State().Commit)
	w.requireValue("x", "ab", 2, 3)
	w.requireValue("x", "-", 1)
	require.Empty(t, w.Results)

	appends, _ := w.Node(1).Pending()
	for _, op := range appends {
		require.Equal(t, core.Never, op.Due)
	}
	write, _ := w.Node(1).NextOperations()
	require.Nil(t, write)
	w.requireRefused(core.AppendThread{Node: 1}, "process-append-thread 1: the disk of S1 hangs; make it work again first")
	w.requireRefused(core.AppendThread{Node: 1, Now: true}, "process-append-thread 1 now: the disk of S1 hangs; make it work again first")
	w.requireRefused(core.Crash{Node: 1, How: core.CrashClean}, "crash 1 how=clean: S1 cannot finish its writes, because its disk hangs; make the disk work again first, or choose another kind of crash")
	w.requireRefused(core.Compact{Node: 1, Index: 1}, "compact 1 1: the disk of S1 hangs; make it work again first")
	w.requireRefused(core.TakeSnapshot{Node: 1}, "snapshot 1: the disk of S1 hangs; make it work again first")

	w.Do(unhang(1))
	again, _ := w.Node(1).Pending()
	require.Greater(t, again[0].Due, w.C.Now())
	require.Len(t, again, len(appends))
	w.RunFor(100 * core.Millisecond)
	w.requireValue("x", "ab", 1)
	require.Equal(t, "answered ok", w.Result(first))
	require.Equal(t, "answered ok", w.Result(second))
}

// A write that only moves the commit index needs no sync, so it does not wait for the
// disk.
func TestOnlyWritesThatNeedASyncWaitForTheDisk(t *testing.T) {
	t.Parallel()
	for _, mode := range []option{with(async), with(func(*core.Options) {})} {
		w := ledWorld(t, 3, mode)
		w.Do(core.Crash{Node: 3})
		w.Propose(1, "set x 5")
		w.RunUntil(func() bool { return w.Node(1).State().Commit == 2 })
		require.Equal(t, core.Index(1), w.Node(2).Saved().Commit)
		w.Do(hang(2))
		w.RunFor(100 * core.Millisecond)
		require.Equal(t, core.Index(2), w.Node(2).Saved().Commit)
		w.requireValue("x", "5", 2)
		require.False(t, w.Node(2).Stuck())
	}
}

// With synchronous writes, the node is stuck in the write, so another node must take
// over.
func TestLeaderWhoseDiskHangsIsReplacedWithSynchronousWrites(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(hang(1))
	w.RunFor(1000 * core.Millisecond)
	require.Equal(t, []core.NodeID{1}, w.Leaders(), "heartbeats need no write")

	lost := w.Propose(1, "set x 5")
	require.Equal(t, core.NodeStuck{Node: 1}, w.Effects[len(w.Effects)-1])
	require.True(t, w.Node(1).Stuck() && w.Node(1).Frozen() && !w.Node(1).Paused())
	clock, since, sent := w.Node(1).Clock(), w.C.Now(), len(coretest.Of[core.MessageSent](w.Effects))
	w.RunUntil(func() bool { return len(w.Leaders()) == 2 })
	for _, fx := range coretest.Of[core.MessageSent](w.Effects)[sent:] {
		require.NotEqual(t, core.NodeID(1), fx.Message.From())
	}
	require.Equal(t, clock, w.Node(1).Clock())
	waits := w.Message(func(m *core.Message) bool { return m.To() == 1 })
	for _, e := range []core.Event{
		core.Tick{Node: 1, Count: 1}, core.Ready{Node: 1}, core.Campaign{Node: 1}, core.Propose{Node: 1, Request: "set x 6"},
		core.Read{Node: 1, Key: "x"}, core.TakeSnapshot{Node: 1}, core.ForgetLeader{Node: 1},
	} {
		w.requireRefused(e, e.String()+": S1 is stuck in a write, because its disk hangs; make the disk work again first")
	}
	w.requireRefused(core.Deliver{Msg: waits.ID}, core.Deliver{Msg: waits.ID}.String()+": the message must wait: S1 is stuck in a write, because its disk hangs; make the disk work again first")
	w.requireRefused(core.Crash{Node: 1, How: core.CrashClean}, "crash 1 how=clean: S1 cannot finish its writes, because its disk hangs; make the disk work again first, or choose another kind of crash")

	w.Do(unhang(1))
	require.Equal(t, clock+w.C.Now()-since, w.Node(1).Clock(), "the ticks it missed are lost")
	w.RunUntil(func() bool { return len(w.Leaders()) == 1 && w.Results[lost].Outcome != core.Pending })
	require.False(t, w.Node(1).IsLeader())
	require.Equal(t, core.Refused, w.Results[lost].Outcome)
}

// A node may need its disk without any input: to start an election, it saves its vote.
func TestFollowerIsStuckWhenItWantsToVote(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.Do(hang(1))
	require.Empty(t, coretest.Of[core.NodeStuck](w.Effects))
	w.Do(core.Tick{Node: 1, Count: 1000})
	require.True(t, w.Node(1).Stuck())
	timeout := w.Node(1).Clock()
	require.Less(t, timeout, 300*core.Millisecond, "it does not tick while it is stuck")
	require.Equal(t, timeout, w.C.Now())
	require.False(t, w.Next(), "nothing happens by itself")
	w.Do(unhang(1))
	w.RunUntil(func() bool { return len(w.Leaders()) == 1 })
	require.Equal(t, timeout, w.C.Now())
}

func TestCrashWhileTheDiskHangsLosesWhatWaited(t *testing.T) {
	t.Parallel()
	for _, mode := range []option{with(async), with(func(*core.Options) {})} {
		w := ledWorld(t, 1, mode)
		w.Do(hang(1))
		w.Propose(1, "set x 5")
		if w.Node(1).HasReady() {
			w.Do(core.Ready{Node: 1})
		}
		records, _ := w.Node(1).NextWrite()
		require.Equal(t, 1, records)
		for keep := range 2 {
			e := core.Crash{Node: 1, How: core.CrashTorn, Keep: keep}
			w.requireRefused(e, e.String()+": the disk of S1 hangs, so there is no write that a crash could tear; choose another kind of crash")
		}
		w.Do(core.Crash{Node: 1})
		w.Do(core.Restart{Node: 1})
		require.Equal(t, core.Index(1), w.Node(1).State().Commit)
		require.Empty(t, w.Node(1).Unsaved())
		require.True(t, w.Node(1).DiskHangs(), "it hangs until it is told otherwise")
		require.False(t, w.Node(1).Frozen(), "reading goes on")
		w.Do(core.Campaign{Node: 1})
		w.Do(unhang(1))
		w.RunFor(100 * core.Millisecond)
		require.True(t, w.Node(1).IsLeader())
		w.requireValue("x", "-", 1)
	}
}

// If a pause and a hang overlap, the node is frozen until both have ended.
func TestPauseOfANodeWhoseDiskHangs(t *testing.T) {
	t.Parallel()
	wait := func(w *world) { w.Do(core.Wait{Until: w.C.Now() + 10*core.Millisecond}) } // shorter than any timer
	orders := map[string][]core.Event{
		"pause within the hanging": {hang(1), core.Pause{Node: 1}, core.Resume{Node: 1}, unhang(1)},
		"hanging within the pause": {core.Pause{Node: 1}, hang(1), unhang(1), core.Resume{Node: 1}},
		"pause first":              {core.Pause{Node: 1}, hang(1), core.Resume{Node: 1}, unhang(1)},
		"hanging first":            {hang(1), core.Pause{Node: 1}, unhang(1), core.Resume{Node: 1}},
	}
	for name, events := range orders {
		t.Run("synchronous, "+name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 1)
			w.Do(core.Propose{Node: 1, Request: "set x 5"})
			clock, began := w.Node(1).Clock(), w.C.Now()
			for i, e := range events {
				w.Do(e)
				if i < len(events)-1 {
					require.True(t, w.Node(1).Frozen())
					_, timed := w.Node(1).Timer()
					require.False(t, timed)
					wait(w)
				}
			}
			require.False(t, w.Node(1).Frozen())
			require.Equal(t, clock+w.C.Now()-began, w.Node(1).Clock())
		})
		t.Run("asynchronous, "+name, func(t *testing.T) {
			t.Parallel()
			w := writing(t)
			appends, _ := w.Node(1).Pending()
			length := appends[0].Due - w.C.Now()
			for i, e := range events {
				w.Do(e)
				if i < len(events)-1 {
					write, _ := w.Node(1).NextOperations()
					require.Nil(t, write)
					wait(w)
				}
			}
			appends, _ = w.Node(1).Pending()
			require.Equal(t, w.C.Now()+length, appends[0].Due)
		})
	}
}

// A state machine on disk waits for the disk, but one in memory does not.
func TestAppliesWaitForTheDiskOnlyIfTheMachineIsOnIt(t *testing.T) {
	t.Parallel()
	for _, onDisk := range []bool{false, true} {
		w := ledWorld(t, 1, with(async), with(func(o *core.Options) { o.DurableMachine = onDisk }))
		w.Propose(1, "set x 5")
		w.RunUntil(func() bool { _, applies := w.Node(1).Pending(); return len(applies) > 0 })
		w.Do(hang(1))
		w.RunFor(100 * core.Millisecond)
		require.Equal(t, onDisk, w.Value(1, "x") == "-")
		w.Do(unhang(1))
		w.RunFor(100 * core.Millisecond)
		w.requireValue("x", "5", 1)
	}
}

// With synchronous writes, the node is stuck instead. A restart shows that nothing was
// written.
func TestADurableMachineIsNotWrittenWhileTheDiskHangs(t *testing.T) {
	t.Parallel()
	for _, onDisk := range []bool{false, true} {
		w := ledWorld(t, 3, with(func(o *core.Options) { o.DurableMachine = onDisk }))
		w.Propose(1, "set x 5")
		w.RunUntil(func() bool { return w.Node(1).State().Commit == 2 })
		require.Equal(t, core.Index(1), w.Node(2).State().Commit)
		w.Do(hang(2))
		require.False(t, w.Node(2).Stuck())
		w.RunFor(100 * core.Millisecond)
		require.Equal(t, onDisk, w.Node(2).Stuck())
		require.Equal(t, onDisk, w.Value(2, "x") == "-")
		w.Do(core.Crash{Node: 2})
		w.Do(core.Restart{Node: 2})
		w.requireValue("x", "-", 2)
		w.Do(unhang(2))
		w.RunFor(200 * core.Millisecond)
		w.requireValue("x", "5", 2)
	}
}

// The state machine may also lack entries that the disk knows to be committed.
func TestADurableMachineDoesNotCatchUpWhileTheDiskHangs(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 1, with(async), with(durable))
	w.Propose(1, "set x 5")
	w.RunUntil(func() bool {
		_, applies := w.Node(1).Pending()
		return w.Node(1).Saved().Commit == 2 && len(applies) > 0
	})
	w.Do(core.Crash{Node: 1})
	w.Do(hang(1))
	w.Do(core.Restart{Node: 1, Options: changed("async-storage-writes=false")})
	require.True(t, w.Node(1).Stuck())
	w.requireValue("x", "-", 1)
	w.Do(unhang(1))
	w.Settle()
	w.requireValue("x", "5", 1)
}

// Hanging disks are too rare in the random runs of
// TestCloneAnswersLikeTheOriginalAndSharesNothingWithIt.
func TestCopyOfAClusterWithADiskThatHangs(t *testing.T) {
	t.Parallel()
	for _, mode := range []option{with(async), with(func(*core.Options) {})} {
		w := ledWorld(t, 3, mode)
		w.Do(hang(1))
		w.Propose(1, "set x 5")
		w.RunFor(400 * core.Millisecond)
		same := w.clone()
		require.Equal(t, w.dump(), same.dump())
		for _, each := range []*world{w, same} {
			each.Do(unhang(1))
			each.RunFor(400 * core.Millisecond)
		}
		require.Equal(t, w.dump(), same.dump())
		require.Empty(t, core.CloneDifference(w.C, same.C))
	}
}

// Raft cannot start an election until the snapshot is written. The node's clock would tick
// forever for a timer that never fires.
func TestNodeWhoseSnapshotWaitsForTheDiskHasNoTimer(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(async))
	fallBehind(w)
	w.Do(hang(3))
	w.RunUntil(func() bool {
		appends, _ := w.Node(3).Pending()
		return slices.ContainsFunc(appends, func(op *core.Operation) bool { _, installs := op.Snapshot(); return installs })
	})
	w.Do(core.Crash{Node: 1})
	w.Do(core.Crash{Node: 2})
	_, timed := w.Node(3).Timer()
	require.False(t, timed)
	for range 10 {
		w.Next()
	}
	require.False(t, w.Next(), "nothing happens by itself")

	w.Do(unhang(3))
	w.RunUntil(func() bool { return w.Node(3).State().Role == core.Candidate })
	w.requireValue("x", "5", 3)
}

func TestLimitOnMessagesNamesAHungDiskAndAWayOut(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 1, with(async))
	w.Do(core.Crash{Node: 1})
	w.Do(core.Restart{Node: 1})
	w.Do(hang(1))
	var err error
	for range core.InFlightMax + 1 { // Each vote for itself waits for a write.
		if _, err = w.C.Do(core.Campaign{Node: 1}); err == nil {
			_, err = w.C.Do(core.Ready{Node: 1})
		}
	}
	const advice = "writes are waiting for the disk of S1, which is too many to continue; crash S1, or go back"
	require.ErrorIs(t, err, core.ErrLimit)
	require.ErrorContains(t, err, advice)
	_, err = w.C.Do(core.Propose{Node: 1, Request: "set x 1"})
	require.ErrorContains(t, err, advice)

	for _, e := range []core.Event{core.Crash{Node: 1}, unhang(1), core.Restart{Node: 1}, core.Campaign{Node: 1}, core.Ready{Node: 1}} {
		_, err = w.C.Do(e)
		require.NoError(t, err)
	}
}

func TestClonesShareAQueueOfWritesWithoutAffectingEachOther(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(async))
	w.Do(hang(1))
	for range 5 { // The array then has room for more.
		w.Propose(1, "set x 1")
		w.Do(core.Ready{Node: 1})
	}
	clone, err := w.C.Clone()
	require.NoError(t, err)
	writes := func(c *core.Cluster) []*core.Operation { appends, _ := c.Nodes()[0].Pending(); return appends }
	require.Same(t, &writes(w.C)[0], &writes(clone)[0])

	w.Propose(1, "set x 2")
	w.Do(core.Ready{Node: 1})
	want := slices.Clone(writes(w.C))
	for _, events := range [][]core.Event{
		{core.Propose{Node: 1, Request: "set x 3"}, core.Ready{Node: 1}},
		{unhang(1), core.Crash{Node: 1, How: core.CrashTorn}},
	} {
		other, err := clone.Clone()
		require.NoError(t, err)
		for _, e := range events {
			_, err = other.Do(e)
			require.NoError(t, err)
		}
		require.True(t, slices.Equal(want, writes(w.C)), "%v", events)
	}
}
