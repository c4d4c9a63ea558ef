package draw_test

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
)

// A long explanation is set in a smaller size, so that its end is not cut off.
func TestLongExplanationsAreSmaller(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\nconfig async-storage-writes=true\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\npropose 1 set x 7\n"))
	said, _ := scenetest.Find(scene.Draw(m), "headline.said")
	require.Equal(t, "said", scenetest.Attr(said, "class"))
	require.NoError(t, m.Do("crash 1"))
	require.Greater(t, len(m.Session.Explanation.Sentence), 200)
	said, _ = scenetest.Find(scene.Draw(m), "headline.said")
	require.Equal(t, "said long", scenetest.Attr(said, "class"))
}

func TestWhyGivesTheCauseOfAStoryItemAndLeadsBack(t *testing.T) {
	t.Parallel()
	m := scenetest.AfterScript(t, scenetest.LedCluster, app.Act{ID: action.ShowTab, Arg: panels.TabWhy})
	pagetest.Act(t, m, action.SetStepping, "events")
	require.Empty(t, scenetest.TextsOf(scene.Draw(m), "story-tail"), "the last event has no item")
	item := m.Session.Story().Item(m.Session.Story().Len() - 1)
	require.NotEmpty(t, item.Cause)
	pagetest.Act(t, m, action.GoToEvent, strconv.Itoa(item.Event))
	why := scenetest.TextIn(scene.Draw(m), "why.text")
	for _, text := range []string{item.Text, item.Cause, m.Session.Explanation.Sentence} {
		require.Contains(t, why, text)
	}
	button, _ := scenetest.Find(scene.Draw(m), "tab.lower")
	pagetest.Act(t, m, action.ID(scenetest.Attr(button, "data-act")), scenetest.Attr(button, "data-arg"))
	require.False(t, m.Panels.Raised)
}
