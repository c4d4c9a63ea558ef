package session_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/check"
	"glassraft/core/given"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/requests"
)

const (
	figure7 = `1 1 1 4 4 5 5 6 6 6
		1 1 1 4 4 5 5 6 6
		1 1 1 4
		1 1 1 4 4 5 5 6 6 6 6
		1 1 1 4 4 5 5 6 6 6 7 7
		1 1 1 4 4 4 4
		1 1 1 2 2 2 3 3 3 3 3`
	figure8 = "1 2 4 / 1 2 / 1 2 / 1 / 1 3"
)

// startedFrom returns a page that has started from given logs. It has the page's usual configuration, with further options.
func startedFrom(t *testing.T, logs, options string) *app.Model {
	t.Helper()
	usual, _ := app.DefaultCluster()
	f, err := script.Parse(strings.TrimSpace(script.Format(usual, nil)) + " " + options + "\n")
	require.NoError(t, err)
	q, err := given.Parse(logs, 0)
	require.NoError(t, err)
	answer, err := q.Answer(f.Config, session.NewObserver)
	require.NoError(t, err)
	m := pagetest.Page(t, 3)
	m.Session.Play()
	require.NoError(t, m.Session.Start(script.NewRunnerIn(answer.Run, &script.File{})))
	require.NoError(t, m.Session.UpdateDescription())
	return m
}

// pressUntil presses a button until the headline contains a text.
func pressUntil(t *testing.T, m *app.Model, button action.ID, text string) {
	t.Helper()
	var seen []string
	for !strings.Contains(m.Session.Description().Headline, text) {
		require.Less(t, len(seen), 40, "no %q in %q", text, seen)
		pagetest.Press(t, m, button)
		seen = append(seen, m.Session.Description().Headline)
	}
}

func pressOn(t *testing.T, m *app.Model, node string, button action.ID) {
	t.Helper()
	pagetest.Press(t, m, action.Deselect)
	pagetest.Click(t, m, action.SelectNode, node)
	pagetest.Press(t, m, button)
}

func chipsOf(m *app.Model) []requests.Chip {
	return requests.Chips(&m.Session, requests.FocusOf(&m.Session, &m.Cards))
}

func requireNoWrites(t *testing.T, m *app.Model) {
	t.Helper()
	require.Empty(t, chipsOf(m))
	require.NotRegexp(t, "x = | writes", scenetest.Words(m, "story."))
}

func TestGivenLogsOpenPausedAtTheirStart(t *testing.T) {
	t.Parallel()
	for _, logs := range []string{figure7, figure8, "1 / 1 / 1", "1", "-"} {
		m := startedFrom(t, logs, "")
		require.False(t, m.Session.IsPlaying())
		require.Equal(t, m.Session.Total(), m.Session.Frame.Event)
		require.Equal(t, "Nobody leads", m.Session.Description().Headline, logs)
		require.Empty(t, m.Session.Description().Indexes())
		pagetest.Press(t, m, action.Back)
		require.NotEqual(t, "Nobody leads", m.Session.Description().Headline, logs)
		pagetest.Press(t, m, action.Next)
		require.Equal(t, "Nobody leads", m.Session.Description().Headline, logs)
	}
}

func TestOnlyTheUsersWritesGetChipsAndStoryLines(t *testing.T) {
	t.Parallel()
	m := startedFrom(t, figure7, "")
	require.Contains(t, scenetest.Words(m, "story."), "7 nodes restarted | events", "without their options")
	requireNoWrites(t, m)
	pressOn(t, m, "1", action.Campaign)
	pressUntil(t, m, action.Next, "S1, commits")
	requireNoWrites(t, m)

	pagetest.Press(t, m, action.Propose)
	require.NoError(t, m.Do("stabilize"))
	require.Len(t, chipsOf(m), 1)
	require.Contains(t, scenetest.Words(m, "story."), "x = 17 is done")

	require.NoError(t, m.Session.Load(m.Session.Script()))
	require.Len(t, chipsOf(m), requests.ChipsMax, "a reopened run is like any other")
}

func TestBackShowsHowGivenLogsArose(t *testing.T) {
	t.Parallel()
	m := startedFrom(t, figure7, "")
	pressUntil(t, m, action.Back, "The power")
	pagetest.Press(t, m, action.Back)
	requireNoWrites(t, m)
	pressUntil(t, m, action.Back, "S5 wins term 7")
	pressOn(t, m, "5", action.Propose)
	require.Len(t, chipsOf(m), 1, "it has the handle of a given write")
}

// These are the clicks that docs/page.md describes.
func TestTheHarmOfFigure8(t *testing.T) {
	t.Parallel()
	m := startedFrom(t, figure8, "without=own-term-commit max-size-per-msg=1")
	pressOn(t, m, "3", action.Crash)
	pressOn(t, m, "5", action.Crash)
	pressOn(t, m, "1", action.Campaign)
	pressUntil(t, m, action.Next, "S1 wins")
	pressUntil(t, m, action.Next, "S1, commits")
	require.EqualValues(t, 2, m.Session.Frame.Nodes[0].Commit)
	pagetest.Press(t, m, action.Isolate)
	pagetest.Press(t, m, action.Crash)
	pressOn(t, m, "3", action.Restart)
	pressOn(t, m, "5", action.Restart)
	pagetest.Press(t, m, action.Campaign)
	pagetest.Press(t, m, action.Campaign)
	require.Empty(t, m.Session.Checks().Violations())
	pressUntil(t, m, action.Next, "Leader Completeness")
	require.Equal(t, "S5", pagetest.Leader(t, m).Name)
	require.Equal(t, check.LeaderCompleteness, m.Session.Checks().Violations()[0].Property)

	pagetest.Press(t, m, action.FixDriver)
	require.Zero(t, m.Session.RulesOff())
	require.Equal(t, "S1", pagetest.Leader(t, m).Name)
	require.EqualValues(t, 5, pagetest.Leader(t, m).Term)
	require.Equal(t, view.CheckOwnTerm, m.Cards.Shown().Decider().Kind)
	require.Equal(t, view.Failed, m.Cards.Shown().Outcome)
	pagetest.Press(t, m, action.Last)
	require.Empty(t, m.Session.Checks().Violations())
	require.Equal(t, "S5", pagetest.Leader(t, m).Name)
	requireNoWrites(t, m)
}
