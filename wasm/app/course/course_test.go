package course_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/course"
	"glassraft/wasm/app/link"
	"glassraft/web"
)

func TestALessonWaitsForTheList(t *testing.T) {
	t.Parallel()
	var m course.Model
	var window browser.Window
	place := course.ParseLink("lesson.b.2).")
	found, _, err := m.Find(place, &window)
	require.Nil(t, found)
	require.NoError(t, err)
	m.FetchLessons(&window)
	require.Equal(t, []browser.Request{browser.FetchFile{Path: web.LessonsIndex}}, window.TakeRequests())

	list, err := json.Marshal([]web.Lesson{{Name: "a"}, {Name: "b"}})
	require.NoError(t, err)
	require.True(t, m.Store(course.File{Path: web.LessonsIndex, Content: list}))
	pending, err := m.TakePending()
	require.NoError(t, err)
	require.Equal(t, &course.Place{Name: "b", Step: "2", Link: true}, pending)
	_, _, err = m.Find(course.ParseLink("lesson.missing.1"), &window)
	require.ErrorIs(t, err, link.ErrBroken)
}

func TestAFinishedLessonStaysFinished(t *testing.T) {
	t.Parallel()
	var m course.Model
	m.DecodeProgress("a:9/9* nonsense b:5/3")
	m.RecordProgress("a", course.Progress{Step: 1, Steps: 9})
	require.Equal(t, "a:1/9*", m.EncodeProgress())
}
