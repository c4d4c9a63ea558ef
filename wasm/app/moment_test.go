package app_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/internal/pagetest"
)

func TestNoticesGoWithTheirMomentButAWarningStays(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		msg   app.Msg
		stays bool
	}{
		"a step":      {msg: app.Key{Key: "ArrowRight"}},
		"a step back": {msg: app.Act{ID: action.Back}},
		"a seek":      {msg: app.Scrub{Index: 2}},
		"an action":   {msg: app.Act{ID: action.ChooseEvent, Arg: "crash 2"}},
		"Play":        {msg: app.Act{ID: action.Play}},
		"a selection": {msg: app.Act{ID: action.SelectNode, Arg: "1"}, stays: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m, _ := pagetest.Led(t, 3)
			m.Notices.Warn("Not saved.")
			m.Notices.Show("An answer.")
			m.Notices.Print("An output.")
			pagetest.Send(t, m, row.msg)
			require.Equal(t, row.stays, m.Notices.Current.Text != "")
			require.Equal(t, row.stays, m.Notices.Output != "")
			require.Equal(t, "Not saved.", m.Notices.Warning.Text)
			pagetest.Act(t, m, action.DismissNotice, notice.ArgWarning)
			require.Zero(t, m.Notices.Warning)
		})
	}
}

func TestWhileTheRunPlaysThereIsTimeToRead(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 3)
	m.Session.Play()
	m.Notices.Show("A way back.")
	m.Notices.Print("An output.")
	for range 100 {
		pagetest.Animate(t, m, 100)
	}
	require.NotEmpty(t, m.Notices.Output)
	for range 30 {
		pagetest.Animate(t, m, 100)
	}
	require.Empty(t, m.Notices.Output)
	pagetest.Press(t, m, action.Play)
	require.NotEmpty(t, m.Notices.Current.Text, "neither playing nor pausing removes it")
}

func TestActingInThePastOffersTheWayBack(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 3)
	pagetest.Send(t, m, app.Scrub{Index: 2})
	for i := 0; i < 40 && m.Session.Situation() == nil; i++ {
		pagetest.Press(t, m, action.Next)
		require.Zero(t, m.Notices.Current, "a step begins no branch")
	}
	pagetest.Act(t, m, action.ChooseEvent, "crash 1")
	require.Zero(t, m.Notices.Current, "nor does an action in the present")
	end := m.Session.History().At()

	pagetest.Send(t, m, app.Scrub{Index: 2})
	pagetest.Act(t, m, action.ChooseEvent, "crash 2")
	require.Contains(t, m.Notices.Current.Text, "a new branch has begun")
	pagetest.Send(t, m, app.Act(m.Notices.Current.Buttons[0].Act))
	require.Equal(t, 2, m.Session.Frame.Event, "the run is at the fork")
	require.Contains(t, m.Session.History().Line(), end, "the rest of it is still ahead")
	require.Zero(t, m.Notices.Current)
}

func TestAScriptOffersTheWayBackButALessonHasItsOwn(t *testing.T) {
	t.Parallel()
	for words, isOffered := range map[string]bool{"": true, "say S1 leads.\n": false} {
		m := pagetest.Page(t, 3)
		text := "glassraft 1\n" + pagetest.Three + "campaign 1\nstabilize\n" + words
		pagetest.Send(t, m, app.FileOpened{Name: "run.txt", Content: []byte(text)})
		pagetest.Send(t, m, app.Act{ID: action.ScriptRunToEnd})
		require.True(t, m.Session.Traits().Guided)
		pagetest.Send(t, m, app.Scrub{Index: 2})
		pagetest.Act(t, m, action.ChooseEvent, "crash 2")
		require.Equal(t, isOffered, strings.Contains(m.Notices.Current.Text, "a new branch has begun"), text)
	}
}
