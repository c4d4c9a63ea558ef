package intro_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/lesson/intro"
	"glassraft/wasm/panels"
	"glassraft/wasm/stage"
)

// firstVisit returns the page of a visitor who has never been here.
func firstVisit(t *testing.T, begin app.Start) *app.Model {
	t.Helper()
	m, err := app.New(app.DefaultCluster())
	require.NoError(t, err)
	begin.Visit.First, begin.Window.Clock = true, func() int64 { return 0 }
	require.NoError(t, m.Update(begin))
	return m
}

// watch plays the first minute until it is the visitor's turn. It returns how many seconds that takes, and
// the texts.
func watch(t *testing.T, m *app.Model) (seconds float64, said []string) {
	t.Helper()
	const pictureMs = 1000.0 / 60
	for m.Intro.Turn() == intro.TurnAuto && seconds < 60 {
		if l := m.Lessons.Player().Slide(); len(l.Paragraphs) > 0 && (len(said) == 0 || said[len(said)-1] != l.Paragraphs[0]) {
			said = append(said, l.Paragraphs[0])
		}
		require.NoError(t, m.Update(app.Animate{ElapsedMs: pictureMs}))
		seconds += pictureMs / 1000
	}
	return seconds, said
}

func TestTheIntro(t *testing.T) {
	t.Parallel()
	m := firstVisit(t, app.Start{})
	require.True(t, m.Intro.IsOpen())
	seconds, said := watch(t, m)
	require.Equal(t, intro.TurnCrash, m.Intro.Turn())
	require.Len(t, said, 5, "then it is the visitor's turn")
	require.InDelta(t, 21.4, seconds, 3, "as in the storyboard")
	require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "3"}))
	require.Equal(t, intro.TurnCrash, m.Intro.Turn(), "S3 is not the leader")

	require.False(t, m.Dispatcher.Handles("n"), "the page would not show its effect")

	require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "1"}))
	watch(t, m)
	require.Equal(t, intro.TurnPredict, m.Intro.Turn())
	require.False(t, m.Session.Frame.Nodes[0].Up)
	require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "4"}))
	require.True(t, m.Lessons.Playback().Active(), "the election continues after the answer")
	watch(t, m)
	require.Equal(t, intro.TurnLeave, m.Intro.Turn())
	require.Empty(t, m.Lessons.Player().Slide().Errors)
	leader, ok := m.Session.Frame.Leader()
	require.True(t, ok)
	require.Equal(t, "S2", leader.Name)

	event := m.Session.Frame.Event
	require.NoError(t, m.Update(app.Act{ID: action.LeaveIntro}))
	require.False(t, m.Intro.IsOpen())
	require.False(t, m.Lessons.IsOpen())
	require.Equal(t, event, m.Session.Frame.Event, "the run stays the same")
	require.True(t, m.Session.Playing)
}

// The cluster keeps running until the visitor crashes its leader, and the rest of the minute is the same
// whenever that happens.
func TestTheClusterWaitsForTheVisitor(t *testing.T) {
	t.Parallel()
	for _, seconds := range []int{1, 2, 3, 5, 8, 13} {
		m := firstVisit(t, app.Start{})
		watch(t, m)
		began, step := m.Session.Clock, m.Lessons.Player().Step()
		for range seconds * 60 {
			require.NoError(t, m.Update(app.Animate{ElapsedMs: 1000.0 / 60}))
		}
		require.Greater(t, m.Session.Clock, began+core.Time(seconds)*5*core.Millisecond, "time stands still")
		require.Equal(t, intro.TurnCrash, m.Intro.Turn())
		require.Equal(t, step, m.Lessons.Player().Step())
		require.False(t, m.Lessons.Player().LeftScript())

		crashed := m.Session.Clock
		require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "1"}))
		require.NoError(t, m.Update(app.Animate{ElapsedMs: 1}))
		require.GreaterOrEqual(t, m.Session.Clock, crashed, "time went back")
		watch(t, m)
		require.Equal(t, intro.TurnPredict, m.Intro.Turn())
		require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "2"}))
		watch(t, m)
		require.Equal(t, intro.TurnLeave, m.Intro.Turn())
		require.Empty(t, m.Lessons.Player().Slide().Errors)
	}
}

// A visitor who wants to open a file can do so without watching the first minute.
func TestAFileCanBeOpenedInTheIntro(t *testing.T) {
	t.Parallel()
	m := firstVisit(t, app.Start{})
	m.Window.TakeRequests()
	require.True(t, m.Dispatcher.Handles("o"))
	require.NoError(t, m.Update(app.Key{Key: "o"}))
	require.Contains(t, m.Window.TakeRequests(), browser.Request(browser.ChooseFile{}))
	require.NoError(t, m.Update(app.FileOpened{Name: "three.txt", Content: []byte("glassraft 1\n" + pagetest.Three)}))
	require.False(t, m.Intro.IsOpen())
}

// Without animation, the visitor continues by hand, from one still picture to the next.
func TestTheIntroWithoutMotion(t *testing.T) {
	t.Parallel()
	m := firstVisit(t, app.Start{Visit: navigation.Visit{ReducedMotion: true}})
	for step := 1; step <= 5; step++ {
		require.Equal(t, step, m.Lessons.Player().Step())
		require.False(t, m.Moving())
		require.Equal(t, intro.TurnAuto, m.Intro.Turn())
		require.NoError(t, m.Update(app.Key{Key: " "}))
	}
	require.Equal(t, intro.TurnCrash, m.Intro.Turn())
}

// The first minute appears only once, even if the visitor changes no settings. Until it is over, no run is
// saved.
func TestTheIntroIsSeenOnce(t *testing.T) {
	t.Parallel()
	m := firstVisit(t, app.Start{Window: browser.Window{TabID: "t", Narrow: true}})
	watch(t, m)
	_, due := m.Autosave.DueIn()
	require.False(t, due)
	require.NoError(t, m.Update(app.SaveNow{}))
	for _, request := range m.Window.TakeRequests() {
		require.False(t, is[browser.StoreRun](request), "%v", request)
	}
	require.NoError(t, m.Update(app.Key{Key: "Escape"}))
	var kept []string
	for _, request := range m.Window.TakeRequests() {
		if k, is := request.(browser.SaveSettings); is {
			kept = append(kept, k.Value)
		}
	}
	require.Len(t, kept, 1)
	require.Equal(t, panels.TabStory, m.Panels.Tab)
}

// A program that drives the page gets the usual first run.
func TestProgramsFindNoIntro(t *testing.T) {
	t.Parallel()
	m, usual := firstVisit(t, app.Start{}), firstVisit(t, app.Start{})
	watch(t, m)
	require.NoError(t, m.Navigation.SkipIntro())
	require.NoError(t, usual.Navigation.SkipIntro())
	require.False(t, m.Intro.IsOpen())
	require.Equal(t, 1, m.Session.Frame.Event)
	require.Equal(t, 1, m.Session.Total())
	require.Equal(t, usual.TraceHash(), m.TraceHash())
}

func is[T any](value any) bool { _, ok := value.(T); return ok }

func TestSpacePausesAndResumesTheIntroBetweenPlaybacks(t *testing.T) {
	t.Parallel()
	m := firstVisit(t, app.Start{})
	press := func(key string) {
		require.NoError(t, m.Update(app.Key{Key: key}))
		require.NoError(t, m.Update(app.Animate{ElapsedMs: 16}))
	}
	press(" ")
	require.False(t, m.Session.Playing, "before the first playback")
	require.False(t, m.Lessons.Playback().Active())
	press(" ")
	require.True(t, m.Lessons.Playback().Active())

	watch(t, m)
	press("ArrowLeft")
	require.Equal(t, intro.TurnAuto, m.Intro.Turn())
	require.False(t, m.Session.Playing, "after going back")
	press(" ")
	watch(t, m)
	require.Equal(t, intro.TurnCrash, m.Intro.Turn())
	require.False(t, m.Lessons.Player().LeftScript())
}

func TestTheIntroductionHasAStageOfItsOwn(t *testing.T) {
	t.Parallel()
	usual := stage.Size{Width: 1000, Height: 680}
	for narrow, want := range map[bool]stage.Size{false: {Width: 960, Height: 480}, true: {Width: 420, Height: 440}} {
		for _, leave := range []action.ID{action.LeaveIntro, action.NewClusterOf3} {
			m := pagetest.Opened(t, "glassraft 1\nsay Hello.\n")
			m.Window.Narrow = narrow
			pagetest.Press(t, m, action.ShowHelp)
			pagetest.Press(t, m, action.StartIntro)
			require.False(t, m.Dialogs.IsOpen())
			require.Equal(t, want, m.Stage.Size())
			require.True(t, m.Intro.NarratesPlayback())
			pagetest.Press(t, m, leave)
			require.Equal(t, usual, m.Stage.Size())
			require.Equal(t, panels.TabStory, m.Panels.Tab)
		}
	}
	m := pagetest.Opened(t, "glassraft 1\nsay Hello.\n")
	m.Appearance.ReducedMotion = false
	require.False(t, m.Intro.NarratesPlayback() || m.Intro.AdvancesAutomatically(), "another lesson is open")
}
