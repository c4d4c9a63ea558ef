package find_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/tools/suite"
)

// until returns the events of a run up to the first for which last is true.
func until(t *testing.T, w find.World, seed uint64, last func(*find.Run) bool) []core.Event {
	t.Helper()
	var events []core.Event
	found := false
	require.NoError(t, w.Play(seed, func(r *find.Run) bool {
		events = append(events, r.Event)
		found = last(r)
		return !found
	}))
	require.True(t, found)
	return events
}

// leads reports whether the latest event made a node the leader; 0 is any node.
func leads(node core.NodeID) func(*find.Run) bool {
	return func(r *find.Run) bool {
		for _, fx := range r.Effects.Of(core.KindStateChanged) {
			if fx := fx.(core.StateChanged); (node == 0 || fx.Node == node) && fx.After.Role == core.Leader && fx.Before.Role != core.Leader {
				return true
			}
		}
		return false
	}
}

// A branch must continue the run as it is, and each of its events must be necessary.
func TestBranchLeavesTheRunAlone(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Config.Seed = 3
	w.Begin = until(t, w, 3, leads(0))
	w.Events = 300
	const condition = "leaders = 2"
	result, err := find.Search{World: w, Goals: []find.Goal{goal(t, condition)}, Runs: 200, Workers: 2}.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.NotZero(t, result.Found[0].Seed)
	require.Greater(t, result.Found[0].Events, len(w.Begin))
	branch, err := w.Branch(goal(t, condition), result.Found[0])
	require.NoError(t, err)
	require.LessOrEqual(t, len(branch), 12)
	require.True(t, reaches(t, w.Config, slices.Concat(w.Begin, branch), condition))
	for i := range branch {
		require.False(t, reaches(t, w.Config, slices.Concat(w.Begin, branch[:i], branch[i+1:]), condition), "%v is not necessary", branch[i])
	}
}

// What already holds at the end of Begin takes no events.
func TestBranchToHere(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Config.Seed = 3
	w.Begin = until(t, w, 3, leads(0))
	result, err := find.Search{World: w, Goals: []find.Goal{goal(t, "leaders = 1")}, Runs: 200}.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.Equal(t, find.Found{Seed: 1, Events: len(w.Begin)}, result.Found[0])
	branch, err := w.Branch(goal(t, "leaders = 1"), result.Found[0])
	require.NoError(t, err)
	require.Empty(t, branch)
}

func TestWayEndsWithTheSameChange(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		last func(*find.Run) bool
		max  int // events
	}{
		{"a node wins the first election", leads(0), 7},
		{"a node wins while another one leads", leads(3), 11},
		{"a node applies a request", func(r *find.Run) bool {
			fx, is := r.Effects.First(core.KindApplied).(core.Applied)
			return is && fx.Node == 2 && len(fx.Entry.GetData()) > 0
		}, 22},
		{"a node crashes", func(r *find.Run) bool {
			fx, is := r.Effects.First(core.KindNodeCrashed).(core.NodeCrashed)
			return is && fx.Node == 2
		}, 2},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := plain()
			w.Config.Seed = 6
			w.Surprises = []uint64{20}
			w.Events = 3000
			events := until(t, w, 6, row.last)
			way, err := find.Way(w.Config, events)
			require.NoError(t, err)
			require.LessOrEqual(t, len(way), row.max)
			require.Equal(t, events[0], way[0])

			c, err := core.NewCluster(w.Config)
			require.NoError(t, err)
			var effects core.Effects
			for _, e := range way {
				effects, err = c.Do(e)
				require.NoError(t, err)
			}
			require.True(t, row.last(&find.Run{Cluster: c, Effects: effects}))
		})
	}
}

// People ask for the way to a moment because of what is rare about it, even if its last event is an ordinary one.
func TestWayKeepsWhatIsRare(t *testing.T) {
	suite.FullOnly(t, "searches and shrinks two rare runs")
	t.Parallel()
	for _, condition := range []string{"leaders = 2", "violated(Election Safety) > 0"} {
		w := find.Usual()
		w.Config.Options.Breaks = core.BreaksOf(core.BreakVoteNotPersisted)
		result, err := find.Search{World: w, Goals: []find.Goal{goal(t, condition)}, Runs: 1000}.Run(t.Context(), find.Result{})
		require.NoError(t, err)
		witness, err := w.Shrink(goal(t, condition), result.Found[0])
		require.NoError(t, err)
		way, err := find.Way(witness.Config, append(witness.Events, core.Ready{Node: leaderAfter(t, witness)}))
		require.NoError(t, err)
		require.True(t, reaches(t, witness.Config, way, condition), condition)
	}
}

// leaderAfter returns the node that the last event of a run makes the leader.
func leaderAfter(t *testing.T, w find.Witness) core.NodeID {
	t.Helper()
	c, err := core.NewCluster(w.Config)
	require.NoError(t, err)
	var effects core.Effects
	for _, e := range w.Events {
		effects, err = c.Do(e)
		require.NoError(t, err)
	}
	return effects.First(core.KindStateChanged).(core.StateChanged).Node
}
