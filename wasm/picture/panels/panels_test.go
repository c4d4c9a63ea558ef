package panels_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/apptest"
	"glassraft/wasm/picture/panels"
)

type lessonMode struct{ session.FreePlay }

func (lessonMode) HasLesson() bool { return true }

func TestSelectingOpensTheInspectorUntilTheSelectionIsGone(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	m := page.Panels
	page.Run(t, "campaign 1", "process-ready 1")
	require.NoError(t, m.SelectMessage(""))
	require.Equal(t, panels.TabInspector, m.Tab)
	page.Run(t, "stabilize")
	m.PruneSelection()
	require.Zero(t, m.Selection)
	require.Equal(t, panels.TabStory, m.Tab)
}

func TestEscapeUndoesOneThingAtATime(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	m := page.Panels
	require.NoError(t, page.Do(t, m.Actions(), action.SelectNode, "2"))
	page.Dialogs.Menu, page.Appearance.Presenting = "View", true
	m.Escape()
	require.Empty(t, page.Dialogs.Menu)
	require.True(t, page.Appearance.Presenting)
	m.Escape()
	require.Zero(t, m.Selection)
	require.True(t, page.Appearance.Presenting)
	m.Escape()
	require.False(t, page.Appearance.Presenting)
}

func TestSelectingLeavesScriptsAndLessonsInView(t *testing.T) {
	t.Parallel()
	m := apptest.New(t).Panels
	for tab, want := range map[string][2]string{ // the tabs after selecting and after deselecting
		panels.TabStory:     {panels.TabInspector, panels.TabStory},
		panels.TabNext:      {panels.TabInspector, panels.TabNext},
		panels.TabInspector: {panels.TabInspector, panels.TabStory},
		panels.TabScript:    {panels.TabScript, panels.TabScript},
		panels.TabLesson:    {panels.TabLesson, panels.TabLesson},
	} {
		for i, s := range []panels.Selection{{Index: 1}, {}} {
			if i == 0 {
				m.Open(tab)
			}
			m.Select(s)
			require.Equal(t, want[i], m.Tab, tab)
		}
	}
}

func TestClicksSelectOnlyWhatExists(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	page.Run(t, "add-clients 3")
	m := page.Panels
	for _, row := range []struct {
		id      action.ID
		arg     string
		refused bool
		want    panels.Selection
	}{
		{action.SelectClient, "c2", false, panels.Selection{Client: 2}},
		{action.SelectNode, "4", false, panels.Selection{Client: 2}},
		{action.SelectEntry, "x", true, panels.Selection{Client: 2}},
		{action.SelectEntry, "7", false, panels.Selection{Index: 7}},
		{action.SelectEntry, "7", false, panels.Selection{}},
		{action.SelectNode, "3", false, panels.Selection{Node: 3}},
	} {
		require.Equal(t, row.refused, page.Do(t, m.Actions(), row.id, row.arg) != nil)
		m.PruneSelection()
		require.Equal(t, row.want, m.Selection, "%s %s", row.id, row.arg)
	}
	require.Error(t, m.SelectMessage("x"))
	require.NoError(t, m.SelectMessage(""), "none is in flight")
	require.Equal(t, panels.Selection{Node: 3}, m.Selection)

	m.Selection = panels.Selection{Node: 4, Client: 4}
	m.PruneSelection()
	require.Zero(t, m.Selection)
}

func TestTheNextMessageIsTheEarliestThatIsNotHeld(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	for name, row := range map[string]struct {
		messages []view.Message
		want     uint32
	}{
		"the first of the earliest": {[]view.Message{{Due: 5}, {Due: 3}, {Due: 3}, {Due: 4}}, 1},
		"held ones come last":       {[]view.Message{{Due: 1, Held: true}, {Due: 9}, {Due: 2, Held: true}}, 1},
		"all are held":              {[]view.Message{{Due: 5, Held: true}, {Due: 3, Held: true}, {Due: 4, Held: true}}, 1},
	} {
		for i := range row.messages {
			row.messages[i].ID = core.MsgID{From: 1, Seq: uint32(i)}
		}
		page.Session.Frame = &view.Frame{Messages: row.messages}
		require.NoError(t, page.Panels.SelectMessage(""))
		require.Equal(t, core.MsgID{From: 1, Seq: row.want}, page.Panels.Selection.Message, name)
	}
}

func TestTheOpenTabLeadsBackToALesson(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	m := page.Panels
	click := func() string {
		require.NoError(t, page.Do(t, m.Actions(), action.ShowTab, panels.TabNext))
		return m.Tab
	}
	require.Equal(t, []string{panels.TabNext, panels.TabNext}, []string{click(), click()})
	page.Session.SetMode(&lessonMode{})
	require.Equal(t, []string{panels.TabLesson, panels.TabNext}, []string{click(), click()})

	for tab, want := range map[string]string{panels.TabNext: panels.TabNext, panels.TabLesson: panels.TabStory} {
		m.Tab, m.Selection.Index = tab, 2
		m.Reset()
		require.Equal(t, want, m.Tab)
		require.Zero(t, m.Selection)
	}
}

func TestTheInspectorStaysOpenWithoutASelection(t *testing.T) {
	t.Parallel()
	m := apptest.New(t).Panels
	m.Open(panels.TabInspector)
	m.PruneSelection()
	require.Equal(t, panels.TabInspector, m.Tab)
}
