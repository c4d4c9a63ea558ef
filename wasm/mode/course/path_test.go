package course_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/mode/course"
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

func TestThePathKnowsWhatIsNextAndHowLongTheRestTakes(t *testing.T) {
	t.Parallel()
	type summary struct {
		next              string
		done, minutesLeft int
		started           bool
	}
	for progress, want := range map[string]summary{
		"":                                {"vote", 0, 15, false},
		"split:1/2":                       {"vote", 0, 15, false},
		"vote:6/10":                       {"vote", 0, 13, true},
		"vote:1/10* write:1/9":            {"crash", 1, 11, true},
		"crash:2/2*":                      {"write", 1, 9, true},
		"write:2/2*":                      {"vote", 1, 10, true},
		"vote:1/1* crash:1/1* write:1/1*": {"split", 3, 0, true},
		"vote:1/1* crash:1/1* write:1/1* split:1/1* repair:1/1* quiz:1/1*": {"", 3, 0, true},
	} {
		m := course.Model{Lessons: twoChapters}
		m.DecodeProgress(progress)
		p := m.Path()
		require.Equal(t, want, summary{p.Next.Name, p.Done, p.MinutesLeft, p.Started}, progress)
		require.Equal(t, []int{3, 15}, []int{len(p.Lessons), p.Minutes})
	}
	require.Zero(t, new(course.Model).Path())
}
