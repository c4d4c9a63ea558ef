package find_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/find"
	"glassraft/tools/suite"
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

// earlyAcknowledgements returns a world whose nodes acknowledge entries before they have written them.
func earlyAcknowledgements() find.Small {
	small := find.Small{Config: core.Defaults(), Nodes: 3, Campaigns: 1}
	small.Config.Options.AsyncStorageWrites = true
	small.Config.Options.Breaks = core.BreaksOf(core.BreakAcknowledgedBeforeWrite)
	return small
}

// violationEventsMin is the length of that world's shortest run with a violation. TestNoViolationIsShorter proves it.
const violationEventsMin = 10

// The shortest way to a violation must be found without trying anything at random.
func TestExploreFindsTheShortestViolation(t *testing.T) {
	suite.FullOnly(t, "explores thousands of states")
	t.Parallel()
	small := earlyAcknowledgements()
	const condition = "violated > 0"
	explored, err := small.Explore(t.Context(), goal(t, condition), 12, nil)
	require.NoError(t, err)
	require.NotNil(t, explored.Witness)
	t.Log(explored.States, explored.Witness.Events)
	require.True(t, reaches(t, small.Config, explored.Witness.Events, condition))
	require.Len(t, explored.Witness.Events, violationEventsMin)
}

func TestNoViolationIsShorter(t *testing.T) {
	suite.FullOnly(t, "tries every order of events")
	t.Parallel()
	config := earlyAcknowledgements().Config
	// Only a campaign can come first, and the nodes are alike.
	begin := []core.Event{core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}}, core.Campaign{Node: 1}}
	require.Nil(t, violationWithin(t, config, begin, violationEventsMin-1))
	require.Len(t, violationWithin(t, config, begin, violationEventsMin), violationEventsMin)
}

// violationWithin extends a run in every way, up to eventsMax events, and returns the first run that has a violation.
// It shares no code with Explore, and merges no states.
func violationWithin(t *testing.T, config core.Config, events []core.Event, eventsMax int) []core.Event {
	cluster, err := core.NewCluster(config)
	require.NoError(t, err)
	checker := check.New()
	for _, e := range events {
		effects, err := cluster.Do(e)
		require.NoError(t, err)
		checker.Observe(cluster, e, effects)
	}
	if len(checker.Violations()) > 0 {
		return events
	}
	if len(events) >= eventsMax {
		return nil
	}
	for _, e := range possibleEvents(cluster, events) {
		if found := violationWithin(t, config, append(slices.Clip(events), e), eventsMax); found != nil {
			return found
		}
	}
	return nil
}

// possibleEvents returns what can happen next if each node may campaign once, and there are no requests or crashes.
func possibleEvents(cluster *core.Cluster, past []core.Event) []core.Event {
	var events []core.Event
	for _, m := range cluster.InFlight() {
		events = append(events, core.Deliver{Msg: m.ID, Now: true})
	}
	for _, n := range cluster.Nodes() {
		var campaign core.Event = core.Campaign{Node: n.ID()}
		if !slices.Contains(past, campaign) {
			events = append(events, campaign)
		}
		if n.HasReady() {
			events = append(events, core.Ready{Node: n.ID()})
		}
		write, apply := n.NextOperations()
		if write != nil {
			events = append(events, core.AppendThread{Node: n.ID(), Now: true})
		}
		if apply != nil {
			events = append(events, core.ApplyThread{Node: n.ID(), Now: true})
		}
	}
	return events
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
