package find

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/check"
)

// runOf returns a run of three voters after the events.
func runOf(t *testing.T, events ...core.Event) *Run {
	t.Helper()
	add := core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}}
	r, err := replay(core.Defaults(), nil, append([]core.Event{add}, events...))
	require.NoError(t, err)
	return r
}

func TestStateChangesHoldTheNewValues(t *testing.T) {
	before := core.State{Role: core.Candidate, Term: 4, Vote: 2, Leader: 1, Commit: 7}
	for name, row := range map[string]struct {
		edit func(*core.State)
		want []change
	}{
		"role":   {func(s *core.State) { s.Role = core.Leader }, []change{{priorityRole, 2, core.Leader}}},
		"commit": {func(s *core.State) { s.Commit = 9 }, []change{{priorityCommit, 2, core.Index(9)}}},
		"term":   {func(s *core.State) { s.Term = 5 }, []change{{priorityTerm, 2, core.Term(5)}}},
		"leader": {func(s *core.State) { s.Leader = 3 }, []change{{priorityLeader, 2, core.NodeID(3)}}},
		"vote":   {func(s *core.State) { s.Vote = 3 }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			after := before
			row.edit(&after)
			require.Equal(t, row.want, stateChanges(core.StateChanged{Node: 2, Before: before, After: after}))
		})
	}
}

func TestLatestChangesComeInOrderOfImportance(t *testing.T) {
	r := runOf(t, core.Campaign{Node: 2}, core.Ready{Node: 2})
	m, vote := r.Cluster.InFlight()[1], messageKind{from: 2, to: 3, kind: raftpb.MsgVote}
	done := core.RequestDone{Handle: core.HandleID{Node: 5}}
	done.Result.Outcome++
	r.Effects = core.Effects{
		core.MessageSent{Message: m},
		core.MessageLost{Message: m},
		core.EntriesAppended{Node: 4, Entries: []*raftpb.Entry{{Index: new(uint64(6))}, {Index: new(uint64(7))}}},
		core.StateChanged{Node: 1, After: core.State{Role: core.Leader, Term: 3, Leader: 1, Commit: 8}},
		done,
		core.Applied{Node: 6, Entry: &raftpb.Entry{Data: []byte("set x 1")}},
		core.NodeRestarted{Node: 2},
		core.NodeCrashed{Node: 2},
		core.MembershipChanged{Node: 7, Membership: r.Cluster.Nodes()[0].Membership()},
		core.SnapshotInstalled{Node: 8},
		core.NodePanicked{Node: 9, Reason: "out of range"},
	}
	require.Equal(t, []change{
		{priorityPanic, 9, "out of range"},
		{priorityRole, 1, core.Leader},
		{prioritySnapshot, 8, nil},
		{priorityMembership, 7, r.Cluster.Nodes()[0].Membership().String()},
		{priorityCrashOrRestart, 2, core.KindNodeRestarted},
		{priorityCrashOrRestart, 2, core.KindNodeCrashed},
		{priorityApply, 6, "set x 1"},
		{priorityRequestDone, 5, done.Result.Outcome},
		{priorityCommit, 1, core.Index(8)},
		{priorityTerm, 1, core.Term(3)},
		{priorityLeader, 1, core.NodeID(1)},
		{priorityWrite, 4, uint64(7)},
		{priorityMessageLost, 3, vote},
		{priorityMessageSent, 2, vote},
		{priorityEvent, 2, core.KindReady},
	}, latestChanges(r))

	require.NoError(t, r.do(core.Deliver{Msg: m.ID, Now: true}))
	r.Effects = nil
	require.Equal(t, []change{{priorityEvent, 3, vote}}, latestChanges(r), "a delivery is named by its message")
}

func TestAnomaliesIncludeLesserOnes(t *testing.T) {
	have := anomalies{1, []check.Property{1, 2}}
	for name, row := range map[string]struct {
		other anomalies
		want  bool
	}{
		"none":              {anomalies{}, true},
		"the same":          {have, true},
		"fewer violations":  {anomalies{1, []check.Property{2}}, true},
		"more leaders":      {anomalies{extraLeaders: 2}, false},
		"another violation": {anomalies{0, []check.Property{2, 3}}, false},
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, row.want, have.includes(row.other)) })
	}
}
