package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// Raft dissertation §6.4.
func TestReadSeesWhatWasCommittedBefore(t *testing.T) {
	t.Parallel()
	for _, node := range coretest.IDs(3) {
		w := ledWorld(t, 3)
		missing := w.Read(node, "x")
		w.Settle()
		require.Equal(t, "answered not found", w.Result(missing))
		w.Propose(1, "set x 5")
		w.Settle()
		found := w.Read(node, "x")
		require.Equal(t, "pending", w.Result(found))
		w.Settle()
		require.Equal(t, "answered 5", w.Result(found))
		require.Len(t, diskLog(t, w.Node(1)), 2, "a read is no entry")
	}
}

// raft.stepFollower logs that it drops the read, but raft.stepCandidate does not. Neither
// changes anything.
func TestReadWithoutALeaderIsRefused(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		role     core.Role
		prevote  bool
		campaign bool
		logged   []string
	}{
		{role: core.Follower, logged: []string{"2 no leader at term 0; dropping index reading msg"}},
		{role: core.Candidate, campaign: true},
		{role: core.PreCandidate, campaign: true, prevote: true},
	} {
		t.Run(row.role.String(), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, 3, with(func(o *core.Options) { o.PreVote = row.prevote }))
			if row.campaign {
				w.Do(core.Campaign{Node: 2})
			}
			require.Equal(t, row.role, w.Node(2).State().Role)
			before := w.dumpOf(2)
			effects := w.Do(core.Read{Node: 2, Key: "x"})
			require.Equal(t, "refused: raft knows no leader and silently dropped the read", w.Node(2).Asked().Result().String())
			require.Equal(t, before, w.dumpOf(2))
			var logged []string
			for _, fx := range coretest.Of[core.Logged](effects) {
				logged = append(logged, fx.Line)
			}
			require.Equal(t, row.logged, logged)
		})
	}
}

func TestReadWaitsForAMajority(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Cut[2], w.Cut[3] = true, true
	h := w.Read(1, "x")
	w.Settle()
	require.Equal(t, "pending", w.Result(h))
	delete(w.Cut, 2)
	w.RunFor(100 * core.Millisecond)
	require.Equal(t, "answered not found", w.Result(h))
}

// A deposed leader that does not know it must not answer a read, because its local value
// is stale.
func TestDeposedLeaderDoesNotAnswerReads(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Propose(1, "set x old")
	w.Settle()
	w.Cut[1] = true
	w.Elect(2)
	w.Propose(2, "set x new")
	w.Settle()
	require.True(t, w.Node(1).IsLeader())
	h := w.Read(1, "x")
	w.Settle()
	require.Equal(t, "pending", w.Result(h))
	w.requireValue("x", "old", 1)
	w.requireValue("x", "new", 2, 3)
}

// A follower that knows the read index waits until it has applied that entry.
func TestFollowerAnswersOnceItHasAppliedTheReadIndex(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Lose = ofType(raftpb.MsgApp)
	w.Cut[3] = true
	w.Propose(1, "set x 5")
	w.Settle()
	w.Lose = nil
	delete(w.Cut, 3)
	// The leader commits the entry with S3, and S2 asks for the key before it has the
	// entry.
	w.Do(core.Tick{Node: 1, Count: 50})
	w.Cut[2] = true
	w.Settle()
	require.EqualValues(t, 2, w.Node(1).State().Commit)
	delete(w.Cut, 2)
	w.Lose = ofType(raftpb.MsgApp)
	h := w.Read(2, "x")
	w.Settle()
	require.EqualValues(t, 1, w.Node(2).Applied())
	require.Equal(t, "pending", w.Result(h))
	w.Lose = nil
	w.RunFor(200 * core.Millisecond)
	require.Equal(t, "answered 5", w.Result(h))
}

// The follower has nothing else to do after it has installed the snapshot.
func TestFollowerAnswersAReadOnceASnapshotBringsItsIndex(t *testing.T) {
	t.Parallel()
	for _, mode := range []option{with(async), with(func(*core.Options) {})} {
		w := ledWorld(t, 3, mode)
		fallBehind(w)
		w.Keep = ofType(raftpb.MsgSnap)
		w.beat()
		w.beat()
		snapshot := w.messageOf(raftpb.MsgSnap)
		read := w.Read(3, "x")
		w.Settle()
		require.Equal(t, "pending", w.Result(read))
		w.Deliver(snapshot)
		w.Finish(3)
		require.Equal(t, "answered 5", w.Result(read))
	}
}

func TestDuplicatedReadIsAnsweredOnce(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	h := w.Read(2, "x")
	w.Do(core.Ready{Node: 2})
	w.Do(core.Duplicate{Msg: w.messageOf(raftpb.MsgReadIndex).ID})
	w.Settle()
	require.Equal(t, "answered not found", w.Result(h))
}

// The library does not report lost reads.
func TestLostReadStaysPending(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	h := w.Read(2, "x")
	w.Do(core.Ready{Node: 2})
	w.Do(core.Drop{Msg: w.messageOf(raftpb.MsgReadIndex).ID})
	w.RunFor(2000 * core.Millisecond)
	require.Equal(t, "pending", w.Result(h))
}

// raft.ReadOnlyLeaseBased: the leader trusts its lease and does not ask the others.
func TestLeaseReadNeedsNoMessages(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(func(o *core.Options) { o.CheckQuorum, o.LeaseReads = true, true }))
	w.Propose(1, "set x 5")
	w.Settle()
	before := len(w.sent)
	h := w.Read(1, "x")
	w.Do(core.Ready{Node: 1})
	require.Equal(t, "answered 5", w.Result(h))
	require.Len(t, w.sent, before)
}

func TestMessagesNameTheReadThatTheyAreAbout(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	h := w.Read(3, "x")
	w.Do(core.Ready{Node: 3})
	id, ok := w.messageOf(raftpb.MsgReadIndex).ReadOf()
	require.True(t, ok)
	require.Equal(t, h, id)
	w.Do(core.Tick{Node: 1, Count: 50})
	w.Do(core.Ready{Node: 1})
	_, ok = w.messageOf(raftpb.MsgHeartbeat).ReadOf()
	require.False(t, ok)
}
