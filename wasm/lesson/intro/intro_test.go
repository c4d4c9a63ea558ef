package intro_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/settings"
	"glassraft/wasm/course"
	"glassraft/wasm/internal/apptest"
	"glassraft/wasm/lesson"
	"glassraft/wasm/lesson/editor"
	"glassraft/wasm/lesson/intro"
	"glassraft/wasm/panels"
	"glassraft/wasm/stage"
)

func started(t *testing.T) (*apptest.Page, *intro.Model) {
	page := apptest.New(t)
	page.Appearance.ReducedMotion = false
	drafts := editor.New(page.Session, page.Panels, page.Window)
	saver := autosave.New(page.Session, page.Window, page.Notices, page.Dialogs)
	choices := settings.New(page.Window, page.Appearance, page.Session, &course.Model{})
	lessons := lesson.New(page.Session, &course.Model{}, &drafts, &saver, page.Panels, page.Dialogs, page.Notices, page.Appearance, page.Window)
	m := intro.New(&lessons, page.Session, page.Panels, &stage.Model{}, page.Dialogs, &choices, page.Appearance, page.Window)
	page.Panels.Tab = panels.TabScript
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
	require.Equal(t, panels.TabScript, page.Panels.Tab)
}

func TestTheClusterRunsOnWhileTheVisitorHesitates(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	s, pictures := page.Session, 0
	for ; m.AdvancesAutomatically(); pictures++ {
		require.NoError(t, page.Do(t, page.Panels.Actions(), action.SelectNode, "1"), "too early")
		require.NoError(t, s.Animate(100, false, nil))
	}
	require.InDelta(t, 227, pictures, 15, "there is time to read")
	require.True(t, s.Playing)
	require.False(t, m.NarratesPlayback())

	act, handled := s.Mode().Key("PageDown")
	require.True(t, handled)
	require.Equal(t, action.LessonContinue, act.ID)
	s.Pause()
	require.NoError(t, s.SeekIndex(1))
	require.NoError(t, s.SeekIndex(s.Total()))
	require.Equal(t, intro.TurnCrash, m.Turn(), "moving along the timeline does not change the script")
}

func TestWithoutMotionEachStepWaitsForTheVisitor(t *testing.T) {
	t.Parallel()
	page, m := started(t)
	require.NoError(t, page.Session.Animate(100, false, nil))
	page.Appearance.ReducedMotion = true
	require.True(t, m.AdvancesAutomatically(), "a playback that has begun plays to its end")
	for page.Session.Playing {
		require.NoError(t, page.Session.Animate(100, false, nil))
	}
	require.Equal(t, 2, page.Session.Mode().Bookmark().Step)
}
