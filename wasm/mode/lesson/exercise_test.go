package lesson_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// play -lesson checks a task's solution, which is a script. A reader has only the controls that the task and its hint name.
func TestTasksCanBeDoneWithThePagesControls(t *testing.T) {
	t.Parallel()
	for lesson, do := range map[string]string{ // actions with their arguments or fields, and commands after a colon
		"split-vote":            "select 2; crash; select 1; campaign; select 4; campaign; :run for 1s",
		"random-timeouts":       "select 2; crash; align; :run for 2s",
		"one-way-link":          "cut from=3 to=2; :run for 1s",
		"prevote":               "select 3; isolate; :run for 1s; heal; :run for 500ms",
		"checkquorum":           "upgrade node=2; :run for 500ms; select 2; isolate; :run for 1s; heal; :run for 500ms",
		"hand-over":             "select 2; crash; transfer; select 1; propose; run-for time=1s; propose; :run for 100ms",
		"lease":                 "heal; :run for 300ms; clock node=1 speed=10%; select 1; isolate; :run for 600ms; :propose leader set x 4; :run for 100ms; read node=1 key=x; :run for 10ms",
		"promise":               "select 3; restart; select 1; " + string(action.HangDisk) + "; propose; :run for 500ms",
		"remove-the-leader":     "select 4; transfer; :run until leader = S4; select 3; remove; :run for 1s",
		"added-before-removed":  "select 4; remove; :run for 500ms; " + string(action.AddLearner) + "; :run for 500ms; select 5; promote; :run for 500ms",
		"the-leader-that-slept": "select 2; " + string(action.FreezeNode) + "; :run for 1s; :propose leader set x 4; :run for 100ms; " + string(action.UnfreezeNode) + "; read node=2 key=x; :run for 100ms",
	} {
		t.Run(lesson, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Page(t, 3)
			pagetest.Click(t, m, action.OpenLesson, "lesson."+lesson+".1")
			pagetest.Press(t, m, action.ScriptRunToEnd)
			for act := range strings.SplitSeq(do, "; ") {
				require.Zero(t, m.Course.Totals().Tasks, "before %s", act)
				try(t, m, act)
			}
			require.True(t, m.Lessons.Player().Task().Done(), "%v", m.Lessons.Player().Task().Goals)
			require.Equal(t, action.OpenNextLesson, m.Lessons.ForwardAction())
			pagetest.Press(t, m, action.ReturnToScript)
			require.False(t, m.Lessons.Player().Task().Done())
			require.Equal(t, 1, m.Course.Totals().Tasks)
		})
	}
}

// try does an action of the page, as a user does: "select 2", or "timeout node=2 timeout=200" in its dialog. After a
// colon comes a command.
func try(t *testing.T, m *app.Model, act string) {
	t.Helper()
	if command, is := strings.CutPrefix(act, ":"); is {
		require.NoError(t, m.Do(command))
		return
	}
	words := strings.Fields(act)
	if len(words) == 2 && !strings.Contains(words[1], "=") {
		pagetest.Click(t, m, action.ID(words[0]), words[1])
		return
	}
	pagetest.Press(t, m, action.ID(words[0]))
	if m.Dialogs.Current == nil {
		return
	}
	for _, word := range words[1:] {
		field, text, _ := strings.Cut(word, "=")
		require.NoError(t, m.Update(app.Input{Field: field, Text: text}))
	}
	require.NoError(t, m.Update(app.Submit{}))
	require.Nil(t, m.Dialogs.Current, act)
}
