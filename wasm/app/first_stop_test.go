package app_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// animatedAtRest returns a paused page with motion, on which S1 leads.
func animatedAtRest(t *testing.T) *app.Model {
	m := pagetest.Page(t, 5)
	require.NoError(t, m.Do("campaign 1"))
	headlinesToRest(t, m)
	m.Appearance.ReducedMotion = false
	return m
}

func headlinesToRest(t *testing.T, m *app.Model) (all []string) {
	m.Appearance.ReducedMotion = true
	for range 40 {
		pagetest.Press(t, m, action.Next)
		if m.Session.Situation() != nil {
			return all
		}
		all = append(all, m.Session.Description().Headline)
	}
	require.Fail(t, "the cluster doesn't come to rest")
	return nil
}

func TestASnapshotAppearsBeforeItsEntriesGo(t *testing.T) {
	t.Parallel()
	for name, meanwhile := range map[string]func(*app.Model){
		"waiting":   func(*app.Model) {},
		"a button":  func(m *app.Model) { pagetest.Press(t, m, action.Propose) },
		"the API":   func(m *app.Model) { require.NoError(t, m.Do("crash 2")) },
		"Next":      func(m *app.Model) { pagetest.Press(t, m, action.Next) },
		"selecting": func(m *app.Model) { pagetest.Click(t, m, action.SelectNode, "2") },
	} {
		m := animatedAtRest(t)
		pagetest.Send(t, m, app.Act{ID: action.Snapshot, Arg: "1"})
		require.Equal(t, "S1 takes a snapshot", m.Session.Description().Headline)
		require.NotEmpty(t, m.Session.Frame.Nodes[0].Log.Entries)
		meanwhile(m)
		for range 30 {
			pagetest.Animate(t, m, 100)
		}
		require.EqualValues(t, 1, m.Session.Frame.Nodes[0].Log.Compacted.Index, name)
	}
}

func TestASnapshotAppearsFirstWithoutMotion(t *testing.T) {
	t.Parallel()
	m := animatedAtRest(t)
	m.Appearance.ReducedMotion = true
	pagetest.Act(t, m, action.Snapshot, "1")
	require.Equal(t, "S1 takes a snapshot", m.Session.Description().Headline)
	for m.Moving() {
		pagetest.Animate(t, m, 100)
	}
	require.EqualValues(t, 1, m.Session.Frame.Nodes[0].Log.Compacted.Index)
}

func TestAStepBackLeavesASnapshotThatHasJustAppeared(t *testing.T) {
	t.Parallel()
	for _, step := range []action.ID{action.Back, action.PreviousEvent, action.StoryPrevious} {
		m := animatedAtRest(t)
		pagetest.Act(t, m, action.Snapshot, "1")
		snapshot := m.Session.Frame.Event
		pagetest.Press(t, m, step)
		for m.Moving() {
			pagetest.Animate(t, m, 100)
		}
		require.Less(t, m.Session.Frame.Event, snapshot, step)
	}
}

func TestASplitVoteBeginsAtItsFirstStop(t *testing.T) {
	t.Parallel()
	m := animatedAtRest(t)
	pagetest.Press(t, m, action.SplitVote)
	require.Equal(t, "S1 crashed", m.Session.Description().Headline)
	require.Contains(t, headlinesToRest(t, m), "The votes are split")
}

func TestASuggestionShowsItsOwnHeadlineAtOnce(t *testing.T) {
	t.Parallel()
	m := animatedAtRest(t)
	pagetest.Send(t, m, app.Act{ID: action.Suggestion, Arg: "0"})
	for range 30 {
		require.Contains(t, m.Session.Description().Headline, "x=1")
		pagetest.Animate(t, m, 20)
	}
}

func TestAWriteThatIsSentTwiceTakesEffectOnce(t *testing.T) {
	t.Parallel()
	m := animatedAtRest(t)
	m.Commands.SetRequest("@anna/4 x+a")
	pagetest.Press(t, m, action.Propose)
	headlinesToRest(t, m)
	m.Commands.SetRequest("x+b")
	pagetest.Press(t, m, action.ProposeTwice)
	require.Contains(t, headlinesToRest(t, m), "Four followers skip the duplicate of an update of x")
	require.Equal(t, "ab", m.Session.Frame.Nodes[1].Values[0].Value)

	for _, query := range []string{"retry", "duplicate", "session"} {
		pagetest.Press(t, m, action.OpenPalette)
		pagetest.TypeQuery(t, m, query)
		require.Equal(t, action.ProposeTwice, m.Dispatcher.Matches()[0].Action.ID, query)
	}
}

func TestClosingThePageKeepsACompaction(t *testing.T) {
	t.Parallel()
	m := pagetest.Leading(t)
	m.Appearance.ReducedMotion = false
	pagetest.Send(t, m, app.Act{ID: action.Snapshot, Arg: "1"})
	pagetest.Send(t, m, app.SaveNow{})
	require.EqualValues(t, 2, m.Session.Frame.Nodes[0].Log.Compacted.Index)
}
