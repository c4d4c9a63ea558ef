package panels_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/panels"
)

func TestSteppingThroughTheStory(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 3)
	for _, line := range []string{"partition 1", "run for 5ms", "heal", "run for 5ms"} {
		require.NoError(t, m.Do(line))
	}
	var events []int
	for i := range m.Session.Story().Len() {
		if event := m.Session.Story().Item(i).Event; i == 0 || event != events[len(events)-1] {
			events = append(events, event)
		}
	}
	require.GreaterOrEqual(t, len(events), 3)
	require.NoError(t, m.Seek(0))
	for _, want := range append(events, events[len(events)-1]) {
		pagetest.Press(t, m, action.StoryNext)
		require.Equal(t, want, m.Session.Frame.Event)
	}
	for i := len(events) - 2; i >= -1; i-- {
		pagetest.Press(t, m, action.StoryPrevious)
		require.Equal(t, events[max(i, 0)], m.Session.Frame.Event)
	}
}

func TestActionsOpenThePanelThatShowsThem(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Act(t, m, action.SelectNode, "2")
	require.Equal(t, panels.TabStory, m.Panels.Tab, "a node is selected to act on it")
	pagetest.Act(t, m, action.SelectEntry, "1")
	require.Equal(t, panels.TabInspector, m.Panels.Tab)
	pagetest.Act(t, m, action.SelectNode, "2")
	pagetest.Press(t, m, action.Next)
	require.Equal(t, panels.TabInspector, m.Panels.Tab)
	pagetest.Press(t, m, action.Crash)
	require.Equal(t, panels.TabStory, m.Panels.Tab, "only the selection covered the story")

	pagetest.Act(t, m, action.ShowTab, panels.TabInspector)
	pagetest.Press(t, m, action.Restart)
	require.Equal(t, panels.TabInspector, m.Panels.Tab, "the user opened it")

	pagetest.Act(t, m, action.ShowTab, panels.TabStory)
	require.NoError(t, m.Update(app.Key{Key: "ArrowDown"}))
	require.Equal(t, panels.TabNext, m.Panels.Tab)
}
