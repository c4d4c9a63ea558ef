package core_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// askedForVote returns a world in which S2 has granted its vote to S1, but the write of
// the vote is pending.
func askedForVote(t *testing.T) *world {
	w := newWorld(t, 3, with(async))
	w.Do(core.Campaign{Node: 1})
	w.Finish(1)
	w.Do(core.Deliver{Msg: w.Message(func(m *core.Message) bool { return m.To() == 2 }).ID})
	w.Do(core.Ready{Node: 2})
	return w
}

func sentBy(w *world, id core.NodeID) []*core.Message {
	var list []*core.Message
	for _, m := range w.C.InFlight() {
		if m.From() == id {
			list = append(list, m)
		}
	}
	return list
}

// raft.Config.AsyncStorageWrites: responses are sent only after the write is durable.
func TestVoteLeavesOnlyWhenItIsOnDisk(t *testing.T) {
	t.Parallel()
	w := askedForVote(t)
	require.Empty(t, sentBy(w, 2))
	require.Equal(t, core.Vote{}, w.Node(2).Disk().Vote())
	appends, applies := w.Node(2).Pending()
	require.Len(t, appends, 1)
	require.Empty(t, applies)
	op := appends[0]
	require.Equal(t, core.OpID{Node: 2, Seq: 1}, op.ID)
	hard, saves := op.HardState()
	require.True(t, saves)
	require.Equal(t, core.HardState{Vote: core.Vote{Term: 1, Node: 1}}, hard)
	require.Equal(t, w.C.Now(), op.Queued)
	require.GreaterOrEqual(t, op.Due-op.Queued, 1*core.Millisecond)
	require.LessOrEqual(t, op.Due-op.Queued, 5*core.Millisecond)

	w.Do(core.AppendThread{Node: 2})
	require.Equal(t, op.Due, w.C.Now())
	require.Equal(t, core.Vote{Term: 1, Node: 1}, w.Node(2).Disk().Vote())
	require.Len(t, sentBy(w, 2), 1)
	require.Equal(t, raftpb.MsgVoteResp, sentBy(w, 2)[0].Raft.GetType())
}

func TestCrashBeforeTheWriteForgetsTheVoteAndNobodyHeardOfIt(t *testing.T) {
	t.Parallel()
	w := askedForVote(t)
	effects := w.Do(core.Crash{Node: 2})
	require.Equal(t, []core.EffectKind{core.KindNodeCrashed, core.KindOperationLost}, kinds(effects))
	w.Do(core.Restart{Node: 2})
	require.Equal(t, core.State{}, w.Node(2).State())
	require.Empty(t, sentBy(w, 2))
}

func TestCrashAfterTheWriteKeepsTheVoteThoughNobodyHeardOfIt(t *testing.T) {
	t.Parallel()
	w := askedForVote(t)
	effects := w.Do(core.Crash{Node: 2, How: core.CrashTorn, Keep: 1})
	require.Equal(t, []core.EffectKind{core.KindNodeCrashed, core.KindHardStateSaved, core.KindOperationLost}, kinds(effects))
	w.Do(core.Restart{Node: 2})
	require.Equal(t, core.State{Term: 1, Vote: 1}, w.Node(2).State())
	require.Empty(t, sentBy(w, 2))
}

// follower3 returns a world in which S1 has a pending write of three entries, which
// replace a conflicting one.
func follower3(t *testing.T, options ...option) *world {
	w := ledWorld(t, 3, options...)
	w.Cut[1] = true
	w.Propose(1, "set x lost")
	w.Settle()
	w.Elect(2)
	w.Propose(2, "set x early")
	w.Propose(2, "set x kept")
	w.Settle()
	clear(w.Cut)
	w.Do(core.Crash{Node: 1})
	w.Do(core.Restart{Node: 1})
	// When S1 responds to a heartbeat, the leader sends the entries that S1 lacks.
	n := w.Node(1)
	w.StepUntil(func() bool {
		if n.Options().AsyncStorageWrites {
			appends, _ := n.Pending()
			return len(appends) > 0 && len(appends[0].Entries) == 3
		}
		return len(n.Unsaved()) == 3
	}, func() { require.True(t, w.Next()) })
	return w
}

func terms(t *testing.T, w *world, id core.NodeID) []core.Term {
	var list []core.Term
	for _, e := range diskLog(t, w.Node(id)) {
		list = append(list, core.Term(e.GetTerm()))
	}
	return list
}

// A torn write keeps a prefix of the new entries. They replace the old entries from their
// first index on.
func TestTornWriteKeepsAPrefix(t *testing.T) {
	t.Parallel()
	for _, mode := range []struct {
		name string
		set  func(*core.Options)
	}{{"synchronous", func(*core.Options) {}}, {"asynchronous", async}} {
		for _, row := range []struct {
			keep int
			want []core.Term
		}{
			{0, []core.Term{1, 1}},
			{1, []core.Term{1, 2}},
			{2, []core.Term{1, 2, 2}},
			{3, []core.Term{1, 2, 2, 2}},
		} {
			t.Run(fmt.Sprint(mode.name, " keeps ", row.keep), func(t *testing.T) {
				t.Parallel()
				w := follower3(t, with(mode.set))
				require.Equal(t, []core.Term{1, 1}, terms(t, w, 1))
				before := w.Node(1).Disk().Vote()
				w.Do(core.Crash{Node: 1, How: core.CrashTorn, Keep: row.keep})
				require.Equal(t, row.want, terms(t, w, 1))
				require.Equal(t, before, w.Node(1).Disk().Vote())
				w.Do(core.Restart{Node: 1})
				w.RunUntil(func() bool { return w.Value(1, "x") == "kept" })
				require.Equal(t, terms(t, w, 2), terms(t, w, 1))
			})
		}
	}
}

func TestACleanStopFinishesWhatIsPending(t *testing.T) {
	t.Parallel()
	w := applying(t)
	w.Do(core.Crash{Node: 1, How: core.CrashClean})
	require.Equal(t, "answered ok", w.Result(core.HandleID{Node: 1, Seq: 1}))
	hard, _, err := w.Node(1).Disk().InitialState()
	require.NoError(t, err)
	require.EqualValues(t, 2, hard.GetCommit())
}

// A leader may commit an entry before its own write is durable, if a majority of the
// others has it (Raft dissertation §10.2.1).
func TestLeaderCommitsBeforeItsOwnWriteIsDone(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(async))
	h := w.Propose(1, "set x 5")
	w.Do(core.Ready{Node: 1})
	w.deliverAll()
	for _, id := range []core.NodeID{2, 3} {
		w.Do(core.Ready{Node: id})
		w.Do(core.AppendThread{Node: id})
	}
	w.deliverAll()
	last, err := w.Node(1).Disk().LastIndex()
	require.NoError(t, err)
	require.EqualValues(t, 1, last)
	require.EqualValues(t, 2, w.Node(1).State().Commit)
	// It applies the entry only after the entry is on its own disk.
	w.Do(core.Ready{Node: 1})
	_, applies := w.Node(1).Pending()
	require.Empty(t, applies)
	w.Finish(1)
	require.Equal(t, "answered ok", w.Result(h))
}

// The two threads of a node are independent, but each keeps its order.
func TestOperationsAreDoneInOrder(t *testing.T) {
	t.Parallel()
	w := asyncWorld(t, 1)
	w.Do(core.Campaign{Node: 1})
	w.Finish(1)
	for _, request := range []string{"set x 1", "set x 2"} {
		w.Propose(1, request)
		w.Do(core.Ready{Node: 1})
	}
	appends, _ := w.Node(1).Pending()
	require.Len(t, appends, 2)
	require.GreaterOrEqual(t, appends[1].Due-appends[0].Due, 1*core.Millisecond, "one after the other")
	require.Equal(t, appends[0].ID.Seq+1, appends[1].ID.Seq)
	w.Do(core.AppendThread{Node: 1})
	left, _ := w.Node(1).Pending()
	require.Equal(t, appends[1:], left)
	w.Finish(1)
	w.requireValue("x", "2", 1)
}

func TestBothModesLiveInOneCluster(t *testing.T) {
	t.Parallel()
	w := emptyWorld(t)
	w.Do(core.AddNodes{Count: 2, Voters: coretest.IDs(4)[:2]})
	options := core.Defaults().Options
	options.AsyncStorageWrites, options.DurableMachine = true, true
	w.Do(core.AddNodes{Count: 2, Options: &options})
	w.RunUntil(func() bool { return len(w.Leaders()) == 1 })
	leader := w.Leaders()[0]
	for _, changes := range []string{"v3", "v4"} {
		w.change(leader, changes)
		w.RunUntil(func() bool {
			return len(w.Node(leader).Membership().Voters) == int(changes[1]-'0')
		})
	}
	h := w.Propose(leader, "set x 5")
	w.RunUntil(func() bool { return w.Value(3, "x") == "5" && w.Value(4, "x") == "5" })
	require.Equal(t, "answered ok", w.Result(h))
}

func TestAWriteWithASnapshotIsKeptAsAWholeOrNotAtAll(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(async))
	w.Do(core.Crash{Node: 3})
	for range 5 {
		w.Propose(1, "append x a")
	}
	w.Settle()
	w.Do(core.TakeSnapshot{Node: 1})
	w.Do(core.Compact{Node: 1, Index: 6})
	w.Do(core.Restart{Node: 3})
	w.StepUntil(func() bool {
		appends, _ := w.Node(3).Pending()
		if len(appends) == 0 {
			return false
		}
		_, snapshot := appends[0].Snapshot()
		return snapshot
	}, func() { require.True(t, w.Next()) })
	w.requireRefused(core.Crash{Node: 3, How: core.CrashTorn, Keep: 1},
		"crash 3 how=torn keep=1: keep must be 0 or 2, because a write with a snapshot is kept whole or not at all")
	w.Do(core.Crash{Node: 3, How: core.CrashTorn, Keep: 2})
	require.EqualValues(t, 6, w.Node(3).Disk().SnapshotIndex())
	w.Do(core.Restart{Node: 3})
	w.requireValue("x", "aaaaa", 3)
}

// A crash tears the first write with records, even if an operation with only responses
// comes before it.
func TestTheFirstWriteThatHoldsAnythingIsTorn(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(async))
	toS2 := func() core.MsgID {
		return w.Message(func(m *core.Message) bool { return m.To() == 2 && m.Raft.GetType() == raftpb.MsgApp }).ID
	}
	w.Propose(1, "set x first")
	w.Do(core.Ready{Node: 1})
	w.Do(core.Duplicate{Msg: toS2()})
	w.Do(core.Deliver{Msg: toS2()})
	w.Do(core.Ready{Node: 2})
	w.Do(core.AppendThread{Node: 2})
	w.Do(core.Deliver{Msg: toS2()}) // the duplicate, which needs no write
	w.Do(core.Ready{Node: 2})
	w.Propose(1, "set x second")
	w.Do(core.Ready{Node: 1})
	w.Do(core.Deliver{Msg: toS2()})
	w.Do(core.Ready{Node: 2})
	appends, _ := w.Node(2).Pending()
	require.Len(t, appends, 2)
	require.Zero(t, appends[0].Records())
	records, whole := w.Node(2).NextWrite()
	require.Equal(t, 1, records)
	require.False(t, whole)
	effects := w.Do(core.Crash{Node: 2, How: core.CrashTorn, Keep: 1})
	require.Len(t, coretest.Of[core.EntriesAppended](effects), 1)
	lost := coretest.Of[core.OperationLost](effects)
	require.Len(t, lost, 2)
	require.Equal(t, []int{1, 0}, []int{lost[0].Kept, lost[1].Kept})
}

func TestAPausePostponesWritesAndApplies(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 1, with(async))
	w.Propose(1, "set x 1")
	w.Do(core.Ready{Node: 1})
	w.Do(core.AppendThread{Node: 1})
	w.Do(core.Ready{Node: 1})
	write, apply := w.Node(1).NextOperations()
	want := []core.Time{write.Due + 7*core.Millisecond, apply.Due + 7*core.Millisecond}
	w.Do(core.Pause{Node: 1})
	w.Do(core.Wait{Until: w.C.Now() + 7*core.Millisecond})
	w.Do(core.Resume{Node: 1})
	write, apply = w.Node(1).NextOperations()
	require.Equal(t, want, []core.Time{write.Due, apply.Due})
}
