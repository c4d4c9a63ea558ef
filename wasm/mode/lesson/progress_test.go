package lesson_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func TestAnOldTabNeverLowersTheStoredStep(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	open := func() *pagetest.Tab { return b.Open(t, "", "lesson.first-election", pagetest.WithoutMotion) }
	old, other := open(), open()
	place := func() int { return other.Settings.StoredProgress("first-election").Step }
	other.Act(action.LessonGoTo, "8")
	require.Equal(t, 8, place())

	for _, step := range []string{"2", "3"} {
		old.Act(action.LessonGoTo, step)
		old.Act(action.ToggleTheme)
		old.Act(action.ToggleTheme)
		require.Equal(t, 8, place(), "after step %s", step)
	}
	old = old.Reload()
	old.Act(action.LessonGoTo, "4")
	require.Equal(t, 8, place(), "after a reload")
	old.Act(action.LessonBack)
	require.Equal(t, 8, place(), "after going back")
	old.Act(action.LessonGoTo, "9")
	require.Equal(t, 9, place())

	third := open()
	require.Equal(t, 9, place(), "after opening the plain link")
	third.Act(action.LessonGoTo, "2")
	require.Equal(t, 9, place())
}
