package lesson_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
	"glassraft/web"
)

func TestAReloadKeepsTheAnswers(t *testing.T) {
	t.Parallel()
	own, err := link.WrapLesson(script.MeaningsToday, lessonWithMoves)
	require.NoError(t, err)
	for _, fragment := range []string{own.At(2), "lesson.a.2"} {
		for _, choice := range []string{"0", "1"} {
			b := pagetest.NewBrowser()
			b.Lessons = []web.Lesson{{Name: "a", Text: lessonWithMoves}}
			x := b.Open(t, "", fragment, pagetest.WithoutMotion)
			x.Send(app.SaveNow{})
			for _, act := range []app.Act{
				{ID: action.LessonChoose, Arg: choice}, // The lesson then waits for a move, at the same event.
				{ID: action.LessonContinue},
				{ID: action.LessonBack},
				{ID: action.ScriptRestart},
				{ID: action.LessonGoTo, Arg: "2"},
			} {
				x.Appearance.ReducedMotion = true
				x.Act(act.ID, act.Arg)
				before := x.Lessons.Player().Slide()
				x = x.Reload()
				require.Equal(t, before, x.Lessons.Player().Slide(), act)
			}
		}
	}
}

func TestAReloadKeepsTheRestOfAScript(t *testing.T) {
	t.Parallel()
	const commands = pagetest.Three + "campaign 1\nstabilize\ncrash $leader\nrun for 1s\nrestart $leader\n"
	const text = "glassraft 1\n" + commands
	for name, interrupt := range map[string]func(*pagetest.Tab){
		"at once":          func(*pagetest.Tab) {},
		"after a rewind":   func(x *pagetest.Tab) { x.Send(app.Scrub{Index: 5}) },
		"on an own branch": func(x *pagetest.Tab) { x.Act(action.Crash, "2") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			x := pagetest.NewBrowser().Open(t, "", "play", pagetest.WithoutMotion)
			x.Send(app.FileOpened{Name: "a.txt", Content: []byte(text)})
			require.NoError(t, x.Lessons.GoToCommand(4))
			interrupt(x)
			trace, event, total := x.TraceHash(), x.Session.Frame.Event, x.Session.Total()

			x = x.Reload().Reload()
			x.RequireAt(trace, event, total)
			require.Equal(t, text, x.Lessons.Player().Text())
			require.NoError(t, x.Lessons.GoToCommand(6))
			require.Equal(t, pagetest.Scripted(t, commands).TraceHash(), x.TraceHash())
		})
	}
}

// inScript returns a tab in which S1 has been elected by the first three of a script's six commands.
func inScript(t *testing.T) *pagetest.Tab {
	x := pagetest.NewBrowser().Open(t, "", "play", pagetest.WithoutMotion)
	require.NoError(t, x.Lessons.OpenScript("A name", "glassraft 1\n"+pagetest.Three+"campaign 1\nstabilize\ncrash 3\nrun for 200ms\nrestart 3\n"))
	require.NoError(t, x.Lessons.GoToCommand(3))
	x.Send(app.SaveNow{})
	return x
}

func TestAScriptKeepsItsNameUntilItIsClosed(t *testing.T) {
	t.Parallel()
	x := inScript(t).Reload()
	require.Equal(t, "A name", x.Lessons.Player().Name)
	x.Act(action.CloseScript)
	require.True(t, x.Reload().Session.InMode(session.ModeFreePlay))
}

func TestAScriptReopensEvenIfItsCommandsExceedTheLimitForOneGo(t *testing.T) {
	t.Parallel()
	x := inScript(t)
	y := pagetest.NewBrowser().Open(t, "", "play")
	y.Lessons.Limits.Events = 5
	record, err := x.Browser.StoredRuns(x)[0].Read()
	require.NoError(t, err)
	require.NoError(t, y.Lessons.RestoreScript(record))
	require.Equal(t, x.TraceHash(), y.TraceHash())
	require.Equal(t, 5, y.Lessons.Player().Limits.Events)
}

// Restoring a run numbers the script's events first, and then the user's.
func TestAReopenedScriptKeepsItsRehearsal(t *testing.T) {
	t.Parallel()
	x := inScript(t)
	x.Act(action.Crash, "2")
	own := x.Session.History().At()
	require.NoError(t, x.Lessons.GoToCommand(5))
	x.Session.Rehearsal = session.Rehearsal{End: own, Departures: []session.Departure{{At: own, End: x.Session.History().At()}}}
	describe := func(x *pagetest.Tab) (events []core.Fingerprint) {
		r := x.Session.Rehearsal
		for _, id := range []history.EventID{r.End, r.Departures[0].At, r.Departures[0].End} {
			events = append(events, x.Session.History().Fingerprint(id))
		}
		return events
	}
	require.Equal(t, describe(x), describe(x.Reload()))
}
