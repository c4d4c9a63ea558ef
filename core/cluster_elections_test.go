package core_test

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// lead reports whether exactly one node leads.
func (w *world) lead() bool { return len(w.Leaders()) == 1 }

// agree reports whether all nodes that are up know the same leader.
func (w *world) agree() bool {
	var leader core.NodeID
	for _, n := range w.C.Nodes() {
		id, known := n.Leader()
		if !n.Up() {
			continue
		}
		if !known || (leader != 0 && id != leader) {
			return false
		}
		leader = id
	}
	return true
}

// Raft paper §5.2.
func TestFirstElectionEndsWithOneLeaderWhomAllFollow(t *testing.T) {
	t.Parallel()
	for nodes := range 9 {
		w := newWorld(t, nodes+1, seed(uint64(nodes)))
		w.RunUntil(func() bool { return w.lead() && w.agree() })
		leader := w.Leaders()[0]
		for _, n := range w.C.Nodes() {
			require.Equal(t, w.Node(leader).State().Term, n.State().Term)
			id, known := n.Leader()
			require.True(t, known)
			require.Equal(t, leader, id)
			require.Equal(t, n.ID() == leader, n.IsLeader())
		}
	}
}

func TestElectionTimeoutFiresWhenItIsPlantedAndNotBefore(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3)
	timer, ok := w.Node(1).Timer()
	require.True(t, ok)
	require.True(t, timer.Election)
	require.Equal(t, timer.Total, timer.Ticks)
	require.Equal(t, core.Time(timer.Ticks)*core.Millisecond, timer.Due)
	require.Empty(t, w.Do(core.Tick{Node: 1, Count: timer.Ticks - 1}))
	require.Equal(t, core.Follower, w.Node(1).State().Role)
	effects := w.Do(core.Tick{Node: 1, Count: 1})
	require.Equal(t, []core.TimerFired{{Node: 1, Election: true}}, coretest.Of[core.TimerFired](effects))
	require.Equal(t, core.State{Role: core.Candidate, Term: 1, Vote: 1}, w.Node(1).State())
	require.Equal(t, timer.Due, w.C.Now())
}

func TestLeaderIsElectedByAMajorityOnly(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 5)
	w.Cut[3], w.Cut[4], w.Cut[5] = true, true, true
	w.Do(core.Campaign{Node: 1})
	w.Settle()
	require.Equal(t, core.Candidate, w.Node(1).State().Role)
	votes := maps.Collect(w.Node(1).Votes())
	require.Equal(t, map[core.NodeID]bool{1: true, 2: true}, votes)
	delete(w.Cut, 3)
	w.Elect(1)
	require.EqualValues(t, 2, w.Node(1).State().Term)
}

// Raft paper §5.2: equal timeouts can split the vote repeatedly.
func TestEqualTimeoutsSplitTheVote(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, with(tight), latency(10_000, 10_000))
	for term := core.Term(1); term <= 4; term++ {
		w.RunUntil(func() bool { return w.Node(1).State().Term == term && w.Node(2).State().Term == term })
		w.RunUntil(func() bool { return len(w.C.InFlight()) == 0 })
		require.Empty(t, w.Leaders())
		require.EqualValues(t, 1, w.Node(1).State().Vote)
		require.EqualValues(t, 2, w.Node(2).State().Vote)
	}
	// A candidate restarts its timeout when it learns that it cannot win, 20 ms after it
	// asked for votes.
	require.Equal(t, 4*170*core.Millisecond, w.C.Now())
}

func TestNodeVotesOncePerTerm(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3)
	w.Do(core.Campaign{Node: 1})
	w.Do(core.Campaign{Node: 2})
	w.Settle()
	require.Equal(t, []core.NodeID{1}, w.Leaders())
	require.EqualValues(t, 1, w.Node(3).State().Vote)
}

func TestHigherTermWins(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Elect(2)
	require.Equal(t, []core.NodeID{2}, w.Leaders())
	require.Equal(t, core.Follower, w.Node(1).State().Role)
	require.EqualValues(t, 2, w.Node(1).State().Term)
}

// Raft paper §5.4.1.
func TestCandidateWithAStaleLogLoses(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Cut[3] = true
	w.Propose(1, "set x 1")
	w.Settle()
	delete(w.Cut, 3)
	w.Do(core.Crash{Node: 1})
	w.Do(core.Campaign{Node: 3})
	w.Settle()
	require.Equal(t, core.Candidate, w.Node(3).State().Role)
	for id, granted := range w.Node(3).Votes() {
		require.Equal(t, id == 3, granted, "vote of %v", id)
	}
	w.Elect(2)
}

func TestLeaderCrashBringsALeaderOfAHigherTermAndTheOldOneFollows(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3)
	w.RunUntil(w.lead)
	old := w.Leaders()[0]
	term := w.Node(old).State().Term
	w.Do(core.Crash{Node: old})
	w.RunUntil(w.lead)
	leader := w.Leaders()[0]
	require.NotEqual(t, old, leader)
	require.Greater(t, w.Node(leader).State().Term, term)
	w.Do(core.Restart{Node: old})
	w.RunUntil(func() bool { return w.agree() })
	id, _ := w.Node(old).Leader()
	require.Equal(t, leader, id)
	require.Equal(t, core.Follower, w.Node(old).State().Role)
}

func TestCutOffLeaderStepsDownWhenItComesBack(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Cut[1] = true
	w.RunUntil(func() bool { return len(w.Leaders()) == 2 })
	delete(w.Cut, 1)
	w.RunUntil(func() bool { return w.lead() && w.agree() })
	require.NotContains(t, w.Leaders(), core.NodeID(1))
}

// Raft dissertation §9.6.
func TestPreVoteKeepsTheTermOfAnIsolatedNode(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name    string
		options []option
		raised  bool
	}{
		{"with pre-vote", []option{with(preVote)}, false},
		{"without", nil, true},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3, row.options...)
			w.Cut[3] = true
			w.RunFor(3000 * core.Millisecond)
			require.Equal(t, row.raised, w.Node(3).State().Term > 1)
			if !row.raised {
				require.Equal(t, core.PreCandidate, w.Node(3).State().Role)
			}
			delete(w.Cut, 3)
			w.RunFor(1000 * core.Millisecond)
			require.Equal(t, row.raised, w.Node(w.Leaders()[0]).State().Term > 1)
		})
	}
}

// Raft dissertation §6.2.
func TestCheckQuorumMakesACutOffLeaderStepDown(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(checkQuorum))
	w.Cut[1] = true
	w.RunUntil(func() bool { return !w.Node(1).IsLeader() })
	require.LessOrEqual(t, w.C.Now(), 300*core.Millisecond)
	_, known := w.Node(1).Leader()
	require.False(t, known)

	w = ledWorld(t, 3)
	w.Cut[1] = true
	w.RunFor(1000 * core.Millisecond)
	require.True(t, w.Node(1).IsLeader(), "without CheckQuorum it would go on")
}

// Raft dissertation §3.10.
func TestLeadershipTransfer(t *testing.T) {
	t.Parallel()
	for _, asked := range []core.NodeID{1, 3} {
		w := ledWorld(t, 3)
		w.Do(core.TransferLeader{Node: asked, To: 2})
		w.Settle()
		require.Equal(t, []core.NodeID{2}, w.Leaders())
		require.EqualValues(t, 2, w.Node(2).State().Term)
	}
}

// raft.raft.tickHeartbeat aborts a transfer after ElectionTick. Until then, raft drops
// proposals.
func TestLeadershipTransferToADeadNodeIsGivenUp(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.Crash{Node: 2})
	w.Do(core.TransferLeader{Node: 1, To: 2})
	w.Settle()
	require.Equal(t, "refused: raft dropped the proposal", w.Result(w.Propose(1, "set x 1")))
	timer, _ := w.Node(1).Timer()
	require.Equal(t, 50, timer.Ticks)
	to, transfers := w.Node(1).Transferee()
	require.True(t, transfers)
	require.EqualValues(t, 2, to)

	require.Empty(t, coretest.Of[core.TransferAborted](w.Do(core.Tick{Node: 1, Count: 149})))
	aborted := w.Do(core.Tick{Node: 1, Count: 1})
	require.Equal(t, []core.TransferAborted{{Node: 1, To: 2}}, coretest.Of[core.TransferAborted](aborted))
	_, transfers = w.Node(1).Transferee()
	require.False(t, transfers)
	h := w.Propose(1, "set x 2")
	w.Settle()
	require.Equal(t, "answered ok", w.Result(h))
	require.Equal(t, []core.NodeID{1}, w.Leaders())
}

// The quorum check can be due before the next heartbeat. Then the timer must end there.
func TestTimerOfALeaderIsTheEarlierOfHeartbeatAndQuorumCheck(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name    string
		options option
		ticks   []int
	}{
		{"heartbeats alone", with(func(o *core.Options) { o.ElectionTick = 70 }), []int{50, 50, 50}},
		{"with check quorum", with(func(o *core.Options) { o.ElectionTick, o.CheckQuorum = 70, true }), []int{50, 20, 30}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 1, row.options)
			for _, want := range row.ticks {
				timer, ok := w.Node(1).Timer()
				require.True(t, ok)
				require.False(t, timer.Election)
				require.Equal(t, want, timer.Ticks)
				require.Equal(t, 50, timer.Total)
				w.Do(core.Tick{Node: 1, Count: timer.Ticks})
				w.Settle()
			}
		})
	}
}

func TestHeartbeatsKeepFollowersFromCampaigning(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Lose = ofType(raftpb.MsgHeartbeat)
	w.RunUntil(func() bool { return w.Node(2).State().Term > 1 || w.Node(3).State().Term > 1 })
	require.LessOrEqual(t, w.C.Now(), 400*core.Millisecond)
	w = ledWorld(t, 3)
	w.RunFor(10_000 * core.Millisecond)
	require.Equal(t, []core.NodeID{1}, w.Leaders())
	require.EqualValues(t, 1, w.Node(3).State().Term)
}

func TestCampaignOfALeaderOrALearnerChangesNothing(t *testing.T) {
	t.Parallel()
	w := emptyWorld(t)
	w.Do(core.AddNodes{Count: 2, Voters: coretest.IDs(1), Learners: []core.NodeID{2}})
	w.Elect(1)
	for _, id := range coretest.IDs(2) {
		before := w.Node(id).State()
		require.Empty(t, kinds(w.Do(core.Campaign{Node: id})))
		require.Equal(t, before, w.Node(id).State())
	}
	_, ok := w.Node(2).Timer()
	require.False(t, ok, "a learner has no timer")
}

// A timeout that an event set holds until the node's term or role changes, or the node
// restarts.
func TestTimeoutThatWasSetFiresAndIsForgotten(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	drawn, _ := w.Node(2).Timer()
	effects := w.Do(core.SetTimeout{Node: 2, Ticks: 5})
	require.Equal(t, core.Effects{core.TimeoutSet{Node: 2, Before: drawn.Total, After: 5}}, effects)
	timer, _ := w.Node(2).Timer()
	require.Equal(t, 5, timer.Total)
	require.Equal(t, 5, timer.Ticks)
	require.Empty(t, w.Do(core.Tick{Node: 2, Count: 4}))
	fired := coretest.Of[core.TimerFired](w.Do(core.Tick{Node: 2, Count: 1}))
	require.Equal(t, []core.TimerFired{{Node: 2, Election: true}}, fired)
	require.Equal(t, core.Candidate, w.Node(2).State().Role)
	timer, _ = w.Node(2).Timer()
	require.GreaterOrEqual(t, timer.Total, 150, "drawn for the new term")

	for _, row := range []struct {
		name   string
		forget func(w *world)
		stays  bool
	}{
		{"nothing", func(*world) {}, true},
		{"a heartbeat", func(w *world) { w.Do(core.Tick{Node: 1, Count: 50}); w.Settle() }, true},
		{"another timeout elsewhere", func(w *world) { w.Do(core.SetTimeout{Node: 3, Ticks: 9}) }, true},
		{"another term", func(w *world) { w.Do(core.Campaign{Node: 3}); w.Settle() }, false},
		{"another role", func(w *world) { w.Do(core.Campaign{Node: 2}) }, false},
		{"a restart", func(w *world) { w.Do(core.Crash{Node: 2}); w.Do(core.Restart{Node: 2}) }, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := ledWorld(t, 3)
			before, _ := w.Node(2).Timer()
			w.Do(core.SetTimeout{Node: 2, Ticks: 5})
			row.forget(w)
			after, _ := w.Node(2).Timer()
			require.Equal(t, row.stays, after.Total == 5)
			if row.name == "a restart" {
				require.Equal(t, before.Total, after.Total, "what is drawn for a term is always the same")
			}
		})
	}
}

// If more ticks than the new timeout have already passed, it fires at the next tick.
func TestTimeoutThatIsOverFiresAtTheNextTick(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.Tick{Node: 2, Count: 100})
	w.Do(core.SetTimeout{Node: 2, Ticks: 7})
	require.Len(t, coretest.Of[core.TimerFired](w.Do(core.Tick{Node: 2, Count: 1})), 1)
}

// A pre-candidate repeats its campaign with the timeout that was set. raft must not
// collect more messages than the network can carry.
func TestShortTimeoutOfAPreCandidateFloodsNothing(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3, with(preVote))
	w.Do(core.Campaign{Node: 1})
	w.Do(core.SetTimeout{Node: 1, Ticks: 1})
	_, err := w.Try(core.Tick{Node: 1, Count: 10_000})
	require.ErrorIs(t, err, core.ErrLimit)
	w.Do(core.Tick{Node: 1, Count: 3000})
	w.Do(core.Ready{Node: 1})
	require.LessOrEqual(t, len(w.C.InFlight()), core.InFlightMax)
}

// No event changes the clock of a paused node.
func TestTimeoutOfAPausedNodeIsNotSet(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.Pause{Node: 2})
	w.requireRefused(core.SetTimeout{Node: 2, Ticks: 5}, "set-randomized-election-timeout 2 timeout=5: S2 is paused; resume it first")
}
