package course_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/mode/course"
	"glassraft/web"
)

const twoQuestions = "glassraft 1\nsay One.\nask Two?\n  + yes\n  - no\nask Three?\n  + yes\n  - no\nsay Four.\n"

func TestALessonIsFinishedOnceItIsReadAndAnswered(t *testing.T) {
	t.Parallel()
	m := course.Model{Lessons: []web.Lesson{{Name: "a", Text: twoQuestions, Questions: 2, IsShort: true}, {Name: "b", IsShort: true}}}
	m.RecordProgress("a", course.Progress{Step: 4, Steps: 4})
	m.RecordAnswer("a", "2", true)
	m.RecordRead("a")
	m.RecordTask("a")
	require.Equal(t, course.Totals{Read: 1, Answered: 1, Tasks: 1}, m.Totals())
	require.Equal(t, 3, m.ResumeStep("a", 4), "the question that was skipped")
	require.Equal(t, "b", m.Path().Next.Name, "the path goes on")

	before := m
	m.RecordAnswer("a", "3", false)
	require.Equal(t, 1, m.Chapters()[0].Done)
	require.Equal(t, 1, m.ResumeStep("a", 4))
	require.Equal(t, "a:4/4*", m.EncodeProgress())
	require.Equal(t, "glassraft progress 1\na:answered:2\na:answered:3\na:finished\na:read\na:right:2\na:task\na:wrong:3", m.EncodeAchievements())
	require.Zero(t, before.Chapters()[0].Done, "a rollback restores the progress")
}

func TestAStoredSkipFinishesAQuiz(t *testing.T) {
	t.Parallel()
	index, err := json.Marshal([]web.Lesson{{Name: "a", Text: twoQuestions, Questions: 2}})
	require.NoError(t, err)
	for name, row := range map[string]struct {
		stored string
		isDone bool
	}{
		"skipped":                       {"a:read a:attempt:1:3:skipped", true},
		"skipped in an earlier attempt": {"a:read a:attempt:1:3:skipped a:attempt:2", true},
		"jumped over":                   {"a:read a:attempt:1:2:right", false},
		"not read to the end":           {"a:attempt:1:3:skipped", false},
		"not a quiz":                    {"a:read", false},
	} {
		for _, order := range []string{"LPA", "PAL", "ALP"} { // of the lessons, the progress and the achievements
			var m course.Model
			for _, part := range order {
				switch part {
				case 'L':
					m.Store(course.File{Path: web.LessonsIndex, Content: index})
				case 'P':
					m.DecodeProgress("a:4/4")
				case 'A':
					m.MergeAchievements("glassraft progress 1\na:answered:2 " + row.stored)
				}
			}
			progress, _ := m.ProgressIn("a")
			require.Equal(t, row.isDone, progress.Done, "%s, %s", name, order)
		}
	}
}

func TestAchievementsMergeAndFollowANewName(t *testing.T) {
	t.Parallel()
	var m course.Model
	m.RecordSolved("elect", 7)
	m.RecordSolved("elect", 9)
	m.RecordSolved("", 1)
	m.MergeAchievements("glassraft progress 2\nchallenge.elect:solved:1")
	m.MergeAchievements("glassraft progress 1\nchallenge.elect:solved:10\nchallenge.elect:solved:x\nold:finished\nunknown")
	moves, solved := m.SolvedIn("elect")
	require.Equal(t, []any{7, true}, []any{moves, solved})
	require.Contains(t, m.EncodeAchievements(), "\nunknown")

	m.Store(course.File{Path: web.LessonsIndex, Content: []byte(`[{"name": "new", "was": "old"}]`)})
	progress, _ := m.ProgressIn("new")
	require.True(t, progress.Done)
}

func FuzzAchievements(f *testing.F) {
	f.Add("a:read\na:answered:2\nchallenge.elect:solved:5")
	f.Fuzz(func(t *testing.T, words string) {
		m := course.Model{Lessons: twoChapters, Challenges: threeChallenges}
		m.MergeAchievements("glassraft progress 1\n" + words)
		questions := 0
		for _, l := range m.Lessons {
			questions += l.Questions
		}
		require.LessOrEqual(t, m.Totals().Answered, questions)
		var again course.Model
		again.MergeAchievements(m.EncodeAchievements())
		require.Equal(t, m.EncodeAchievements(), again.EncodeAchievements())
	})
}

func TestALessonOfAnotherLengthResumesAtTheLastAnswer(t *testing.T) {
	t.Parallel()
	const question = "ask ?\n  + yes\n  - no\n"
	m := course.Model{Lessons: []web.Lesson{{Name: "a", Text: "glassraft 1\nsay 1\n" + question + question + "say 4\n"}}}
	m.RecordProgress("a", course.Progress{Step: 5, Steps: 9})
	require.Equal(t, 1, m.ResumeStep("a", 4))
	m.RecordAnswer("a", "2", true)
	require.Equal(t, 2, m.ResumeStep("a", 4))
	require.Equal(t, 5, m.ResumeStep("a", 9))
}
