package lesson_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/web"
)

// A figure is next to the text after it, and only there.
func TestAFigureStandsBesideItsWords(t *testing.T) {
	t.Parallel()
	m := pagetest.Opened(t, `glassraft 1
section All
say Guess.
ask How short?
  - very
  + not so
figure 16-bottom
say So short.
expect leader = none
figure 16-top
say And so wide.
say That is all.
`)
	figures := func() (list []string) {
		for {
			list = append(list, m.Lessons.Player().Slide().Figure)
			if m.Lessons.Player().Slide().Finished {
				return list
			}
			pagetest.Act(t, m, action.LessonNext, "")
		}
	}
	require.Equal(t, []string{"", "", web.Figure("16-bottom"), web.Figure("16-top"), ""}, figures())
	pagetest.Act(t, m, action.LessonGoTo, "3")
	require.Equal(t, web.Figure("16-bottom"), m.Lessons.Player().Slide().Figure)
	pagetest.Act(t, m, action.LessonBack, "")
	require.Empty(t, m.Lessons.Player().Slide().Figure)
}
