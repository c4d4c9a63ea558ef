package e2e_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
	"glassraft/web"
)

// lessonStepsMax caps the loops that go through a lesson.
const lessonStepsMax = 60

// Every lesson of the course plays from its first step to its last and back. The full suite plays only the one-hour path.
func TestSlowEveryLesson(t *testing.T) {
	t.Parallel()
	const lessonsPerPage = 12 // Several pages share the work.
	lessons := slices.Clone(web.Lessons())
	if !suite.IsLong() {
		lessons = slices.DeleteFunc(lessons, func(l web.Lesson) bool { return !l.IsShort })
	}
	require.NotEmpty(t, lessons)
	for group := range slices.Chunk(lessons, lessonsPerPage) {
		t.Run("from "+group[0].Name, func(t *testing.T) {
			t.Parallel()
			p := openPage(t)
			for _, lesson := range group {
				if !p.run(lesson.Name, func(_ *testing.T, p *page) { p.walkLesson(lesson) }) {
					return // The page may still be presenting.
				}
			}
		})
	}
}

// clipped is JavaScript for the parts of a lesson that are cut off. The previous text may scroll away. Up to 2 pixels are white space.
// The quiz's result is exempt from the rule that a step fits its column. It lists up to 13 questions, so it scrolls with the
// column, and the rest of its step must fit.
const clipped = `(() => {
	const find = (selector) => document.querySelector(selector);
	const overflows = (e) => e.scrollHeight - e.clientHeight > 2 || e.scrollWidth - e.clientWidth > 2;
	return [
		find(".said").offsetHeight - (find(".quiz-result")?.offsetHeight ?? 0) > find(".say").clientHeight && "the text",
		find(".decision") !== null && overflows(find(".say")) && "the card",
		...[...document.querySelectorAll(".decision .test")].filter(overflows).map((e) => e.textContent),
		...` + visibleCells + `.Cut,
	].filter(Boolean);
})()`

// controlsOutsideThePicture is JavaScript for the visible controls that are not on the stage or in the logs. The stops count as one,
// and so do the links of the questions that the reader has missed in the quiz.
const controlsOutsideThePicture = `[...document.querySelectorAll("button, input, select, a[href]")]
	.filter((e) => e.checkVisibility({ visibilityProperty: true }) && !e.closest(".stage, .log, .stops li + li, .quiz-result li + li"))
	.map((e) => e.dataset.testid)`

// checkStep checks what must hold in every step of every lesson.
func (p *page) checkStep(where string) {
	p.t.Helper()
	p.waitUntilStill()
	where += ", " + p.text("lesson-step")
	assert.False(p.t, p.exists("lesson-error"), where)
	assert.Empty(p.t, evaluate[[]string](p, clipped), where)
	controls := evaluate[[]string](p, controlsOutsideThePicture)
	assert.LessOrEqual(p.t, len(controls), 14, "%s: %v", where, controls)
}

// walkLesson presents a lesson on a small projector, which enlarges the text, goes to its end and answers every question.
// Then it goes back to the start on a desktop.
func (p *page) walkLesson(lesson web.Lesson) {
	p.t.Helper()
	p.Resize(p.t, 1280, 720, false)
	p.blur()
	p.key("P")
	evaluate[any](p, fmt.Sprintf("location.hash = %q", "lesson."+lesson.Name))
	p.waitText("lesson-heading", lesson.Title)
	p.waitText("lesson-step", "step 1 of ")
	first := p.frame().Event
	right := rightAnswers(p.t, lesson)
	steps := 0
	for ; steps < lessonStepsMax; steps++ {
		p.checkStep("presented")
		if p.lessonEnds() {
			break
		}
		if !p.exists("lesson-choice") {
			require.NotEmpty(p.t, p.text("lesson-say"))
			p.nextStep()
			continue
		}
		chosen, foretold := steps%p.count("lesson-choice"), "Not right. You chose"
		if right[p.text("lesson-question")] == chosen {
			foretold = "You’re right. "
		}
		p.answer(chosen)
		require.Contains(p.t, p.text("lesson-foretold"), foretold)
	}
	require.True(p.t, p.lessonEnds())
	require.GreaterOrEqual(p.t, steps, 5)
	if !p.exists("figure") && evaluate[bool](p, query(".log .heads")+" !== null") { // The logs, if the lesson shows them, are longest at the end.
		require.Equal(p.t, len(p.frame().Nodes), evaluate[cells](p, visibleCells).Rows, "every log is visible")
		require.LessOrEqual(p.t, p.box(".log").at(0, 1).Y, 720.0)
	}

	p.blur()
	p.key("P")
	p.Resize(p.t, 1440, 900, false)
	if p.exists("banner") { // It offers the run that the lesson has replaced.
		p.press("banner-dismiss")
	}
	for ; steps > 0; steps-- {
		p.checkStep("on a desktop")
		p.press("lesson-back")
	}
	require.Contains(p.t, p.text("lesson-step"), "step 1 of ")
	require.Equal(p.t, "true", p.attribute("lesson-back", "aria-disabled"))
	require.Equal(p.t, first, p.frame().Event)
}

func TestSlowFirstChaptersByKeyboardOnAPhone(t *testing.T) {
	t.Parallel()
	end := slices.IndexFunc(web.Lessons(), func(l web.Lesson) bool { return l.Chapter == "Safety" })
	require.Equal(t, 16, end)
	require.Greater(t, learnByKeyboardOnAPhone(t, web.Lessons()[:end]), 20)
}

// learnByKeyboardOnAPhone goes through consecutive lessons with nothing but a keyboard, and returns the number of questions.
// The text and the focused element must always be in view.
func learnByKeyboardOnAPhone(t *testing.T, lessons []web.Lesson) (questions int) {
	p := openPage(t, viewport(390, 844))
	evaluate[any](p, `location.hash = "lesson.`+lessons[0].Name+`.1"`)
	p.waitText("lesson-step", "step 1 of ")
	for _, lesson := range lessons {
		p.waitText("lesson-title", lesson.Title)
		for range lessonStepsMax {
			require.False(t, p.exists("lesson-error"), lesson.Name)
			require.Empty(t, evaluate[cells](p, visibleCells).Cut, lesson.Name)
			switch {
			case p.lessonEnds():
				p.requireInView(query(".said"))
			case p.exists("lesson-option"):
				p.key("1")
				p.readToTheEnd()
				p.requireInView(query(testID("lesson-why")))
				p.key("l")
			case p.exists("lesson-skip"):
				questions++
				p.answerByKeyboard(questions)
			default:
				p.requireInView(query(".said"))
				p.key("l")
			}
			if p.lessonEnds() {
				break
			}
		}
		require.True(t, p.exists("lesson-end"), lesson.Name)
		p.focus(testID("lessons"))      // From the end of the page, Tab would leave it in Firefox.
		if p.exists("lesson-skipped") { // The big button follows the one-hour path.
			p.tabTo("lesson-skipped")
		} else {
			p.tabTo("lesson-onward")
		}
		p.keys(kb.Enter)
		p.waitText("lesson-step", "step 1 of ")
	}
	return questions
}

// answerByKeyboard picks one of the answers to the current question with Tab and Enter.
func (p *page) answerByKeyboard(answer int) {
	p.t.Helper()
	require.Equal(p.t, "lesson-question", evaluate[string](p, "document.activeElement.id"), "the question has the focus")
	for range answer%p.count("lesson-choice") + 1 {
		p.keys(kb.Tab)
		p.requireInView("document.activeElement")
	}
	require.Equal(p.t, p.text("lesson-question"), evaluate[string](p, "document.getElementById(document.activeElement.parentElement.getAttribute('aria-labelledby')).textContent"))
	p.key(kb.Enter)
}

// requireInView checks that an element ends up in the part of a phone's window that is left for a lesson's text.
// If the element is taller than that, its beginning must be there. This
// may take a few frames, because the new size of one part changes the size of the next.
func (p *page) requireInView(element string) {
	p.t.Helper()
	problem := evaluate[string](p, `(async () => {
		const look = () => {
			const element = `+element+`;
			const box = element.getBoundingClientRect();
			const { top, bottom } = document.querySelector(".say").getBoundingClientRect();
			if (bottom - top < 180 || bottom > innerHeight) return "only " + top + " to " + bottom + " is free";
			if (box.top < top - 1 || (box.bottom > bottom + 1 && box.height < bottom - top - 20) || box.top > bottom + 1 - Math.min(60, box.height)) {
				return element.textContent + ": " + box.top + " to " + box.bottom + " of " + top + " to " + bottom;
			}
			const hit = document.elementFromPoint(box.left + box.width / 2, Math.min((box.top + box.bottom) / 2, bottom - 4));
			return element.contains(hit) ? "" : element.textContent + " is covered by " + hit?.outerHTML;
		};
		for (let left = 20; look() !== "" && left > 0; left--) await new Promise(requestAnimationFrame);
		return look();
	})()`)
	require.Empty(p.t, problem)
}

func TestSlowBackLeadsFromAChallengeToItsList(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.press("challenges")
	entries := evaluate[int](p, "history.length")
	for _, c := range web.Challenges()[:2] {
		p.WaitUntil(t, `location.hash === "#challenges" && !!document.querySelector('[data-testid="challenges-next"]')`)
		p.press("challenge." + c.Name)
		p.WaitUntil(t, fmt.Sprintf(`glassraft.challenge()?.name === %q && location.hash === "#challenge.%[1]s"`, c.Name))
		evaluate[any](p, "history.back()")
	}
	p.waitText("course-close", "Back to the challenge")
	evaluate[any](p, "history.forward()")
	p.WaitUntil(t, `glassraft.challenge() !== null`)
	require.Equal(t, entries+1, evaluate[int](p, "history.length"))
}

// askAndReturn types a question on the course page, opens the closest one with Enter, and goes back to the results.
func (p *page) askAndReturn() {
	p.t.Helper()
	p.waitText("course-count", "All ")
	p.focus(testID("lesson-query"))
	p.keys("split brain?")
	p.waitForFrames(2) // The results must be those of the last letter.
	p.waitText("result.two-leaders", "Two leaders")
	step := p.texts(".ask-place > :last-child")[0]
	p.key(kb.Enter)
	p.waitText("lesson-step", step)
	p.requireInView(query(testID("lesson-asked")))
	evaluate[any](p, "history.back()")
	p.waitText("result.two-leaders", "Two leaders")
	p.WaitUntil(p.t, `document.activeElement.dataset.testid === "lesson-query"`)
}

func TestPlayLeavesALessonForTheUsersOwnRun(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	openLesson := func() {
		p.press("lessons")
		p.waitText("course-count", "All ")
		p.press("path.a-write")
		p.waitText("lesson-title", "write")
		p.press("lessons")
		p.press("free-play")
	}
	p.call("do('crash 2')")
	openLesson()
	p.waitText("banner", "Your run is back")
	require.False(t, p.frame().Nodes[1].Up)
	p.press("banner-start-anew")
	require.True(t, p.frame().Nodes[1].Up)
}

func TestTheCoursePageHasTheMenuForTeachers(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.press("lessons")
	p.press("menu.Menu")
	p.press("menu.Menu.palette.For teachers")
	p.waitText("palette", "Grade results")
	p.click(`[data-match="challenge-new"]`)
	require.True(t, p.exists("script-input"))
}
