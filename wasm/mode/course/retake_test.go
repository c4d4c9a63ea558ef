package course_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/mode/course"
	"glassraft/web"
)

func TestAQuizThatIsBeingRetakenIsNotFinished(t *testing.T) {
	t.Parallel()
	const quiz = "glassraft 1\nask One?\n  + yes\n  - no\nask Two?\n  + yes\n  - no\nsay Done.\n"
	m := course.Model{Lessons: []web.Lesson{{Name: "first", IsShort: true}, {Name: "quiz", Text: quiz}}}
	answer := func(step string, next int) {
		m.RecordVisit("quiz")
		m.RecordAnswer("quiz", step, true)
		m.RecordVerdict("quiz", step, course.Right)
		m.RecordProgress("quiz", course.Progress{Step: next, Steps: 3})
	}
	item := func() course.Item { return m.Chapters()[0].Lessons[1] }
	answer("1", 2)
	answer("2", 3)
	m.RecordRead("quiz")
	require.True(t, item().Done)

	m.StartAttempt("quiz")
	answer("1", 2)
	require.False(t, item().Done)
	require.Equal(t, 1, item().Open)
	require.Equal(t, "quiz", m.Path().Next.Name)
	require.Equal(t, 2, m.ResumeStep("quiz", 3))

	answer("2", 3)
	require.True(t, item().Done)
	require.Equal(t, "first", m.Path().Next.Name)
}

func TestARenamedLessonKeepsItsBookmark(t *testing.T) {
	t.Parallel()
	m := course.Model{Lessons: []web.Lesson{{Name: "new", Was: "old"}}}
	m.DecodeBookmarks("old:2/5/9")
	m.DecodeProgress("old:5/9")
	require.Equal(t, 2, m.ResumeStep("new", 9))
}

func FuzzBookmarks(f *testing.F) {
	for _, text := range []string{"a:2/5/9 b:1/1/2", "a", "a:", "a:0/5/9", "a:-1/5/9", "a:99/5/9", "a:x/5/9", "a:2/5/9 a:3"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var m, other course.Model
		m.DecodeProgress("a:5/9")
		m.DecodeBookmarks(text)
		require.InDelta(t, 5, m.ResumeStep("a", 9), 4, "a step from 1 to 9")
		other.DecodeBookmarks(m.EncodeBookmarks())
		require.Equal(t, m.EncodeBookmarks(), other.EncodeBookmarks(), "otherwise two tabs would rewrite them forever")
	})
}
