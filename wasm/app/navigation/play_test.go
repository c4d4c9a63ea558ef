package navigation_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
	"glassraft/web"
)

func TestPlayReturnsToTheUsersOwnRun(t *testing.T) {
	t.Parallel()
	for id, name := range map[action.ID]string{action.OpenLesson: "a-write", action.OpenChallenge: "last-node-standing"} {
		x := pagetest.NewBrowser().Open(t, "", "")
		x.Course.Challenges = web.Challenges()
		require.NoError(t, x.Do("crash 1"))
		hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
		x.Act(action.ListLessons)
		x.Act(id, name)
		left := x.TraceHash()
		x.Act(action.ListLessons)
		x.Act(action.GoToFreePlay)
		require.Equal(t, session.ModeFreePlay, x.Session.Mode().Name(), name)
		x.RequireAt(hash, event, total)

		buttons := x.Notices.Current.Buttons
		require.Equal(t, action.StartOver, buttons[0].Act.ID, name)
		x.Act(buttons[1].Act.ID)
		require.Equal(t, []any{session.ModeFreePlay, left}, []any{x.Session.Mode().Name(), x.TraceHash()}, name)

		x.Pass(3000)
		x.Act(action.ListLessons)
		x.Act(id, name)
		x.Act(action.GoToFreePlay)
		x.RequireAt(hash, event, total) // A cluster that the user has only looked at doesn't take its place.
	}
}

func TestPlayStartsAFreshClusterIfTheUserHasNoRun(t *testing.T) {
	t.Parallel()
	for _, hadRun := range []bool{false, true} {
		b := pagetest.NewBrowser()
		x := b.Open(t, "", "")
		own, nodes := x.Autosave.ID(), len(x.Session.Frame.Nodes)
		if hadRun {
			require.NoError(t, x.Do("crash 1"))
		}
		x.Act(action.ListLessons)
		x.Act(action.OpenLesson, "leader-crash")
		x.Act(action.ListLessons)
		delete(b.Runs, own) // as another tab may do
		x.Act(action.GoToFreePlay)
		require.Equal(t, session.ModeFreePlay, x.Session.Mode().Name())
		require.Equal(t, []int{nodes, 1}, []int{len(x.Session.Frame.Nodes), x.Session.Total()})
		require.Equal(t, "This is a fresh cluster.", x.Notices.Current.Text)
	}
}

func TestAFreshClusterHasNoNoticeOnAPhone(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	x.Window.Phone = true
	x.Act(action.ListLessons)
	x.Act(action.OpenLesson, "leader-crash")
	x.Act(action.GoToFreePlay)
	require.Equal(t, session.ModeFreePlay, x.Session.Mode().Name())
	require.Empty(t, x.Notices.Current.Text)
}

func TestPlayPrefersTheRunThatThisTabLeftToANewerOne(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	x := b.Open(t, "", "")
	require.NoError(t, x.Do("crash 1"))
	hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
	x.Act(action.ListLessons)
	x.Act(action.OpenLesson, "a-write")
	other := b.Open(t, "", "")
	require.NoError(t, other.Do("crash 2"))
	other.Pass(3000)
	x.Act(action.ListLessons)
	x.Act(action.GoToFreePlay)
	x.RequireAt(hash, event, total)
}

func TestPlayHasThreeNodesOnAPhone(t *testing.T) {
	t.Parallel()
	visit := func(window browser.Window, presses ...action.ID) *app.Model {
		m, err := app.New(app.DefaultCluster())
		require.NoError(t, err)
		window.TabID, window.Clock = "t", func() int64 { return 1 }
		pagetest.Send(t, m, app.Start{Window: window, Visit: navigation.Visit{Home: true}})
		for _, id := range presses {
			pagetest.Press(t, m, id)
		}
		return m
	}
	phone := browser.Window{Phone: true}
	require.Len(t, visit(phone, action.GoToFreePlay).Session.Frame.Nodes, 3)
	require.Len(t, visit(phone, action.ListLessons, action.GoToFreePlay).Session.Frame.Nodes, 3)
	require.Equal(t, 3, visit(phone, action.GoToFreePlay, action.NewCluster).Setup.Size())
	require.Len(t, visit(browser.Window{}, action.GoToFreePlay).Session.Frame.Nodes, 5)
	require.Len(t, visit(browser.Window{Phone: true, Embedded: true}, action.GoToFreePlay).Session.Frame.Nodes, 5)

	m := visit(phone)
	require.NoError(t, m.Navigation.SkipIntro())
	require.NoError(t, m.Do("crash 5"), "the API starts with five nodes")
	pagetest.Press(t, m, action.GoToFreePlay)
	require.Len(t, m.Session.Frame.Nodes, 5, "a run that was touched stays")
}

func TestPlayHasThreeNodesOnAPhoneAfterAReload(t *testing.T) {
	t.Parallel()
	for isTouched, nodes := range map[bool]int{false: 3, true: 5} {
		x := pagetest.NewBrowser().Open(t, "", "")
		require.NoError(t, x.Do("add-nodes 2"))
		x.Autosave.StartUntouchedRun()
		if isTouched {
			require.NoError(t, x.Do("crash 5"))
		}
		x.Send(app.SaveNow{})
		x = x.Reload()
		require.NotEmpty(t, x.Notices.Current.Text, "the run is back")
		x.Window.Phone = true
		x.Act(action.GoToFreePlay)
		require.Len(t, x.Session.Frame.Nodes, nodes)
	}
}
