package navigation_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/mode/lesson/intro"
	"glassraft/web"
)

func TestBackAndReloadResumeAnExperimentButALinkShowsItsStep(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "lesson.a-write.2")
	step := x.TraceHash()
	require.NoError(t, x.Do("crash 2"))
	experiment, at := x.TraceHash(), x.Navigation.Location()
	require.Equal(t, "lesson.a-write.2", at.Fragment)
	x = x.Reload()
	require.Equal(t, experiment, x.TraceHash())

	x.Send(app.OpenLink{Fragment: at.Fragment})
	require.Equal(t, step, x.TraceHash())

	x.Act(action.GoToFreePlay)
	x.Course.Lessons = nil // as after a reload in free play
	x.Send(app.HistoryNavigated(at))
	require.True(t, x.Navigation.IsLoading())
	x.Send(app.FileFetched{Path: web.LessonsIndex, Content: pagetest.AsJSON(t, pagetest.CourseLessons)})
	require.Equal(t, experiment, x.TraceHash())
	require.Equal(t, at, x.Navigation.Location())
}

func TestPlayFindsTheRunHoweverItWasLeft(t *testing.T) {
	t.Parallel()
	for name, way := range map[string]app.Msg{
		"Back to the introduction": app.HistoryNavigated{Page: intro.Link},
		"the home page":            app.Act{ID: action.GoHome},
		"a link":                   app.OpenLink{Fragment: "lesson.a-write.3"},
		"the palette":              app.Act{ID: action.OpenLesson, Arg: "a-write"},
	} {
		x := pagetest.NewBrowser().Open(t, "", "")
		require.NoError(t, x.Do("crash 1"))
		hash := x.TraceHash()
		x.Send(way)
		require.NotEqual(t, hash, x.TraceHash(), name)
		for _, tab := range []*pagetest.Tab{x, x.Browser.Open(t, "", "")} {
			tab.Act(action.GoToFreePlay)
			require.Equal(t, hash, tab.TraceHash(), name)
		}
	}
}

func TestARunAtRestOpensWithItsSituation(t *testing.T) {
	t.Parallel()
	for _, fault := range []string{"run for 1ms", "partition 1", "crash 2"} {
		x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
		for _, line := range []string{"campaign 1", "run for 100ms", fault} {
			require.NoError(t, x.Do(line))
		}
		x.Act(action.Propose)
		fromLink := func() *pagetest.Tab {
			return pagetest.NewBrowser().Open(t, "", script.RunLink(script.SaveShort(x.Session.History())))
		}
		require.Nil(t, fromLink().Session.Situation(), fault)
		for range 40 {
			if x.Session.Situation() == nil {
				x.Act(action.Next)
			}
		}
		require.NotNil(t, x.Session.Situation(), fault)
		for _, opened := range []*pagetest.Tab{fromLink(), x.Reload()} {
			opened.RequireAt(x.TraceHash(), x.Session.Frame.Event, x.Session.Total())
			require.Equal(t, x.Session.Situation(), opened.Session.Situation(), fault)
			require.Equal(t, "x=2", opened.Commands.Request, fault)
		}
	}
}

func TestBackToAChallengeKeepsItsLaterMoves(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
	x.Course.Challenges = web.Challenges()
	var places []navigation.Location
	for i := range 2 {
		x.Act(action.OpenChallenge, "elect-s1")
		require.NoError(t, x.Move(x.Challenges.Attempt().Challenge.Solution[i]))
		places = append(places, x.Navigation.Location())
	}
	x.Browser.SlowLocks = true // The earlier attempt is still saved.
	x.Send(app.HistoryNavigated(places[0]))
	require.Equal(t, 2, x.Challenges.Attempt().Count)
}

func TestReloadAfterAFailedListReturnsToTheExperiment(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	old := b.Open(t, "", "lesson.first-election.3", pagetest.WithoutMotion)
	old.Act(action.Crash, "1")
	old.Close()
	x := b.Open(t, "", "", pagetest.WithoutMotion)
	x.Course.Lessons = nil
	x.Send(app.HistoryNavigated(old.Navigation.Location()))
	x.Send(app.FileFetched{Path: web.LessonsIndex, Error: "offline"})
	require.True(t, x.Navigation.IsLoading(), "the address stays")
	x.Act(action.ReloadLink)
	x.Send(app.FileFetched{Path: web.LessonsIndex, Content: pagetest.AsJSON(t, pagetest.CourseLessons)})
	require.Equal(t, old.Navigation.Location(), x.Navigation.Location())
	require.Equal(t, old.TraceHash(), x.TraceHash())
}
