package navigation_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/mode/course"
)

func TestTheRunWaitsBehindTheCoursePage(t *testing.T) {
	t.Parallel()
	m := pagetest.StartedWith(t, "", "")
	m.Session.Play()
	m.Window.TakeRequests()
	pagetest.Act(t, m, action.ListLessons, "")
	require.Equal(t, "course", m.Navigation.Location().Fragment)
	require.False(t, m.Moving())
	hash, clock := m.TraceHash(), m.Session.Clock
	require.NoError(t, m.Update(app.Animate{ElapsedMs: 100}))
	for _, key := range []string{" ", "ArrowRight", "PageDown", "End", "1", ".", "n", "Shift+P"} {
		require.NoError(t, m.Update(app.Key{Key: key}))
		require.True(t, m.Navigation.ShowsCourse(), key)
	}
	require.False(t, m.Dispatcher.Handles(" "), "Space scrolls the page")
	require.Equal(t, []any{hash, clock}, []any{m.TraceHash(), m.Session.Clock})
	require.Zero(t, m.Panels.Selection)

	pagetest.Act(t, m, action.GoToFreePlay, "")
	require.Equal(t, "play", m.Navigation.Location().Fragment)
	require.True(t, m.Session.InMode(session.ModeFreePlay))
	require.True(t, m.Moving())
	require.Equal(t, hash, m.TraceHash())
}

func TestTheCoursePageStaysOpenIfTheRunWasStillMoving(t *testing.T) {
	t.Parallel()
	for name, start := range map[string][]action.Invocation{
		"a step":               {{ID: action.Propose}, {ID: action.Next}},
		"a pending compaction": {{ID: action.Snapshot, Arg: "1"}},
	} {
		for _, open := range []action.ID{action.ListLessons, action.Challenges} {
			m := pagetest.Leading(t)
			m.Appearance.ReducedMotion = false
			for _, act := range start {
				require.NoError(t, m.Update(app.Act(act)))
			}
			require.True(t, m.Session.IsSteppingToStop() || m.Session.AwaitsCompaction(), name)
			require.NoError(t, m.Update(app.Act{ID: open}))
			for range 50 {
				pagetest.Animate(t, m, 100)
			}
			require.True(t, m.Navigation.ShowsCourse(), "%s, %s", name, open)
		}
	}
}

func TestEscapeClosesTheMenuThenTheQueryThenTheCoursePage(t *testing.T) {
	t.Parallel()
	m := pagetest.StartedWith(t, "", "lesson.first-election.3")
	pagetest.Act(t, m, action.ListLessons, "")
	require.NoError(t, m.Update(app.Input{Field: course.QueryField, Text: "vote"}))
	pagetest.Act(t, m, action.ToggleMenu, "View")
	for _, want := range [][]any{{"", "vote", true}, {"", "", true}, {"", "", false}} {
		require.NoError(t, m.Update(app.Key{Key: "Escape"}))
		require.Equal(t, want, []any{m.Dialogs.Menu, m.Course.Query, m.Navigation.ShowsCourse()})
	}
	require.Equal(t, 3, m.Lessons.Position().Step)
}

func TestNothingHappensOutOfSightBehindTheCoursePage(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		do    func(m *app.Model) error
		stays bool
	}{
		"a theme":       {func(m *app.Model) error { return m.Update(app.Act{ID: action.ToggleTheme}) }, true},
		"the scripts":   {func(m *app.Model) error { return m.Update(app.Act{ID: action.ListScripts}) }, true},
		"its own link":  {func(m *app.Model) error { return m.Update(app.OpenLink{Fragment: "course)."}) }, true},
		"an action":     {func(m *app.Model) error { return m.Update(app.Act{ID: action.Crash, Arg: "1"}) }, false},
		"a command":     {func(m *app.Model) error { return m.Do("crash 1") }, false},
		"the next step": {(*app.Model).LessonNext, false},
		"a lesson":      {func(m *app.Model) error { return m.Update(app.Act{ID: action.OpenLesson, Arg: "a-write"}) }, false},
		"a link":        {func(m *app.Model) error { return m.Update(app.OpenLink{Fragment: "lesson.a-write.2"}) }, false},
	} {
		m := pagetest.StartedWith(t, "", "lesson.first-election.3")
		pagetest.Act(t, m, action.ListLessons, "")
		require.NoError(t, row.do(m), name)
		require.Equal(t, []bool{row.stays, !row.stays}, []bool{m.Navigation.ShowsCourse(), m.Lessons.HasLesson()}, name)
	}
}

func TestAReloadKeepsTheCoursePageAndTheLessonBehindIt(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	x := b.Open(t, "", "lesson.first-election.3")
	x.Act(action.ListLessons)
	id := x.Autosave.ID()
	x.Close()
	x = b.Open(t, id, string(course.ViewLessons))
	require.True(t, x.Navigation.ShowsCourse())
	require.Empty(t, x.Notices.Current)
	x.Act(action.CloseCourse)
	require.Equal(t, []any{"first-election", 3}, []any{x.Lessons.Position().Name, x.Lessons.Position().Step})
}

func TestTheWaysLeadOutOfTheIntroduction(t *testing.T) {
	t.Parallel()
	first := func(s *app.Start) { s.Visit.Home = true }
	for id, want := range map[action.ID]session.ModeName{action.ListLessons: session.ModeCourse, action.GoToFreePlay: session.ModeFreePlay} {
		x := pagetest.NewBrowser().Open(t, "", "", first)
		hash := pagetest.NewBrowser().Open(t, "", "").TraceHash() // of the first cluster
		x.Act(id)
		require.Equal(t, want, x.Session.Mode().Name())
		require.NoError(t, x.Update(app.Key{Key: "Escape"}))
		require.Equal(t, []any{session.ModeFreePlay, hash}, []any{x.Session.Mode().Name(), x.TraceHash()})
	}
	require.True(t, pagetest.NewBrowser().Open(t, "", string(course.ViewLessons), first).Navigation.ShowsCourse())
}

func TestTheWaysKeepTheLessonThatIsBeingWritten(t *testing.T) {
	t.Parallel()
	m := pagetest.StartedWith(t, "", "")
	pagetest.Act(t, m, action.NewLesson, "")
	text := m.Editor.Text + "# mine\n"
	require.NoError(t, m.Update(app.EditorInput{Text: text}))
	require.True(t, m.Preview.IsOpen())
	pagetest.Act(t, m, action.ListLessons, "")
	require.True(t, m.Navigation.ShowsCourse())
	pagetest.Act(t, m, action.CloseCourse, "")
	require.True(t, m.Preview.IsOpen())

	pagetest.Act(t, m, action.GoToFreePlay, "")
	require.Equal(t, []any{session.ModeFreePlay, false}, []any{m.Session.Mode().Name(), m.Editor.Open})
	pagetest.Act(t, m, m.Notices.Current.Buttons[0].Act.ID, "")
	require.Equal(t, []any{true, text}, []any{m.Editor.Open, m.Editor.Text})
}
