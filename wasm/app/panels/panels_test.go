package panels_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/internal/apptest"
	"glassraft/wasm/app/panels"
)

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
	require.Equal(t, panels.TabNext, m.Tab)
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
	require.False(t, page.Appearance.Presenting)
	require.Equal(t, panels.Selection{Node: 2}, m.Selection)
	m.Escape()
	require.Zero(t, m.Selection)
}
