package check_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
	"glassraft/fsm"
)

func TestEveryPropertyHasANameAndAMeaning(t *testing.T) {
	t.Parallel()
	var names []string
	for _, p := range check.Properties() {
		names = append(names, p.String())
		require.Contains(t, p.Meaning(), "§")
	}
	require.Equal(t, []string{
		"Election Safety", "Leader Append-Only", "Log Matching", "Leader Completeness", "State Machine Safety",
		"Durable Commit", "Exactly Once", "Monotonic Commit", "Monotonic Term", "Linearizability",
	}, names)
	require.Equal(t, "at most one leader is elected in a term (Raft paper §5.2)", check.ElectionSafety.Meaning())
}

func TestANewCheckerHasFoundNothing(t *testing.T) {
	t.Parallel()
	checker := check.New()
	require.Empty(t, checker.Violations())
}

// entry returns a log entry.
func entry(term, index uint64, data string) *raftpb.Entry {
	return core.LogEntry{ID: core.LogID{Term: core.Term(term), Index: core.Index(index)}, Data: []byte(data)}.Raft()
}

func change(term, index uint64) *raftpb.Entry {
	e := entry(term, index, "x")
	e.Type = raftpb.EntryConfChangeV2.Enum()
	return e
}

func wrote(node core.NodeID, entries ...*raftpb.Entry) core.Effect {
	return core.EntriesAppended{Node: node, Entries: entries}
}

func placed(leader core.NodeID, term core.Term, index core.Index) core.Effect {
	return core.RequestAppended{Handle: core.HandleID{Node: leader, Seq: 1}, Leader: leader, ID: core.LogID{Term: term, Index: index}}
}

// applied returns the effect of an entry that a machine answers with ok.
func applied(node core.NodeID, e *raftpb.Entry) core.Effect {
	return answered(node, e, core.Response{Status: fsm.StatusOK})
}

func answered(node core.NodeID, e *raftpb.Entry, response core.Response) core.Effect {
	return core.Applied{Node: node, Entry: e, Response: response}
}

func state(node core.NodeID, before, after core.State) core.Effect {
	return core.StateChanged{Node: node, Before: before, After: after}
}

func elected(node core.NodeID, term core.Term) core.Effect {
	return state(node, core.State{Role: core.Candidate, Term: term}, core.State{Role: core.Leader, Term: term})
}

// commits returns the effect of a leader whose commit index rises from 0.
func commits(node core.NodeID, term core.Term, index core.Index) core.Effect {
	return state(node, core.State{Role: core.Leader, Term: term}, core.State{Role: core.Leader, Term: term, Commit: index})
}

func saved(node core.NodeID, term core.Term, vote core.NodeID, commit core.Index) core.Effect {
	return core.HardStateSaved{Node: node, After: core.HardState{Vote: core.Vote{Term: term, Node: vote}, Commit: commit}}
}

func installed(node core.NodeID, term core.Term, index core.Index) core.Effect {
	return core.SnapshotInstalled{
		Node: node, ID: core.LogID{Term: term, Index: index}, Membership: core.Membership{Voters: []core.NodeID{1, 2, 3}},
	}
}

func reconfigured(node core.NodeID, m core.Membership) core.Effect {
	return core.MembershipChanged{Node: node, Membership: m}
}

// observed returns a checker that observed an event for each argument, with
// these effects instead of the real ones. The cluster has five nodes, three of
// them voters. Adding them is event 1, so the first argument is event 2.
func observed(t testing.TB, events ...core.Effects) *check.Checker {
	t.Helper()
	cluster, checker := coretest.New(t, core.Defaults()).C, check.New()
	add := core.AddNodes{Count: 5, Voters: []core.NodeID{1, 2, 3}}
	fx, err := cluster.Do(add)
	require.NoError(t, err)
	checker.Observe(cluster, add, fx)
	for _, effects := range events {
		e := core.Tick{Node: 1, Count: 1}
		_, err := cluster.Do(e)
		require.NoError(t, err)
		checker.Observe(cluster, e, effects)
	}
	return checker
}

// row is a run that breaks one guarantee, or none if reason is empty.
type row struct {
	name     string
	events   []core.Effects
	property check.Property
	event    int
	nodes    []core.NodeID
	reason   string
}

func requireRows(t *testing.T, rows []row) {
	t.Helper()
	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			var want []check.Violation
			if row.reason != "" {
				want = []check.Violation{{Property: row.property, Event: row.event, Nodes: row.nodes, Reason: row.reason}}
				want[0].Vote = voteChanges[row.name]
			}
			require.Equal(t, want, observed(t, row.events...).Violations())
		})
	}
}

func TestViolationsKeepTheOrderInWhichTheyHappened(t *testing.T) {
	t.Parallel()
	checker := observed(t,
		core.Effects{state(1, core.State{Term: 2}, core.State{Term: 1})},
		core.Effects{elected(1, 4)},
		core.Effects{elected(2, 4), wrote(3, entry(1, 1, "a")), wrote(4, entry(1, 1, "b"))},
	)
	var order []check.Property
	for _, v := range checker.Violations() {
		order = append(order, v.Property)
	}
	require.Equal(t, []check.Property{check.MonotonicTerm, check.ElectionSafety, check.LogMatching}, order)
}

// A broken cluster may run forever.
func TestViolationsAreBounded(t *testing.T) {
	t.Parallel()
	c := check.New()
	cluster := coretest.New(t, core.Defaults()).C
	for i := range 3000 {
		before := core.State{Term: 1, Commit: core.Index(i + 2)}
		c.Observe(cluster, core.Ready{Node: 1}, core.Effects{core.StateChanged{Node: 1, Before: before, After: core.State{Term: 1, Commit: 1}}})
	}
	require.Len(t, c.Violations(), 1000)
}
