package intro_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/course"
	"glassraft/wasm/app/editor"
	"glassraft/wasm/app/internal/apptest"
	"glassraft/wasm/app/intro"
	"glassraft/wasm/app/lesson"
	"glassraft/wasm/app/panels"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/settings"
	"glassraft/wasm/app/stage"
)

func started(t *testing.T) (*apptest.Page, *intro.Model) {
	page := apptest.New(t)
	page.Appearance.ReducedMotion = false
	drafts := editor.New(page.Session, page.Panels, page.Window)
	saver := autosave.New(page.Session, page.Window, page.Notices, page.Dialogs)
	choices := settings.New(page.Window, page.Appearance, page.Session, &course.Model{})
	lessons := lesson.New(page.Session, &course.Model{}, &drafts, &saver, page.Panels, page.Dialogs, page.Notices, page.Appearance, page.Window)
	m := intro.New(&lessons, page.Session, page.Panels, &stage.Model{}, page.Dialogs, &choices, page.Appearance, page.Window)
	page.Panels.Tab = panels.TabClients
	require.NoError(t, m.Start())
	return page, &m
}

func TestTheIntroductionPlaysUntilItIsTheVisitorsTurn(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	for m.AdvancesAutomatically() {
		require.NoError(t, page.Session.Animate(100, false, nil))
	}
	require.Equal(t, intro.TurnCrash, m.Turn())
	require.NoError(t, page.Do(t, page.Panels.Actions(), action.SelectNode, "2"))
	require.Equal(t, intro.TurnCrash, m.Turn(), "S2 is not the leader")
	require.Zero(t, page.Panels.Selection)
	require.NoError(t, page.Do(t, page.Panels.Actions(), action.SelectNode, "1"))
	require.Equal(t, intro.TurnAuto, m.Turn())
}

func TestLeavingKeepsTheRunAndRestoresTheTab(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	run := page.Session.History()
	crash, handled := page.Session.Mode().Key("x")
	require.True(t, handled)
	require.Zero(t, crash, "the usual shortcuts are off")
	m.Leave()
	require.True(t, page.Session.InMode(session.ModeFreePlay))
	require.Same(t, run, page.Session.History())
	require.Equal(t, panels.TabClients, page.Panels.Tab)
}
