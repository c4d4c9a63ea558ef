package draw_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/settings"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/mode/lesson/player"
	"glassraft/wasm/scene"
)

// student takes the final quiz in one tab. progress is the browser's stored progress, which its tabs share.
type student struct {
	*pagetest.Tab
	t        *testing.T
	progress *string
}

func newStudent(t *testing.T, progress, link string) student {
	return student{&pagetest.Tab{Browser: pagetest.NewBrowser()}, t, &progress}.inNewTab(link)
}

func (s student) inNewTab(link string) student {
	s.Tab = s.Browser.Open(s.t, "", link, pagetest.WithoutMotion, func(start *app.Start) {
		readOther := start.Window.Stored
		start.Window.Stored = func(key string) string {
			if key == settings.ProgressKey {
				return *s.progress
			}
			return readOther(key)
		}
	})
	return s
}

func (s student) act(id action.ID, arg ...string) {
	s.Act(id, arg...)
	*s.progress = s.Course.EncodeAchievements()
}

// goToQuestion goes to a question, from 1. Each question follows a text.
func (s student) goToQuestion(number int) { s.act(action.LessonGoTo, strconv.Itoa(2*number)) }

func (s student) answer(number int, rightly bool) {
	s.goToQuestion(number)
	choice := slices.IndexFunc(s.Lessons.Player().Slide().Choices, func(c player.Choice) bool { return c.Right == rightly })
	s.act(action.LessonChoose, strconv.Itoa(choice))
}

func (s student) texts(id string) []string { return scenetest.TextsOf(scene.Draw(s.Model), id) }

func (s student) requireScore(right int) {
	s.t.Helper()
	require.Equal(s.t, []string{fmt.Sprintf("This attempt: %d of 13 right", right)}, s.texts("lesson-score"))
}

func (s student) finishWith(right int) {
	s.t.Helper()
	s.act(action.LessonGoTo, strconv.Itoa(s.Lessons.Player().Steps()))
	s.requireScore(right)
}

func (s student) followFirstLink() {
	link := scenetest.WithAttr(scene.Draw(s.Model), "data-testid", "lesson-taught")[0]
	s.act(action.ID(scenetest.Attr(link, "data-act")), scenetest.Attr(link, "data-arg"))
}

func TestTheQuizEndsWithItsScoreAndTheMissedQuestions(t *testing.T) {
	t.Parallel()
	s := newStudent(t, "", "lesson.quiz")
	for number := 1; number <= 13; number++ {
		if number == 6 {
			s.goToQuestion(number)
			s.act(action.LessonContinue)
		} else {
			s.answer(number, number != 2)
		}
	}
	s.finishWith(11)
	require.Equal(t, []string{"Question 2: wrong", "Question 6: skipped"}, s.texts("lesson-missed"))
	require.Equal(t, []string{"Lesson: “Figure 8: overwritten”", "Lesson: “A log is repaired”"}, s.texts("lesson-taught"))
	require.Contains(t, scenetest.Words(s.Model, "lesson.result"), "Its log ends at index 10, S4's at 9.")

	s.inNewTab(s.Lessons.Link()).requireScore(11)

	s.goToQuestion(2)
	s.act(action.LessonContinue)
	s.followFirstLink()
	require.Equal(t, "figure-8-overwritten", s.Lessons.Player().Lesson)
	s.act(action.ListLessons)
	s.act(action.ToggleChapter, "Final quiz")
	require.Equal(t, []string{"your result: 11 of 13 right"}, s.texts("reached.quiz"))
	require.Equal(t, "lesson.quiz.the-end", s.Course.ResumeLink("quiz"))
	s.act(action.OpenLesson, "quiz")
	s.requireScore(11)
}

func TestAnAnswerThatWasSeenEarnsNoPoint(t *testing.T) {
	t.Parallel()
	for name, see := range map[string]func(student){
		"after a wrong answer": func(s student) { s.answer(1, false) },
		"after Skip":           func(s student) { s.goToQuestion(1); s.act(action.LessonContinue) },
		"in the next step":     func(s student) { s.act(action.LessonGoTo, "3") },
		"in the playback": func(s student) {
			s.goToQuestion(1)
			s.Appearance.ReducedMotion = false
			s.act(action.LessonContinue)
			require.Equal(s.t, 2, s.Lessons.Player().Step())
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			first := newStudent(t, "", "lesson.quiz")
			see(first)
			s := first.inNewTab("lesson.quiz")
			s.goToQuestion(1)
			require.Len(t, s.texts("lesson-practice"), 1)
			s.answer(1, true)
			s.finishWith(0)
		})
	}
}

func TestARetakeIsScoredAfresh(t *testing.T) {
	t.Parallel()
	s := newStudent(t, "", "lesson.quiz")
	for number := 1; number <= 13; number++ {
		s.answer(number, number != 1)
	}
	s.finishWith(12)
	s.act(action.RetakeQuiz)
	require.Equal(t, 1, s.Lessons.Player().Step())
	s.goToQuestion(1)
	require.True(t, s.Lessons.IsAsking())
	require.Empty(t, s.texts("lesson-practice"))
	s.answer(1, true)

	s.followFirstLink()
	s.act(action.OpenLesson, "quiz")
	require.Equal(t, 3, s.Lessons.Player().Step(), "the retake goes on where the student left it")
	s.finishWith(1)
	require.Equal(t, "Question 2: not answered yet", s.texts("lesson-missed")[0])
}

func TestAnExplanationFromTheLastAttemptCostsNoPoint(t *testing.T) {
	t.Parallel()
	old := newStudent(t, "", "lesson.quiz")
	old.answer(1, true)
	explanation := old.Lessons.Link()
	s := old.inNewTab("lesson.quiz.the-end")
	s.act(action.RetakeQuiz)

	old.act(action.ListLessons) // This tells the old tab of the new attempt.
	old.act(action.CloseCourse)
	s.act(action.OpenLesson, explanation) // The browser's Back does the same.
	require.NotContains(t, *s.progress, ":skipped")
	s.answer(1, true)
	s.finishWith(1)
}

func TestQuestionsThatWereJumpedOverAreListedUntilTheyAreAnswered(t *testing.T) {
	t.Parallel()
	s := newStudent(t, "", "lesson.quiz.both-lists")
	s.answer(13, true)
	s.act(action.ScriptRunToEnd)
	s.requireScore(1)
	require.Len(t, s.texts("lesson-missed"), 12)
	require.Equal(t, "Question 1: not answered yet", s.texts("lesson-missed")[0])
	s.answer(1, true)
	s.finishWith(2)
}

func TestTwoTabsShareOneAttempt(t *testing.T) {
	t.Parallel()
	s := newStudent(t, "", "lesson.quiz")
	other := s.inNewTab("lesson.quiz")
	s.answer(1, true)
	other.act(action.LessonGoTo, "3")
	other.finishWith(1)
}

func TestAnswersFromAnEarlierReleaseAreNeitherScoredNorCalledSkipped(t *testing.T) {
	t.Parallel()
	const stored = "glassraft progress 1\nquiz:answered:the-same-vote-twice\nquiz:right:the-same-vote-twice"
	s := newStudent(t, stored, "lesson.quiz.nodes-not-messages") // the explanation of that answer
	s.finishWith(0)
	require.Equal(t, "Question 1: answered before the quiz kept a score", s.texts("lesson-missed")[0])
	s.answer(1, true)
	s.finishWith(1)
}

func TestOtherLessonsAreNotScored(t *testing.T) {
	t.Parallel()
	s := newStudent(t, "", "lesson.leader-crash")
	s.answer(1, true)
	s.act(action.ScriptRunToEnd)
	require.Empty(t, s.texts("lesson-score"))
	require.NotContains(t, *s.progress, ":attempt:")
}

func TestTheResultBeginsWithTheScoreAndTheRetake(t *testing.T) {
	t.Parallel()
	s := newStudent(t, "", "lesson.quiz")
	s.finishWith(0)
	require.Regexp(t, `^This attempt: 0 of 13 right \| Take the quiz again \| Question 1: not answered yet`, scenetest.Words(s.Model, "lesson.result"))
}

func TestAHintLeavesTheResultInPlace(t *testing.T) {
	t.Parallel()
	s := newStudent(t, "", "lesson.quiz")
	s.finishWith(0)
	s.act(action.LessonHint)
	require.Len(t, s.texts("lesson-task-note"), 1)
	s.requireScore(0)
}

func TestAQuestionShowsTheNumberThatTheResultUses(t *testing.T) {
	t.Parallel()
	s := newStudent(t, "", "lesson.quiz")
	for number := 1; number <= 13; number++ {
		s.goToQuestion(number)
		require.Equal(t, []string{fmt.Sprintf("Question %d of 13", number)}, s.texts("lesson-question-number"))
		s.answer(number, number != 7)
	}
	s.finishWith(12)
	require.Equal(t, []string{"Question 7: wrong"}, s.texts("lesson-missed"))

	s.act(action.OpenLesson, "leader-crash")
	s.goToQuestion(1)
	require.True(t, s.Lessons.IsAsking())
	require.Empty(t, s.texts("lesson-question-number"), "other lessons have no result")
}

func TestASkippedQuestionOfTheQuizIsNotLeftToDo(t *testing.T) {
	t.Parallel()
	s := newStudent(t, "", "lesson.quiz")
	s.goToQuestion(1)
	s.act(action.LessonContinue)
	require.Contains(t, scenetest.Words(s.Model, "lesson.foretold"), "Skipped. The answer:")
	for number := 3; number <= 13; number++ {
		s.answer(number, true)
	}
	s.finishWith(11)
	require.Equal(t, []string{"1 question to go"}, s.texts("lesson-unanswered"), "question 2 can still earn a point")

	s.goToQuestion(2)
	s.act(action.ListLessons)
	require.Equal(t, []string{"1 question left"}, s.texts("reached.quiz"))
	s.act(action.CloseCourse)

	s.act(action.LessonContinue)
	s.finishWith(11)
	require.Empty(t, s.texts("lesson-unanswered"))
	progress, _ := s.Course.ProgressIn("quiz")
	require.True(t, progress.Done)
}

func TestTheResultLeadsBackToAnOpenQuestion(t *testing.T) {
	t.Parallel()
	s := newStudent(t, "", "lesson.quiz")
	s.answer(1, false)
	s.finishWith(0)
	buttons := scenetest.WithAttr(scene.Draw(s.Model), "data-testid", "lesson-answer-missed")
	require.Len(t, buttons, 12, "the wrong answer is final")
	s.act(action.ID(scenetest.Attr(buttons[3], "data-act")), scenetest.Attr(buttons[3], "data-arg"))
	require.Equal(t, []string{"Question 5 of 13"}, s.texts("lesson-question-number"))
	s.answer(5, true)
	s.finishWith(1)
}

func TestGoingBackSkipsNoQuestion(t *testing.T) {
	t.Parallel()
	s := newStudent(t, "", "lesson.quiz")
	s.finishWith(0)
	s.act(action.LessonGoTo, "25")
	for s.Lessons.Player().Step() > 1 {
		require.True(t, s.Lessons.IsAsking() || s.Lessons.Player().Slide().Prediction == nil, "no answer is given away")
		s.act(action.LessonBack)
	}
	require.NotContains(t, *s.progress, ":skipped")
}
