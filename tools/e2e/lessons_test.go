package e2e_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/web"
)

// rightAnswers returns the index of the right answer to each question of a lesson.
func rightAnswers(t testing.TB, lesson web.Lesson) map[string]int {
	t.Helper()
	file, err := script.Parse(lesson.Text)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	right := map[string]int{}
	for o, more := runner.Step(); more; o, more = runner.Step() {
		if ask, is := o.Command.Action.(script.Ask); is {
			right[o.Said] = slices.IndexFunc(ask.Choices, func(c script.Choice) bool { return c.Right })
		}
	}
	return right
}

// answer chooses an answer. The page must not reveal yet whether it is right.
func (p *page) answer(choice int) {
	p.t.Helper()
	p.click(fmt.Sprintf(`[data-act="lesson-answer"][data-arg="%d"]`, choice))
	p.waitText("lesson-verdict", "Continue to find out.")
}

// lessonEnds reports whether the lesson is at its end.
func (p *page) lessonEnds() bool {
	p.t.Helper()
	return !p.exists("lesson-next")
}

// A click on the page's name leads from a lesson to the start page, which offers a way back to the same step.
func TestHomeLeadsBackToTheLesson(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "#lesson.first-election.3", calm)
	p.press("home")
	p.waitText("banner-text", "You were in “The first election”, step 3 of 14.")
	require.False(t, p.exists("lesson"))
	p.press("banner-open-kept")
	p.waitText("lesson-step", "step 3 of 14")
}

// A learner goes through a lesson with the keyboard, leaves it to try something else, and returns.
func TestTheTour(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900), calm)
	lesson := web.Lessons()[1] // This one soon asks a question.
	right := rightAnswers(t, lesson)
	evaluate[any](p, `location.hash = "lesson.`+lesson.Name+`"`)
	p.waitText("lesson-title", lesson.Title)
	p.waitText("lesson-step", "step 1 of ")
	p.key("l")
	p.waitText("lesson-step", "step 2 of ")
	p.answer((right[p.text("lesson-question")] + 1) % 3)
	p.key("l")
	p.waitText("lesson-step", "step 3 of ")
	p.waitText("lesson-foretold", "You said: ")
	at := p.frame().Event
	p.key("L")
	p.waitText("lesson-step", "step 2 of ")
	p.waitText("lesson-verdict", "Not quite. The correct answer is marked ✓.")
	p.key("l")
	require.Equal(t, at, p.frame().Event)

	p.press("lesson-explore")
	p.callText("do", "crash 2")
	p.press("script-return")
	require.Equal(t, at, p.frame().Event)
	foretold := 0
	for range 30 {
		if p.exists("lesson-choice") && !p.exists("lesson-verdict") {
			require.Contains(t, right, p.text("lesson-question"))
			p.answer(right[p.text("lesson-question")])
			p.press("lesson-next")
			p.waitText("lesson-foretold", "You were right: ")
			foretold++
		}
		if p.lessonEnds() {
			break
		}
		p.press("lesson-next")
		require.False(t, p.exists("lesson-error"))
	}
	require.Positive(t, foretold)
	require.True(t, p.exists("lesson-end"))
	p.press("lesson-onward")
	p.waitText("lesson-step", "step 1 of ")
}
