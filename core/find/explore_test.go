package find_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
)

func TestExploreSaysWhenThatWasAll(t *testing.T) {
	t.Parallel()
	small := find.Small{Config: core.Defaults(), Nodes: 1, Campaigns: 1, Proposals: 1}
	explored, err := small.Explore(t.Context(), goal(t, "not safe"), 100, nil)
	require.NoError(t, err)
	require.True(t, explored.All)
	require.Nil(t, explored.Witness)
	deeper, err := small.Explore(t.Context(), goal(t, "not safe"), explored.Depth, nil)
	require.NoError(t, err)
	require.Equal(t, explored.States, deeper.States)

	explored, err = small.Explore(t.Context(), goal(t, "S1.value(x) = 1"), 100, nil)
	require.NoError(t, err)
	require.NotNil(t, explored.Witness)
	require.Equal(t, explored.Depth+1, len(explored.Witness.Events))
}

// If the condition holds before the first event, no event is necessary.
func TestExploreLooksAtTheStart(t *testing.T) {
	t.Parallel()
	small := find.Small{Config: core.Defaults(), Nodes: 3, Campaigns: 1}
	explored, err := small.Explore(t.Context(), goal(t, "leader = none"), 5, nil)
	require.NoError(t, err)
	require.Zero(t, explored.Depth)
	require.Len(t, explored.Witness.Events, 1)
}

// Runs that differ only in what a condition can ask about the past must not count as equal.
func TestExploreRemembersMistakes(t *testing.T) {
	t.Parallel()
	small := find.Small{Config: core.Defaults(), Nodes: 2, Campaigns: 1, Proposals: 1}
	small.Config.Options.Breaks = core.BreaksOf(core.BreakVoteNotPersisted)
	explored, err := small.Explore(t.Context(), goal(t, "mistakes = 3"), 20, nil)
	require.NoError(t, err)
	require.Equal(t, 6, explored.Depth)
}

func TestExploreContinuesARun(t *testing.T) {
	t.Parallel()
	voters := []core.NodeID{1, 2, 3}
	small := find.Small{Config: core.Defaults(), Begin: []core.Event{core.AddNodes{Count: 3, Voters: voters}, core.Campaign{Node: 1}}, Nodes: 3}
	explored, err := small.Explore(t.Context(), goal(t, "S2.vote = S1"), 20, nil)
	require.NoError(t, err)
	require.Equal(t, 2, explored.Depth, "S1 sends its requests, and S2 gets one")
	require.Equal(t, small.Begin, explored.Witness.Events[:2])
}

// The shortest way to a violation must be found without trying anything at random.
func TestExploreFindsTheShortestViolation(t *testing.T) {
	if testing.Short() {
		t.Skip("explores thousands of states")
	}
	t.Parallel()
	small := find.Small{Config: core.Defaults(), Nodes: 3, Campaigns: 1}
	small.Config.Options.AsyncStorageWrites = true
	small.Config.Options.Breaks = core.BreaksOf(core.BreakAcknowledgedBeforeWrite)
	const condition = "violated > 0"
	explored, err := small.Explore(t.Context(), goal(t, condition), 12, nil)
	require.NoError(t, err)
	require.NotNil(t, explored.Witness)
	t.Log(explored.States, explored.Witness.Events)
	require.True(t, reaches(t, small.Config, explored.Witness.Events, condition))
}

// The rules for steps remember the numbers of events, which must not keep equal states apart.
func TestExploreMergesStatesWhileItChecksSteps(t *testing.T) {
	t.Parallel()
	small := find.Small{Config: core.Defaults(), Nodes: 2, Campaigns: 1}
	plain, err := small.Explore(t.Context(), goal(t, "not safe"), 12, nil)
	require.NoError(t, err)
	small.Config.CheckSteps = true
	checked, err := small.Explore(t.Context(), goal(t, "not safe"), 12, nil)
	require.NoError(t, err)
	require.Equal(t, find.Gap{Runs: plain.States, Reason: "single steps were not checked: check-steps is off"}, plain.StepGap)
	plain.StepGap = find.Gap{}
	require.Equal(t, plain, checked)
}
