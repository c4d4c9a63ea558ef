package navigation_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// After closing the tab in the middle of a lesson, the home page leads back to the same step.
func TestNewWindowIsOfferedTheLesson(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	x := b.Open(t, "", "lesson.first-election.1", func(b *app.Start) { b.Visit.ReducedMotion = true })
	for range 8 {
		x.Act(action.LessonNext)
	}
	hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
	x.Close()
	y := b.Open(t, "", "", func(s *app.Start) { s.Visit.Home = true })
	require.True(t, y.Intro.IsOpen())
	require.Equal(t, "You were in “The first election”, step 9 of 13.", y.Notices.Current.Text)
	require.Equal(t, "Continue", y.Notices.Current.Buttons[0].Label)
	y.Act(y.Notices.Current.Buttons[0].Act.ID, y.Notices.Current.Buttons[0].Act.Arg)
	require.Equal(t, 9, y.Lessons.Player().Slide().Step)
	require.Empty(t, y.Notices.Current)
	y.RequireAt(hash, event, total)
}

// The page's name leads to the home page, and from there back.
func TestHomeLosesNothing(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		link string
		do   func(x *pagetest.Tab)
		want string
	}{
		"a lesson": {"lesson.first-election.3", func(x *pagetest.Tab) { x.Act(action.LessonNext) }, "You were in “The first election”, step 4 of 13."},
		"a branch": {"lesson.first-election.3", func(x *pagetest.Tab) { x.Act(action.Crash, "1") }, "You were in “The first election”, step 3 of 13."},
		"a run":    {"", func(x *pagetest.Tab) { require.NoError(t, x.Forward(30)) }, "You were in free play."},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			x := pagetest.NewBrowser().Open(t, "", row.link, func(b *app.Start) { b.Visit.ReducedMotion = true })
			row.do(x)
			hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
			x.Act(action.GoHome)
			require.True(t, x.Intro.IsOpen())
			require.Equal(t, row.want, x.Notices.Current.Text)
			back := x.Notices.Current.Buttons[0].Act
			x.Act(back.ID, back.Arg)
			x.RequireAt(hash, event, total)
		})
	}
	x := pagetest.NewBrowser().Open(t, "", "")
	x.Act(action.GoHome)
	require.Empty(t, x.Notices.Current, "there is nothing to go back to")
}

// If the browser saves nothing, the page's name does not end the run.
func TestHomeNeedsTheStorage(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	b.Denied = true
	x := b.Open(t, "", "")
	require.NoError(t, x.Forward(30))
	x.Send(app.SaveNow{})
	event := x.Session.Frame.Event
	require.ErrorContains(t, x.Update(app.Act{ID: action.GoHome}), "would lose it")
	require.Equal(t, event, x.Session.Frame.Event)
}

// When the user leaves a lesson, its run stays, and the course remembers the step.
func TestLeavingALessonKeepsTheRun(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "lesson.first-election.5")
	x.Act(action.LessonGoTo, "5") // The linked step itself is only looked at.
	hash, event, total, step := x.TraceHash(), x.Session.Frame.Event, x.Session.Total(), x.Lessons.Player().Slide().Step
	x.Act(action.LeaveLesson)
	require.False(t, x.Lessons.IsOpen())
	x.RequireAt(hash, event, total)
	x.Act(action.OpenLesson, "first-election")
	require.Equal(t, step, x.Lessons.Player().Slide().Step)
}

func TestLearnContinuesTheLatestLesson(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	x := b.Open(t, "", "")
	for _, name := range []string{"a-write", "snapshot"} {
		x.Act(action.OpenLesson, name)
	}
	x.Act(action.GoToFreePlay)
	require.Equal(t, "snapshot", b.Open(t, "", "course").Course.Path().Next.Name)
}

func TestAPageOpensItsOwnFileUnlessItHasALinkOrARun(t *testing.T) {
	t.Parallel()
	withFile := func(s *app.Start) {
		s.Visit.Home, s.Visit.ReducedMotion = true, true
		s.Visit.File, s.Visit.FileName = []byte(pagetest.QuizLesson), "quiz.txt"
	}
	b := pagetest.NewBrowser()
	require.Equal(t, "first-election", b.Open(t, "", "lesson.first-election.2", withFile).Lessons.Player().Lesson)
	x := b.Open(t, "", "", withFile)
	require.Equal(t, pagetest.QuizLesson, x.Lessons.Player().Text())
	x.Act(action.LessonNext)
	x.Close()
	require.Equal(t, 2, b.Open(t, x.Run, "", withFile).Lessons.Player().Step(), "after a reload")
}

func TestTheHomePageOffersTheTextThatWasBeingWritten(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\ntitle Mine\nsay Unfinished"
	for _, closesTab := range []bool{true, false} {
		b := pagetest.NewBrowser()
		x := b.Open(t, "", "")
		x.Work(30)
		x.Act(action.NewLesson)
		x.Pass(5_000)
		x.Send(app.EditorInput{Text: text})
		x.Pass(5_000)
		if closesTab {
			x.Close()
			x = b.Open(t, "", "", func(s *app.Start) { s.Visit.Home = true })
		} else {
			x.Act(action.GoHome)
		}
		require.Equal(t, "You were writing “Mine”.", x.Notices.Current.Text)
		back := x.Notices.Current.Buttons[0].Act
		x.Act(back.ID, back.Arg)
		require.True(t, x.Editor.Open)
		require.Equal(t, text, x.Editor.Text)

		x.Act(action.CloseEditor)
		x.Act(action.StartOver)
		x.Work(30)
		x.Close()
		x = b.Open(t, "", "", func(s *app.Start) { s.Visit.Home = true })
		require.Equal(t, "You were in free play.", x.Notices.Current.Text, "the run is newer than the draft")
	}
}

func TestANewTextCanBeStartedWhileTheEditorIsOpen(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\ntitle Mine\nsay Unfinished"
	for _, id := range []action.ID{action.NewLesson, action.NewChallenge, action.NewScript} {
		x := pagetest.NewBrowser().Open(t, "", "")
		x.Act(action.NewLesson)
		x.Send(app.EditorInput{Text: text})
		x.Act(id)
		require.NotEqual(t, text, x.Editor.Text, id)
		x.Send(app.EditorInput{Text: x.Editor.Text + "# more\n"})
		require.Len(t, x.Editor.Drafts(), 2, id)
	}
}
