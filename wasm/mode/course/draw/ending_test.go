package draw_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/mode/lesson/player"
	"glassraft/wasm/scene"
	"glassraft/web"
)

func atEndOfPath(t *testing.T) *app.Model {
	m := pagetest.Opened(t, "glassraft 1\nadd-nodes 1 voters=(1)\n")
	m.Course.Lessons, m.Course.Challenges, m.Appearance.ReducedMotion = web.Lessons(), web.Challenges(), true
	path := m.Course.Path().Lessons
	pagetest.Act(t, m, action.OpenLesson, path[len(path)-1].Name)
	return m
}

// answer answers the question at the current step, and returns the link to it.
func answer(t *testing.T, m *app.Model, rightly bool) string {
	for !m.Lessons.IsAsking() {
		require.NoError(t, m.LessonNext())
	}
	for i, c := range m.Lessons.Player().Slide().Choices {
		if c.Right == rightly {
			pagetest.Act(t, m, action.LessonAnswer, strconv.Itoa(i))
			break
		}
	}
	return m.Lessons.Link()
}

func TestTheHourEndsWithThreeRingsAndThreeWaysOn(t *testing.T) {
	t.Parallel()
	m := atEndOfPath(t)
	title, missed := m.Lessons.Player().Title(), answer(t, m, false)
	question := m.Lessons.Player().Slide().Question
	answer(t, m, true)
	pagetest.Act(t, m, action.LessonGoTo, strconv.Itoa(m.Lessons.Player().Steps()))
	require.Contains(t, scenetest.Words(m, "lesson.learned"), "You can now "+m.Lessons.Player().Goal())
	require.NoError(t, m.Update(app.Key{Key: "PageDown"}))

	words := scenetest.Words(m, "ending.")
	for _, want := range []string{"That was Raft.", "in both", "You predicted 1 of 2 outcomes", "Play a challenge", "See the whole course"} {
		require.Contains(t, words, want)
	}
	require.Equal(t, 6, strings.Count(words, "voted for")+strings.Count(words, "stored x"), "each ring has two bands")
	require.Len(t, scenetest.TextsOf(scene.Draw(m), "recap"), 3)
	require.Equal(t, []course.Question{{Link: missed, Lesson: title, Text: question}}, m.Course.Ending().Missed)

	pagetest.Act(t, m, action.OpenLesson, missed)
	require.Equal(t, missed, answer(t, m, true))
	require.Empty(t, m.Course.Ending().Missed)
	require.Equal(t, 1, m.Course.Ending().Right, "a second attempt is no prediction")
}

func TestTheEndingNamesEveryMissedQuestion(t *testing.T) {
	t.Parallel()
	m := atEndOfPath(t)
	var questions []string
	for _, l := range m.Course.Path().Lessons[:2] {
		pagetest.Act(t, m, action.OpenLesson, l.Name)
		for range m.Course.Lesson(l.Name).Questions {
			answer(t, m, false)
			questions = append(questions, say.Shown(m.Lessons.Player().Slide().Question))
		}
	}
	require.Greater(t, len(questions), 3)
	pagetest.Act(t, m, action.ShowEnding, "")
	words := scenetest.Words(m, "ending.questions")
	for _, question := range questions {
		require.Contains(t, words, question)
	}
}

func TestTheAPIGoesPastTheEndingToTheNextLesson(t *testing.T) {
	t.Parallel()
	m := atEndOfPath(t)
	last := *m.Lessons.Player()
	pagetest.Act(t, m, action.LessonGoTo, strconv.Itoa(last.Steps()))
	require.NoError(t, m.LessonNext())
	require.Equal(t, last.NextTitle, m.Lessons.Player().Title())
}

func TestEveryLessonHasAGoalToEndWith(t *testing.T) {
	t.Parallel()
	for _, l := range web.Lessons() {
		p, err := player.New("", l.Text)
		require.NoError(t, err)
		require.NotEmpty(t, p.Goal(), l.Name)
	}
}

func TestAJumpToTheLastStepShowsNoEnding(t *testing.T) {
	t.Parallel()
	m := pagetest.StartedWith(t, "", "course")
	pagetest.Act(t, m, action.OpenLesson, "lesson.a-write.state-machine")
	require.True(t, m.Lessons.Position().Ended)
	require.NotContains(t, scenetest.Words(m, "lesson."), "You can now")
	pagetest.Act(t, m, action.LessonGoTo, "1")
	pagetest.Act(t, m, action.LessonGoTo, strconv.Itoa(m.Lessons.Player().Steps()))
	require.Contains(t, scenetest.Words(m, "lesson."), "You can now")
}
