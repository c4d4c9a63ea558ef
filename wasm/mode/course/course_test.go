package course_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/link"
	"glassraft/wasm/mode/course"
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

func TestOnlyMissingListsAreFetched(t *testing.T) {
	t.Parallel()
	var m course.Model
	var window browser.Window
	fetch := func() []browser.Request { m.FetchAll(&window); return window.TakeRequests() }
	lessons, scripts := browser.FetchFile{Path: web.LessonsIndex}, browser.FetchFile{Path: web.ScriptsIndex}
	for _, bad := range []struct{ content, failure, want string }{
		{"[{}]", "offline", "offline"}, {"[]", "", "the list is empty"}, {"[", "", "unexpected end of JSON input"},
	} {
		require.Equal(t, []browser.Request{lessons, scripts}, fetch())
		require.Empty(t, m.Error)
		require.Empty(t, fetch(), "they are on their way")
		for _, path := range []string{web.LessonsIndex, web.ScriptsIndex} {
			require.True(t, m.IsLoading())
			require.True(t, m.Store(course.File{Path: path, Content: []byte(bad.content), Error: bad.failure}))
			require.Equal(t, bad.want, m.Error)
		}
		require.False(t, m.IsLoading())
	}
	m.Store(course.File{Path: web.ScriptsIndex, Content: []byte("[{}]")})
	require.Equal(t, []browser.Request{lessons}, fetch())
	m.Store(course.File{Path: web.LessonsIndex, Content: []byte("[{}]")})
	require.Empty(t, fetch())
}

func TestARetryClearsTheError(t *testing.T) {
	t.Parallel()
	var m course.Model
	m.Store(course.File{Path: web.LessonsIndex, Error: "offline"})
	m.FetchLessons(&browser.Window{})
	m.Store(course.File{Path: web.LessonsIndex, Content: []byte("[{}]")})
	require.Empty(t, m.Error)

	m.Store(course.File{Path: web.ScriptsIndex, Error: "offline"})
	m.FetchLessons(&browser.Window{})
	require.Equal(t, "offline", m.Error, "the scripts were not requested again")
}

func TestAPendingLessonIsTakenOnce(t *testing.T) {
	t.Parallel()
	var m course.Model
	_, _, err := m.Find(course.Place{Name: "a"}, &browser.Window{})
	require.NoError(t, err)
	early, err := m.TakePending()
	require.NoError(t, err)
	require.Nil(t, early)
	require.Equal(t, "a", m.PendingName())

	m.Store(course.File{Path: web.LessonsIndex, Error: "offline"})
	_, err = m.TakePending()
	require.EqualError(t, err, "the lessons could not be loaded: offline")
	require.Empty(t, m.PendingName())
}

func TestScriptsComeOnlyFromTheirFolder(t *testing.T) {
	t.Parallel()
	for path, want := range map[string]bool{web.ScriptsFolder + "a.txt": true, "a.txt": false, web.ScriptsFolder + "../a.txt": false} {
		m := course.Model{Scripts: []web.Script{{File: path}}}
		_, found := m.Script(path)
		require.Equal(t, want, found, path)
		_, found = m.Script(web.ScriptsFolder + "unlisted.txt")
		require.False(t, found)
	}
}

func TestProgressMovesToALessonsNewName(t *testing.T) {
	t.Parallel()
	var m course.Model
	m.DecodeProgress("z:1/2 old:3/4* :1/2 zero:0/2 huge:1/99999999999999999999")
	before := m
	m.Store(course.File{Path: web.LessonsIndex, Content: []byte(`[{"name": "new", "was": "older old"}]`)})
	require.Equal(t, "new:3/4* z:1/2", m.EncodeProgress())

	earlier := m
	m.RecordProgress("z", course.Progress{Step: 2, Steps: 2})
	progress, _ := earlier.ProgressIn("z")
	require.Equal(t, course.Progress{Step: 1, Steps: 2}, progress, "a rollback restores the progress")
	_, kept := before.ProgressIn("old")
	require.True(t, kept)
}

func TestProgressInAMergedLessonCountsForTheOneThatTookItOver(t *testing.T) {
	t.Parallel()
	index, err := json.Marshal(web.Lessons())
	require.NoError(t, err)
	for stored, want := range map[string]string{
		"three-leaders:7/7* wiped-disk:8/8*": `^two-leaders:\d+/\d+\* wiped-and-asked:\d+/\d+\*$`,
		"three-leaders:3/7":                  `^two-leaders:3/\d+$`,
		"three-leaders:3/7 two-leaders:8/9":  `^two-leaders:8/9$`,
		"three-leaders:3/7 two-leaders:2/9*": `^two-leaders:2/9\*$`,
		"three-leaders:7/7* two-leaders:8/9": `^two-leaders:8/9\*$`,
	} {
		var m course.Model
		m.DecodeProgress(stored)
		m.Store(course.File{Path: web.LessonsIndex, Content: index})
		require.Regexp(t, want, m.EncodeProgress(), stored)

		lessonsFirst := course.Model{Lessons: m.Lessons}
		lessonsFirst.DecodeProgress(stored)
		require.Equal(t, m.EncodeProgress(), lessonsFirst.EncodeProgress())
	}
}
