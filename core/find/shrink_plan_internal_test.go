package find

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// planOf returns a plan of events that are not about messages.
func planOf(events ...core.Event) plan {
	p := plan{config: core.Defaults()}
	for _, e := range events {
		p.steps = append(p.steps, step{event: e})
	}
	return p
}

// twoCampaigns leaves two requests for a vote in flight from S2 to each of S1 and S3.
var twoCampaigns = []core.Event{core.Campaign{Node: 2}, core.Ready{Node: 2}, core.Campaign{Node: 2}, core.Ready{Node: 2}}

func TestStepsFindTheirMessageWithoutItsID(t *testing.T) {
	c := runOf(t, twoCampaigns...).Cluster
	id := c.InFlight()[3].ID
	ref, ahead := newMessageRef(c, id, 1)
	require.Equal(t, messageRef{2, 3, raftpb.MsgVote, 1}, ref)
	require.Equal(t, []int{1}, ahead)
	events := func(id core.MsgID) []core.Event {
		return []core.Event{core.Deliver{Msg: id}, core.Deliver{Msg: id, Now: true}, core.Drop{Msg: id}, core.Duplicate{Msg: id}, core.Hold{Msg: id}, core.Release{Msg: id}}
	}
	for i, e := range events(core.MsgID{From: 9, Seq: 9}) {
		got, found := step{event: e, message: ref}.eventFor(c)
		require.True(t, found)
		require.Equal(t, events(id)[i], got)
		for _, missing := range []messageRef{{}, {2, 3, raftpb.MsgVote, 2}, {1, 3, raftpb.MsgVote, 0}, {2, 3, raftpb.MsgApp, 0}} {
			_, found = step{event: e, message: missing}.eventFor(c)
			require.False(t, found, "%v", missing)
		}
	}
}

func TestPlayingRecordsTheCausesOfEachStep(t *testing.T) {
	p := planOf(core.Campaign{Node: 2}, core.Ready{Node: 2}, core.Tick{Node: 3, Count: 1}, nil, core.Ready{Node: 3},
		core.SendSnapshot{Node: 3, To: 1}, core.Restart{Node: 3}, // both are skipped
		core.Crash{Node: 3}, core.Restart{Node: 3}, core.Campaign{Node: 3}, core.Ready{Node: 3})
	p.steps[3] = step{event: core.Deliver{Now: true}, message: messageRef{2, 3, raftpb.MsgVote, 0}}
	done, reached := p.run(&shrinker{initial: runOf(t), goal: func(*Run) bool { return false }})
	require.False(t, reached)
	var causes [][]int
	for _, s := range done.steps {
		causes = append(causes, s.causes)
	}
	require.Equal(t, [][]int{nil, {0}, nil, {1}, {2, 3}, nil, {5}, nil, {6, 7}}, causes)

	require.Equal(t, map[int]bool{0: true, 1: true, 3: true}, done.withDependants(0, 1), "step 4 has another cause")
	require.Equal(t, map[int]bool{1: true, 2: true, 3: true, 4: true}, done.withDependants(1, 2))
}

func TestRemovingASenderMovesLaterMessagesUp(t *testing.T) {
	p := planOf(core.Ready{Node: 1}, core.Ready{Node: 2}, core.Drop{})
	p.steps[2].message.nth, p.steps[2].earlierSenders = 3, []int{0, 0, 1}
	fewer := p.without(map[int]bool{0: true})
	require.Equal(t, []core.Event{core.Ready{Node: 2}, core.Drop{}}, fewer.events())
	require.Equal(t, 1, fewer.steps[1].message.nth)
}

func TestForwardedProposalsMoveToTheLeader(t *testing.T) {
	p := planOf(core.Propose{Node: 1, Request: "set a 1"}, core.Propose{Node: 3, Request: "set b 2"}, core.Deliver{}, core.Drop{}, core.Deliver{})
	p.steps[2].message, p.steps[3].message, p.steps[4].message = messageRef{1, 3, raftpb.MsgProp, 0}, messageRef{2, 1, raftpb.MsgProp, 0}, messageRef{3, 1, raftpb.MsgApp, 0}
	require.Equal(t, []core.Event{core.Propose{Node: 3, Request: "set b 2"}, core.Propose{Node: 3, Request: "set x 1"}, core.Drop{}, core.Deliver{}}, p.withoutForwarding().events())
}

func TestBreaksAreSwitchedOffEverywhere(t *testing.T) {
	withBreaks := func(ofAll, ofOne core.Breaks) plan {
		p := planOf(core.AddNodes{Count: 2}, core.AddNodes{Count: 1, Options: &core.Options{PreVote: true, Breaks: ofOne}})
		p.config.Options.Breaks = ofAll
		return p
	}
	some := core.BreaksOf(core.BreakVoteNotPersisted)
	for name, row := range map[string]struct{ ofAll, ofOne core.Breaks }{"none": {}, "of all nodes": {ofAll: some}, "of one node": {ofOne: some}} {
		t.Run(name, func(t *testing.T) {
			p := withBreaks(row.ofAll, row.ofOne)
			correct, broken := p.withoutBreaks()
			require.Equal(t, withBreaks(0, 0), correct)
			require.Equal(t, name != "none", broken)
			require.Equal(t, withBreaks(row.ofAll, row.ofOne), p, "the original stays as it is")
		})
	}
}

func TestPlansAreOrderedByEventsThenLengthThenAlphabet(t *testing.T) {
	plans := []plan{planOf(core.Crash{Node: 2}), planOf(core.Campaign{Node: 1}), planOf(core.Campaign{Node: 2}),
		planOf(core.Propose{Node: 1, Request: "append x abcdef"}), planOf(core.Crash{Node: 1}, core.Crash{Node: 2})}
	for i, a := range plans {
		for j, b := range plans {
			require.Equal(t, i < j, a.isSimpler(b), "%v and %v", a.events(), b.events())
		}
	}
}

func TestSettledVariantsKeepOnlyInputs(t *testing.T) {
	settled := func(add core.AddNodes, candidate core.NodeID) plan {
		p := planOf(add, core.Campaign{Node: candidate}, core.Crash{Node: 3})
		p.settles = true
		return p
	}
	add := core.AddNodes{Count: 2, Voters: []core.NodeID{1, 2}}
	p := planOf(add, core.Campaign{Node: 2}, core.Drop{}, core.Ready{Node: 2}, core.AppendThread{Node: 2}, core.ApplyThread{Node: 2}, core.Crash{Node: 3})
	p.steps[2].message.from = 2
	require.Equal(t, []plan{
		settled(add, 2),
		settled(core.AddNodes{Count: 2, Voters: []core.NodeID{1}, Learners: []core.NodeID{2}}, 1),
		settled(core.AddNodes{Count: 2, Voters: []core.NodeID{2}, Learners: []core.NodeID{1}}, 2),
	}, p.settledVariants())
}

func TestCompactionSurvivesTheRemovalOfEntries(t *testing.T) {
	c := runOf(t, core.Campaign{Node: 1}).Cluster
	for e := nextRoutineEvent(c); e != nil; e = nextRoutineEvent(c) {
		_, err := c.Do(e)
		require.NoError(t, err)
	}
	_, err := c.Do(core.TakeSnapshot{Node: 1})
	require.NoError(t, err)
	e, possible := step{event: core.Compact{Node: 1, Index: 16}}.eventFor(c)
	require.True(t, possible)
	require.Equal(t, core.Compact{Node: 1, Index: c.Nodes()[0].Applied()}, e)
	_, err = c.Do(e)
	require.NoError(t, err)
}
