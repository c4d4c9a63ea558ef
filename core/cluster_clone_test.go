package core_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/tools/suite"
)

// clone returns a world with a clone of the cluster and the trace so far.
func (w *world) clone() *world {
	c, err := w.C.Clone()
	require.NoError(w.T, err)
	require.Empty(w.T, core.CloneDifference(w.C, c))
	clone := *w.World
	clone.C = c
	clone.Effects, clone.Events = slices.Clone(w.Effects), slices.Clone(w.Events)
	clone.Results, clone.Cut = maps.Clone(w.Results), maps.Clone(w.Cut)
	w2 := &world{World: &clone, trace: slices.Clone(w.trace), sent: maps.Clone(w.sent), observe: w.observe}
	clone.Observe = w2.note
	return w2
}

// requireReplay requires that the same events on an empty cluster have the same result.
func (w *world) requireReplay(options []option) {
	again := emptyWorld(w.T, options...)
	for _, e := range w.Events {
		again.Do(e)
	}
	require.Equal(w.T, string(again.trace), string(w.trace))
	require.Equal(w.T, again.dump(), w.dump())
}

// cloneOptions draws options that change what Clone has to copy.
func cloneOptions(t *rapid.T) []option {
	options := someOptions(t)
	if rapid.IntRange(0, 3).Draw(t, "lease") == 0 {
		options = append(options, with(func(o *core.Options) { o.CheckQuorum, o.LeaseReads = true, true }))
	}
	return options
}

// cloneWorld draws the situation in which a run starts. Random events alone rarely lead
// to these situations, because they soon depose every leader.
func cloneWorld(t *rapid.T, options []option) *world {
	nodes := rapid.SampledFrom([]int{1, 2, 3, 3, 4, 5}).Draw(t, "nodes")
	scene := rapid.SampledFrom([]int{0, 0, 1, 2, 3, 3, 4, 5, 6}).Draw(t, "scene")
	if nodes < 3 || scene == 0 {
		return newWorld(t, nodes, options...)
	}
	last := core.NodeID(nodes)
	w := emptyWorld(t, options...)
	if scene == 1 { // a learner
		w.Do(core.AddNodes{Count: nodes, Voters: coretest.IDs(nodes - 1), Learners: []core.NodeID{last}})
		w.Elect(1)
		return w
	}
	w.Do(core.AddNodes{Count: nodes, Voters: coretest.IDs(nodes)})
	w.Elect(1)
	switch scene {
	case 2: // a joint configuration
		w.Do(core.ProposeConfChange{Node: 1, Change: core.ConfChange{
			Changes: fmt.Sprintf("r%d l%d", last, last), Transition: core.TransitionExplicit}})
		w.Settle()
	case 3: // a follower that needs a snapshot
		w.Do(core.Crash{Node: last})
		for range 3 {
			w.Do(core.Propose{Node: 1, Request: "append x a"})
			w.Settle()
		}
		w.Do(core.TakeSnapshot{Node: 1})
		w.Do(core.Compact{Node: 1, Index: w.Node(1).Applied()})
		w.Do(core.Restart{Node: last})
		w.Keep = ofType(raftpb.MsgSnap)
		w.Do(core.Tick{Node: 1, Count: w.Node(1).Options().HeartbeatTick})
		w.Settle()
	case 4: // more than a follower may be sent
		for range 3 {
			w.Do(core.Propose{Node: 1, Request: "append x a"})
		}
	case 5: // reads that wait for a quorum
		w.Do(core.Read{Node: 1, Key: "x"})
		w.Do(core.Read{Node: 2, Key: "x"})
		w.Do(core.Ready{Node: 2})
	case 6: // a leadership transfer to a node that is down
		w.Do(core.Crash{Node: last})
		w.Do(core.TransferLeader{Node: 1, To: last})
	}
	return w
}

// situations counts the situations of nodes when a cluster is copied.
type situations map[string]int

func (s situations) note(c *core.Cluster) {
	is := func(what string, so bool) {
		if so {
			s[what]++
		}
	}
	is("message in flight", len(c.InFlight()) > 0)
	is("answer of a thread in flight", slices.ContainsFunc(c.InFlight(), isLocal))
	is("client under way", func() bool {
		for _, cl := range c.Clients() {
			if _, waits := cl.Waiting(); waits {
				return true
			}
		}
		return false
	}())
	for _, n := range c.Nodes() {
		if !n.Up() {
			is("down", true)
			continue
		}
		m := n.Membership()
		is(n.State().Role.String(), true)
		appends, applies := n.Pending()
		is("pending write", len(appends) > 0)
		is("pending apply", len(applies) > 0)
		is("paused", n.Paused())
		is("learner", slices.Contains(m.Learners, n.ID()))
		is("joint configuration", len(m.Outgoing) > 0)
		is("something is ready", n.HasReady())
		is("unsaved entry", len(n.Unsaved()) > 0)
		is("compacted log", func() bool { purged, _ := n.Disk().LogState(); return purged.Index > 0 }())
		is("leader in transfer", n.RaftStatus().LeadTransferee != 0)
		for h := range n.Waiting() {
			is("waiting read of a leader", h.Read() && n.IsLeader())
			is("waiting read of a follower", h.Read() && !n.IsLeader())
			is("waiting proposal", !h.Read())
		}
		for _, pr := range n.RaftStatus().Progress {
			is("paused inflights", pr.State == tracker.StateReplicate && pr.Inflights.Full() && pr.IsPaused())
			is("progress "+pr.State.String(), true)
		}
	}
}

// allSituations lists the situations that must all occur.
var allSituations = []string{
	"message in flight", "answer of a thread in flight", "down", "leader", "candidate", "pre-candidate", "follower", "learner", "joint configuration",
	"something is ready", "unsaved entry", "compacted log", "leader in transfer", "waiting read of a leader",
	"waiting read of a follower", "waiting proposal", "paused inflights", "progress StateProbe", "progress StateReplicate",
	"progress StateSnapshot",
}

// A clone responds like the original, and events on another clone affect neither.
func TestCloneAnswersLikeTheOriginalAndSharesNothingWithIt(t *testing.T) {
	t.Parallel()
	const eventsAfter = 60
	met := situations{}
	roundsMax := 8 // Some situations are rare.
	if !suite.IsFull() {
		roundsMax = 1
	}
	for round := 0; round < roundsMax && !met.all(); round++ {
		suite.Check(t, func(t *rapid.T) {
			rapid.SliceOfN(rapid.Uint64(), round, round).Draw(t, "skipped") // so that rounds differ even with a fixed seed
			options := cloneOptions(t)
			w := cloneWorld(t, options)
			met.note(w.C)
			w = w.clone() // the original is gone and must not be needed
			before := rapid.SampledFrom([]int{0, 3, 10, 30, 100}).Draw(t, "events before")
			for _, choice := range rapid.SliceOfN(rapid.Uint64(), before, before).Draw(t, "before") {
				w.chaos(choice)
			}
			met.note(w.C)
			same := w.clone()
			other := same.clone()
			for _, choice := range rapid.SliceOfN(rapid.Uint64(), eventsAfter, eventsAfter).Draw(t, "after") {
				w.chaos(choice)
				same.chaos(choice)
				other.chaos(choice>>16 ^ choice)
			}
			require.Equal(t, string(w.trace), string(same.trace))
			require.Equal(t, w.Events, same.Events)
			require.Empty(t, core.CloneDifference(w.C, same.C))
			require.Equal(t, w.dump(), same.dump())
			w.requireReplay(options)
			other.requireReplay(options)
		})
	}
	if suite.IsFull() {
		requireAll(t, met)
	}
}

// A run can continue with a clone at any moment, without a difference.
func TestRunThatChangesToACopyAtAnyMomentIsTheSame(t *testing.T) {
	t.Parallel()
	const events = 60
	suite.Check(t, func(t *rapid.T) {
		options := cloneOptions(t)
		w := cloneWorld(t, options)
		var left []*world
		var then []string
		for _, choice := range rapid.SliceOfN(rapid.Uint64(), events, events).Draw(t, "choices") {
			if choice%8 == 0 {
				left, then = append(left, w), append(then, w.dump())
				w = w.clone()
			}
			w.chaos(choice / 8)
		}
		w.requireReplay(options)
		for i, old := range left {
			require.Equal(t, then[i], old.dump(), "the cluster that was left does not change")
		}
	})
}

// Clones share the messages in raft's queues.
func TestQueuedMessagesNeverChange(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		options := cloneOptions(t)
		if rapid.Bool().Draw(t, "shared") {
			options = append(options, with(func(o *core.Options) { o.Breaks = core.BreaksOf(core.BreakMessagesShared) }))
		}
		w := cloneWorld(t, options)
		queued := map[*raftpb.Message][]byte{}
		for _, choice := range rapid.SliceOfN(rapid.Uint64(), eventsPerRun, eventsPerRun).Draw(t, "choices") {
			for _, n := range w.C.Nodes() {
				messages := n.Unsent()
				if n.Up() {
					n.Internals().KeepsRead(func(m *raftpb.Message) bool { messages = append(messages, m); return false })
				}
				for _, m := range messages {
					if _, known := queued[m]; !known {
						queued[m] = marshal(t, m)
					}
				}
			}
			w.chaos(choice)
		}
		for m, before := range queued {
			require.Equal(t, before, marshal(t, m))
		}
	})
}

// all reports whether every situation has occurred.
func (s situations) all() bool {
	for _, what := range allSituations {
		if s[what] == 0 {
			return false
		}
	}
	return true
}

func requireAll(t *testing.T, met situations) {
	for _, what := range allSituations {
		require.NotZero(t, met[what], "%s: all that was met is %v", what, met)
	}
}

func TestCloneOfAnEmptyClusterTakesNodesOfItsOwn(t *testing.T) {
	t.Parallel()
	w := emptyWorld(t)
	copied := w.clone()
	copied.Do(core.AddNodes{Count: 2, Voters: coretest.IDs(2)})
	copied.Elect(1)
	require.Empty(t, w.C.Nodes())
	require.Equal(t, emptyWorld(t).dump(), w.dump())
}

// The effects of the last event belong to the original cluster.
func TestCloneLeavesTheEffectsOfTheLastEventAlone(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3)
	effects, err := w.C.Do(core.Campaign{Node: 1})
	require.NoError(t, err)
	before := string(core.AppendTrace(nil, 1, 0, core.Campaign{Node: 1}, effects))
	copied := w.clone()
	copied.Do(core.Crash{Node: 1})
	require.Equal(t, before, string(core.AppendTrace(nil, 1, 0, core.Campaign{Node: 1}, effects)))
}

func TestNodeThatIsDownStaysDownInTheCopyWithItsReason(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.Propose{Node: 1, Request: "set x 1"})
	w.Settle()
	w.Do(core.Crash{Node: 2})
	copied := w.clone()
	copied.Do(core.Restart{Node: 2})
	require.False(t, w.Node(2).Up())
	copied.Settle()
	copied.RunUntil(func() bool { return copied.Value(2, "x") == "1" })
	require.False(t, w.Node(2).Up())
}

// Two clusters deliver the same message. S3 replaces entries of an old term with those of
// the message: raft keeps the message's slice and appends the entries of another message
// to it.
func TestOneMessageDeliveredInTwoClustersKeepsItsEntries(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 5)
	w.Do(core.Propose{Node: 1, Request: "set x old"})
	w.Do(core.Ready{Node: 1})
	w.Do(core.Deliver{Msg: w.Message(to(3)).ID})
	w.Do(core.Ready{Node: 3})
	w.Cut = map[core.NodeID]bool{1: true, 3: true}
	w.Settle()
	w.Lose = ofType(raftpb.MsgApp) // commits none of S2's entries
	w.Elect(2)
	for i := range 4 {
		w.Do(core.Propose{Node: 2, Request: fmt.Sprintf("set a %d", i)})
	}
	w.Settle()
	w.Cut = map[core.NodeID]bool{}
	for range 2 { // two heartbeats; S2 answers each response with the entries that S3 lacks
		w.Do(core.Tick{Node: 2, Count: 50})
		w.Do(core.Ready{Node: 2})
		w.Do(core.Deliver{Msg: w.Message(to(3)).ID})
		w.Do(core.Ready{Node: 3})
	}
	answer := func(m *core.Message) bool { return m.To() == 2 && m.From() == 3 }
	w.Do(core.Deliver{Msg: w.Message(answer).ID})
	w.Do(core.Ready{Node: 2})
	require.Len(t, w.Message(to(3)).Raft.GetEntries(), 5)

	copied := w.clone()
	require.Same(t, w.Message(to(3)), copied.Message(to(3)))
	for i, one := range []*world{w, copied} {
		one.Do(core.Propose{Node: 2, Request: fmt.Sprintf("set b %d", i)})
		one.Do(core.Deliver{Msg: one.Message(answer).ID})
		one.Do(core.Ready{Node: 2})
		for range 2 {
			one.Do(core.Deliver{Msg: one.Message(to(3)).ID})
		}
		require.Len(t, one.Node(3).Unsaved(), 6)
	}
	for i, one := range []*world{w, copied} {
		require.Equal(t, fmt.Sprintf("set b %d", i), string(one.Node(3).Unsaved()[5].GetData()))
		one.Lose = nil
		one.Do(core.Tick{Node: 2, Count: 50})
		one.Settle()
		one.requireValue("b", fmt.Sprint(i), 1, 2, 3, 4, 5)
	}
}

func to(id core.NodeID) func(*core.Message) bool {
	return func(m *core.Message) bool { return m.To() == id }
}

func TestTimeoutThatWasSetIsCopied(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	w.Do(core.SetTimeout{Node: 2, Ticks: 5})
	copied := w.clone()
	copied.Do(core.SetTimeout{Node: 2, Ticks: 9})
	for want, one := range map[int]*world{5: w, 9: copied} {
		timer, _ := one.Node(2).Timer()
		require.Equal(t, want, timer.Total)
		require.Empty(t, one.Do(core.Tick{Node: 2, Count: want - 1}))
		require.NotEmpty(t, one.Do(core.Tick{Node: 2, Count: 1}))
	}
}

// The snapshot that a node started with is copied, and so is the state machine restored
// from it.
// Such a machine has the Clone of fsm.KV, whose copy would apply what the machine refuses.
func TestMachineThatEmbedsAnotherIsCopiedWhole(t *testing.T) {
	t.Parallel()
	c := faultyCluster(t)
	for _, e := range []core.Event{
		core.AddNodes{Count: 1, Voters: coretest.IDs(1)}, core.Campaign{Node: 1}, core.Ready{Node: 1}, core.Ready{Node: 1},
		core.Propose{Node: 1, Request: "set x 5"}, core.Ready{Node: 1}, core.Ready{Node: 1}, core.Propose{Node: 1, Request: "set x error"},
	} {
		_, err := c.Do(e)
		require.NoError(t, err)
	}
	same, err := c.Clone()
	require.NoError(t, err)
	for _, each := range []*core.Cluster{c, same} {
		value, _ := each.Nodes()[0].Get("x")
		require.Equal(t, "5", value)
		for range 2 {
			_, err := each.Do(core.Ready{Node: 1})
			require.NoError(t, err)
		}
		require.Equal(t, "the state machine failed: out of paper", each.Nodes()[0].DownReason())
	}
}

func TestClusterThatStartedFromASnapshotIsCopied(t *testing.T) {
	t.Parallel()
	w := indexedWorld(t, "append x a", with(queued))
	copied := w.clone()
	for i, one := range []*world{w, copied} {
		one.Elect(1)
		one.Propose(1, []string{"append x b", "append x c"}[i])
		one.Settle()
		one.beat()
	}
	w.requireValue("x", "ab", 1, 2, 3)
	copied.requireValue("x", "ac", 1, 2, 3)
	copied.Do(core.AddNodes{Count: 1})
	require.Len(t, w.C.Nodes(), 3)
}
