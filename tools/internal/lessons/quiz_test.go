package lessons_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/mode/course"
	"glassraft/web"
)

// A lesson whose questions name lessons is scored as a quiz, so the other lessons must name none.
func TestEveryQuestionOfTheQuizNamesALessonThatExists(t *testing.T) {
	t.Parallel()
	m := course.Model{Lessons: web.Lessons()}
	require.NotZero(t, m.Lesson("quiz").Questions)
	for _, l := range m.Lessons {
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		for _, c := range file.Commands {
			switch ask, isQuestion := c.Action.(script.Ask); {
			case !isQuestion:
			case l.Name == "quiz":
				require.NotEmpty(t, m.Lesson(ask.Lesson).Name, "line %d of the quiz names the lesson %q", c.Line, ask.Lesson)
			default:
				require.Empty(t, ask.Lesson, "line %d of %s", c.Line, l.Name)
			}
		}
	}
}
