package course_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/course"
	"glassraft/web"
)

var twoChapters = []web.Lesson{
	{Name: "vote", Title: "A vote", Goal: "say who leads", Chapter: "Elections", Minutes: 4, IsShort: true},
	{Name: "crash", Title: "A crash", Chapter: "Elections", Minutes: 6, IsShort: true},
	{Name: "split", Title: "A split vote", Chapter: "Elections", Minutes: 3},
	{Name: "repair", Title: "A repair", Chapter: "Logs", Minutes: 3},
	{Name: "write", Title: "A write", Goal: "say when it is safe", Chapter: "Logs", Minutes: 5, IsShort: true},
	{Name: "quiz", Title: "A quiz", Chapter: "Logs", Minutes: 9},
}

func TestThePathSkipsLessonsButOffersThem(t *testing.T) {
	t.Parallel()
	m := course.Model{Lessons: twoChapters}
	for name, want := range map[string][2]string{
		"vote": {"crash"}, "crash": {"write", "split"}, "split": {"repair"}, "repair": {"write"}, "write": {"quiz"}, "quiz": {}, "gone": {},
	} {
		require.Equal(t, want, [2]string{m.NextLesson(name).Name, m.SkippedLesson(name).Name}, name)
	}
}
