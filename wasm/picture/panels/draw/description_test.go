package draw_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/narration"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
)

// nextUntil presses Next until the description of a stop matches.
func nextUntil(t *testing.T, m *app.Model, matches func(*narration.Description) bool) *narration.Description {
	t.Helper()
	m.Appearance.ReducedMotion = true
	for range 60 {
		pagetest.Press(t, m, action.Next)
		if s := m.Cards.Description(); s != nil && matches(s) {
			return s
		}
	}
	require.FailNow(t, "no stop matches")
	return nil
}

func TestTheColumnTellsAStopOrAnEvent(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Act(t, m, action.ShowTab, panels.TabWhy)
	s := nextUntil(t, m, func(s *narration.Description) bool { return strings.Contains(s.Headline, "wins") })
	drawn := scene.Draw(m)
	require.Equal(t, []string{s.Headline}, scenetest.TextsOf(drawn, "stop-headline"))
	require.Equal(t, []string{s.Sentence}, scenetest.TextsOf(drawn, "why"))
	require.Equal(t, []string{s.Explanation.Sentence}, scenetest.TextsOf(drawn, "why-decider"))
	require.NotContains(t, scenetest.Words(m, "headline."), "Event")
	require.Equal(t, s.Headline+"\n"+s.Sentence, m.Lessons.Notes(s).Now)

	side, _ := scenetest.RequireTestID(t, m, "by-events")
	pagetest.Act(t, m, action.ID(scenetest.Attr(side, "data-act")), scenetest.Attr(side, "data-arg"))
	drawn = scene.Draw(m)
	require.Empty(t, scenetest.TextsOf(drawn, "stop-headline"))
	require.Equal(t, []string{m.Session.Explanation.Sentence}, scenetest.TextsOf(drawn, "why"))
	require.Contains(t, scenetest.Words(m, "headline."), "Event")
}

func TestWhyNamesItsSubjectWhenTheHeadlineShowsSomethingElse(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Act(t, m, action.ShowTab, panels.TabWhy)
	nextUntil(t, m, func(s *narration.Description) bool { return strings.Contains(s.Headline, "wins") })
	require.Empty(t, scenetest.TextsOf(scene.Draw(m), "why-stop"), "the headline is the stop's own")

	s := nextUntil(t, m, func(*narration.Description) bool { return m.Session.Situation() != nil })
	drawn := scene.Draw(m)
	require.NotEqual(t, []string{s.Headline}, scenetest.TextsOf(drawn, "stop-headline"))
	require.Equal(t, []string{s.Headline}, scenetest.TextsOf(drawn, "why-stop"))

	pagetest.Act(t, m, action.SetStepping, "events")
	require.NotNil(t, m.Session.Situation())
	event, _ := scenetest.Find(scene.Draw(m), "why.covered")
	require.Equal(t, m.Session.Explanation.Sentence, event.Text)
	require.Empty(t, scenetest.Attr(event, "class"), "no screen hides the sentence")
}

func TestTheCardOfASplitVoteHasBothCounts(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	for _, command := range []string{"crash 3", "campaign 1", "campaign 2"} {
		require.NoError(t, m.Do(command))
	}
	nextUntil(t, m, func(*narration.Description) bool { return m.Cards.Rival() != nil })
	for _, text := range []string{"Votes for S1?", "Votes for S2?", "1 of 3, needs 2"} {
		require.Contains(t, scenetest.Words(m, "decision."), text)
	}
	down, _ := scenetest.Find(scene.Draw(m), "decision.rival.0.voters.S3.name")
	require.Equal(t, "struck", scenetest.Attr(down, "class"))
}

func TestAViolationIsToldOnce(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile(pagetest.Path(t, "core/testdata/play/play_one_term_led_twice.txt"))
	require.NoError(t, err)
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Load(string(text)))
	require.NoError(t, m.Seek(1))
	nextUntil(t, m, func(s *narration.Description) bool { return s.Broken && len(m.Session.Checks().Violations()) > 0 })
	require.Len(t, scenetest.TextsOf(scene.Draw(m), "violation"), len(m.Session.Checks().Violations())-1)
}
