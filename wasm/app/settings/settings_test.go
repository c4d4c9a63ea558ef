package settings_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/course"
	"glassraft/wasm/app/internal/apptest"
	"glassraft/wasm/app/settings"
)

func TestChoicesComeBackAtTheNextVisit(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	lessons := &course.Model{}
	m := settings.New(page.Window, page.Appearance, page.Session, lessons)
	m.Load("", false)
	m.Save()
	require.Empty(t, page.Window.TakeRequests(), "nothing has changed")
	page.Appearance.Theme, page.Appearance.ReducedMotion, page.Session.Speed = "dark", true, 5
	lessons.RecordProgress("a-write", course.Progress{Step: 2, Steps: 9})
	m.Save()
	saved := apptest.Requests[browser.SaveSettings](page)
	require.Len(t, saved, 1)

	next, nextLessons := apptest.New(t), &course.Model{}
	m = settings.New(next.Window, next.Appearance, next.Session, nextLessons)
	m.Load(saved[0].Value, false)
	require.Equal(t, "dark", next.Appearance.Theme)
	require.True(t, next.Appearance.ReducedMotion)
	require.Equal(t, 5, next.Session.Speed)
	require.Equal(t, "a-write:2/9", nextLessons.EncodeProgress())
}
