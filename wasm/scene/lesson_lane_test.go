package scene_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
)

func TestAClickOnALessonsChartStaysAtTheStep(t *testing.T) {
	t.Parallel()
	m := pagetest.StartedWith(t, "", "lesson.what-clients-see.6")
	event := m.Session.Frame.Event
	require.Greater(t, event, 1000)
	pagetest.Send(t, m, app.ScrubStrip{Fraction: 0.3})
	require.Equal(t, event, m.Session.Frame.Event)
}

func TestAHealthyLeaderIsNotMarkedAsWritingUnderLoad(t *testing.T) {
	t.Parallel()
	m := pagetest.StartedWith(t, "", "lesson.rolling-restart.5")
	require.NotZero(t, m.Session.Frame.Nodes[1].WritesUntil)
	require.NotContains(t, scenetest.Words(m, "node."), "writing")
}

func TestGoingOnWithALongerOptionSaysThatItGoesBack(t *testing.T) {
	t.Parallel()
	m := pagetest.StartedWith(t, "", "lesson.rolling-restart.2")
	if m.Lessons.Try() == nil {
		pagetest.Press(t, m, action.LessonContinue)
	}
	for _, target := range m.Lessons.Targets() {
		require.Empty(t, target.Nodes, "the question is about S2, so no other node may be outlined")
	}
	for _, option := range []string{"0", "1"} {
		pagetest.Click(t, m, action.LessonChoose, option)
		for m.Lessons.Playback().Active() {
			pagetest.Animate(t, m, 100)
		}
	}
	require.Contains(t, scenetest.Words(m, "lesson.moves"), "Go back, and go on with B")
}

func TestTheStoryOfALinkedScriptDoesNotSayYou(t *testing.T) {
	t.Parallel()
	m := pagetest.Opened(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n")
	require.NoError(t, m.Lessons.GoToCommand(m.Lessons.Player().Len()))
	require.Equal(t, "S1 was told to campaign", m.Session.Story().Item(0).Text)
}
