package app_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/panels"
	"glassraft/wasm/scene"
	"glassraft/web"
)

// A reload brings back the lesson, at the same step and event.
func TestReloadBringsTheLessonBack(t *testing.T) {
	t.Parallel()
	const name = "random-timeouts"
	last := newBrowser().open(t, "", "lesson."+name+".1").Lessons.Player().Steps()
	for _, row := range []struct {
		name string
		act  func(x *tab)
		step int
	}{
		{"at a step", func(*tab) {}, 3},
		{"on and back", func(x *tab) {
			for _, id := range []string{"lesson-next", "lesson-next", "lesson-next", "lesson-back"} {
				x.act(action.ID(id))
			}
		}, 5},
		{"in the midst of a step", func(x *tab) {
			x.act(action.LessonNext)
			x.act(action.LessonNext)
			x.act(action.LessonBack)
			x.act(action.Next)
			x.act(action.Next)
		}, 4},
		{"at the end", func(x *tab) { x.act(action.ScriptRunToEnd) }, last},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			x := newBrowser().open(t, "", "lesson."+name+".3", func(b *app.Start) { b.Visit.ReducedMotion = true })
			row.act(x)
			l := x.Lessons.Player().Slide()
			require.Equal(t, row.step, l.Step)
			hash, event := x.TraceHash(), x.Session.Frame.Event
			y := x.again()
			require.Equal(t, hash, y.TraceHash())
			require.Equal(t, event, y.Session.Frame.Event)
			require.Equal(t, "Your run is back, as you left it.", y.Notices.Banner.Text)
			require.Equal(t, []string{"start-anew"}, buttons(y.Notices.Banner))
			require.Equal(t, panels.TabLesson, y.Panels.Tab)
			require.Equal(t, l.Paragraphs, y.Lessons.Player().Slide().Paragraphs)
			require.Equal(t, row.step, y.Lessons.Player().Slide().Step)
			require.Equal(t, x.run, y.run, "it is the same run")
		})
	}
}

// Two steps without an event between them are different places.
func TestReloadKnowsTheStepWithoutAnEvent(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "lesson."+web.Lessons()[0].Name+".1")
	for {
		event := x.Session.Frame.Event
		x.do(app.SaveNow{})
		x.act(action.LessonNext)
		if x.Session.Frame.Event == event {
			break
		}
	}
	require.Equal(t, x.Lessons.Player().Slide().Step, x.again().Lessons.Player().Slide().Step)
}

// If the user had left the lesson, a reload brings back their own run, with a button that
// leads back to the lesson's step.
func TestReloadOfABranchOfOnesOwnOffersTheLesson(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "lesson."+web.Lessons()[3].Name+".3")
	require.NoError(t, x.Do("crash 1"))
	hash, event, total, run := x.TraceHash(), x.Session.Frame.Event, x.Session.Total(), x.run
	y := x.again()
	y.same(hash, event, total)
	require.False(t, y.Lessons.IsOpen())
	require.Equal(t, []string{"open-lesson", "start-anew"}, buttons(y.Notices.Banner))
	back := y.Notices.Banner.Buttons[0].Act
	y.act(back.ID, back.Arg)
	require.Equal(t, 3, y.Lessons.Player().Slide().Step)
	y.do(app.SaveNow{})
	require.Contains(t, y.browser.runs, run, "the user's run stays saved")
	require.NotEqual(t, run, y.run)
}

// If the page does not have the lesson any more, its run still opens.
func TestReloadOfALessonThatIsGone(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "lesson."+web.Lessons()[3].Name+".3")
	hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
	x.close()
	x.browser.runs[x.run] = replaceOnce(t, x.browser.runs[x.run], web.Lessons()[3].Name, "99z-gone")
	y := x.browser.open(t, x.run, "")
	y.same(hash, event, total)
	require.False(t, y.Lessons.IsOpen())
}

// If the lesson has other events now, its saved run still opens as it was, with a button that
// leads to the lesson's step.
func TestReloadOfALessonWhoseRunHasChanged(t *testing.T) {
	t.Parallel()
	x := newBrowser().open(t, "", "lesson.two-leaders.4")
	hash, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()
	x.close()
	x.browser.runs[x.run] = replaceOnce(t, x.browser.runs[x.run], "two-leaders", "late-append")
	y := x.browser.open(t, x.run, "")
	y.same(hash, event, total)
	back := y.Notices.Banner.Buttons[0].Act
	y.act(back.ID, back.Arg)
	require.Equal(t, "An old message arrives late", y.Lessons.Player().Title())
	require.Equal(t, 4, y.Lessons.Player().Slide().Step)
}

func replaceOnce(t *testing.T, text, old, with string) string {
	t.Helper()
	before, after, found := strings.Cut(text, old)
	require.True(t, found)
	return before + with + after
}

// Other runs do not push out a lesson of one's own, and the list of lessons leads back to it.
func TestOwnLessonStaysInTheList(t *testing.T) {
	t.Parallel()
	for _, way := range []string{"new3", "lesson-leave"} {
		t.Run(way, func(t *testing.T) {
			t.Parallel()
			x := written(t, web.Template)
			x.act(action.LessonNext)
			x.do(app.SaveNow{})
			lesson := x.run
			x.act(action.ID(way))
			for range 10 {
				require.NoError(t, x.Do("crash 1"))
				x.do(app.SaveNow{})
				x.act(action.NewClusterOf3)
			}
			require.Contains(t, x.browser.runs, lesson)
			require.Len(t, x.browser.runs, 9, "the lesson and eight runs")

			x.act(action.ListLessons)
			list := x.Autosave.OwnLessons()
			require.Len(t, list, 1)
			require.Equal(t, "My lesson", list[0].Title)
			drawing, drawn := scene.Draw(x.Model), false
			for _, e := range drawing.All() {
				drawn = drawn || e.Key == "course.yours."+lesson
			}
			require.True(t, drawn)
			x.act(action.OpenSavedRun, lesson)
			require.Equal(t, web.Template, x.Lessons.Player().Text())
			require.Equal(t, 2, x.Lessons.Player().Slide().Step)
		})
	}
}
