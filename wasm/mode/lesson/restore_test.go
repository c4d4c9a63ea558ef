package lesson_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/link"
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
