package find_test

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/tools/suite"
)

func goal(t *testing.T, condition string) find.Goal {
	t.Helper()
	c, err := script.ParseCondition(condition)
	require.NoError(t, err)
	return find.When(c)
}

// The result must not depend on the number of workers, nor on where a search was interrupted.
func TestSearchIsTheSameEveryTime(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Events = 400
	s := find.Search{World: w, Goals: []find.Goal{goal(t, "leaders = 2"), goal(t, "split-votes = 1")}, Runs: 30, Workers: 1, Shortest: true}
	want, err := s.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.Equal(t, 30, want.Runs)
	require.NotZero(t, want.Found[0].Seed)

	s.Workers = 5
	got, err := s.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.Equal(t, want, got)

	ctx, stop := context.WithCancel(t.Context())
	s.Progress = func(r find.Result) {
		if r.Done == 7 {
			stop()
		}
	}
	half, err := s.Run(ctx, find.Result{})
	require.NoError(t, err)
	require.Equal(t, 7, half.Done)
	for range 2 { // continuing must not change the earlier result
		got, err = s.Run(t.Context(), half)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
}

// reaches reports whether a run reaches a goal. Events that are not possible are left out.
func reaches(t *testing.T, config core.Config, events []core.Event, condition string) bool {
	t.Helper()
	c, err := script.ParseCondition(condition)
	require.NoError(t, err)
	file, err := script.Parse(script.Format(config, events))
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	runner.Run()
	return runner.Do(script.Expect{Condition: c}).Err == nil
}

// Every event of a shrunk run must be necessary.
func TestNothingCanGo(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		condition string
		breaks    core.Break
		eventsMax int
	}{
		{"leaders = 2", core.BreakVoteNotPersisted, 12},
		{"any.panic != none", core.BreakAppliedTooHigh, 3},
		{"violated(Durable Commit) > 0", core.BreakAcknowledgedBeforeWrite, 15},
		{"mistakes > 0 and any.panic != none", core.BreakChangeAfterSnapshot, 40}, // only runs with slow state machines get there
	} {
		t.Run(row.condition, func(t *testing.T) {
			if !suite.IsFull() && row.eventsMax > 12 {
				t.Skip("takes long to find and to shrink")
			}
			t.Parallel()
			w := plain()
			w.Config.Options.Breaks = core.BreaksOf(row.breaks)
			w.Config.Options.AsyncStorageWrites = w.Config.Options.Validate() != nil
			result, err := find.Search{World: w, Goals: []find.Goal{goal(t, row.condition)}, Runs: 500}.Run(t.Context(), find.Result{})
			require.NoError(t, err)
			witness, err := w.Shrink(goal(t, row.condition), result.Found[0])
			require.NoError(t, err)
			require.LessOrEqual(t, len(witness.Events), row.eventsMax)
			require.True(t, reaches(t, witness.Config, witness.Events, row.condition))
			for i := range witness.Events {
				fewer := append(append([]core.Event{}, witness.Events[:i]...), witness.Events[i+1:]...)
				require.False(t, reaches(t, witness.Config, fewer, row.condition), "%v is not necessary", witness.Events[i])
			}
			playsWell(t, witness.Script(mustParse(t, row.condition)))
		})
	}
}

// Those who test their own state machine or fork have no break switched on, and need such runs too.
func TestSnapshotsOvertakeEntriesWithoutABreak(t *testing.T) {
	t.Parallel()
	overtaken := func(r *find.Run) bool {
		return slices.ContainsFunc(r.Cluster.Nodes(), func(n *core.Node) bool {
			writes, applies := n.Pending()
			return len(applies) > 0 && slices.ContainsFunc(writes, func(op *core.Operation) bool { _, is := op.Snapshot(); return is })
		})
	}
	w := find.Usual()
	w.Config.Options.AsyncStorageWrites = true
	w.Weather, w.Surprises, w.CompactAfter = []schedule.Hostility{schedule.Calm}, []uint64{100}, nil
	result, err := find.Search{World: w, Goals: []find.Goal{overtaken}, Runs: 20}.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.NotZero(t, result.Found[0].Seed)
}

// A stabilize may do the work of other commands than those that it replaced.
func TestNoCommandCanGo(t *testing.T) {
	t.Parallel()
	for _, condition := range []string{"every.commit >= 3 and S2.role = leader", "S1.snapshot > 2", "applied-in-doubt > 0"} {
		t.Run(condition, func(t *testing.T) {
			t.Parallel()
			text := scriptFor(t, condition)
			playsWell(t, text)
			file, err := script.Parse(text)
			require.NoError(t, err)
			for i := 1; i < len(file.Commands)-1; i++ { // between the title and the expectation
				fewer := *file
				fewer.Commands = slices.Delete(slices.Clone(file.Commands), i, i+1)
				played, err := script.Run(&fewer)
				require.NoError(t, err)
				require.NotEmpty(t, played.Differences, "%v is not necessary in\n%s", file.Commands[i].Action, text)
			}
		})
	}
}

// People propose to the leader, need no more nodes than the condition does, and let time pass in one line.
func TestScriptsAreAsShortAsAPersons(t *testing.T) {
	suite.FullOnly(t, "shrinks runs of several seconds")
	t.Parallel()
	for condition, linesMax := range map[string]int{"commit >= 5": 8, "time > 2s": 2} {
		text := scriptFor(t, condition)
		file, err := script.Parse(text)
		require.NoError(t, err)
		require.LessOrEqual(t, len(file.Commands), linesMax+len([]string{"title", "expect"}), text)
	}
}

// Without shrinkSettled, this run keeps 44 events.
func TestTangledRunsShrink(t *testing.T) {
	suite.FullOnly(t, "shrinks a run of 323 events")
	t.Parallel()
	w := plain()
	w.Config.Options.Breaks = core.BreaksOf(core.BreakSnapshotOfOldMembership)
	witness, err := w.Shrink(goal(t, "any.panic != none"), find.Found{Seed: 1210, Events: 323})
	require.NoError(t, err)
	require.LessOrEqual(t, len(witness.Events), 30)
}

// scriptFor returns the script of the first run in the usual world that meets a condition.
func scriptFor(t *testing.T, condition string) string {
	t.Helper()
	w := find.Usual()
	result, err := find.Search{World: w, Goals: []find.Goal{goal(t, condition)}, Runs: 100}.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	witness, err := w.Shrink(goal(t, condition), result.Found[0])
	require.NoError(t, err)
	return witness.Script(mustParse(t, condition))
}

// playsWell runs a script and requires that it does what it says.
func playsWell(t *testing.T, text string) {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err)
	played, err := script.Run(file)
	require.NoError(t, err)
	require.Empty(t, played.Differences)
}

// A run of thousands of events must not take minutes to shrink, nor ignore an interrupt.
func TestLongRunsShrink(t *testing.T) {
	suite.FullOnly(t, "shrinks a run of over 2,000 events")
	t.Parallel()
	const condition = "S1.commit >= 40"
	w := plain()
	w.Events = 3000
	result, err := find.Search{World: w, Goals: []find.Goal{goal(t, condition)}, Runs: 10}.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	found := result.Found[0]
	require.Greater(t, found.Events, 2000)

	ctx, stop := context.WithCancel(t.Context())
	last := found.Events
	part, err := w.ShrinkContext(ctx, goal(t, condition), found, func(events int) { last = events; stop() })
	require.NoError(t, err)
	require.Len(t, part.Events, last, "nothing may change after the interrupt")
	playsWell(t, part.ScriptContext(ctx, mustParse(t, condition)))

	part, err = w.ShrinkContext(ctx, goal(t, condition), found, nil)
	require.NoError(t, err)
	require.Greater(t, len(part.Events), last, "interrupted before it began")
	playsWell(t, part.ScriptContext(ctx, mustParse(t, condition)))

	witness, err := w.Shrink(goal(t, condition), found)
	require.NoError(t, err)
	const nodesElectionAndWrites = 4
	require.LessOrEqual(t, len(witness.Events), 40+nodesElectionAndWrites)
	playsWell(t, witness.Script(mustParse(t, condition)))
}

func mustParse(t *testing.T, condition string) script.Condition {
	t.Helper()
	c, err := script.ParseCondition(condition)
	require.NoError(t, err)
	return c
}
