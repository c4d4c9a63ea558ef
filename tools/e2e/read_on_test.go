package e2e_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"glassraft/web"
)

// readToTheEnd scrolls past the unread words, so that the main button leads on.
func (p *page) readToTheEnd() {
	p.t.Helper()
	p.WaitUntil(p.t, "!glassraftHost.readOn()")
}

// uncover reads to the end if Read on stands in for an element.
func (p *page) uncover(selector string) {
	p.t.Helper()
	if evaluate[bool](p, "Boolean("+query(selector)+`?.matches(".unread .read-on + *"))`) {
		p.readToTheEnd()
	}
}

// readWithMainButton is JavaScript that presses the main button while it says Read on. It returns the number of presses, and the
// lines of the pane that were never wholly on screen. The lines of earlier calls count until the step changes.
const readWithMainButton = `(async () => {
	const pane = document.querySelector(".say");
	const mainButton = () => [...document.querySelectorAll(".onward button")].findLast((b) => b.checkVisibility());
	const { name, step } = glassraft.lesson();
	const seen = globalThis.seenLines ??= new Set();
	for (let Presses = 0; Presses < 10; Presses++) {
		await new Promise(requestAnimationFrame);
		await new Promise(requestAnimationFrame);
		const { top, bottom } = pane.getBoundingClientRect();
		const lines = [];
		const texts = document.createTreeWalker(pane, NodeFilter.SHOW_TEXT);
		while (texts.nextNode()) {
			const text = texts.currentNode;
			if (text.parentElement.closest(".aside, .snug .yours")) continue; // only for screen readers
			const range = new Range();
			range.selectNodeContents(text);
			for (const [i, box] of [...range.getClientRects()].entries()) {
				const line = [name, step, text.data, i].join(" | ");
				lines.push(line);
				if (box.top >= top - 2 && box.bottom <= Math.min(bottom, innerHeight) + 2) seen.add(line);
			}
		}
		if (mainButton().textContent !== "Read on") return { Presses, Unseen: lines.filter((line) => !seen.has(line)) };
		mainButton().click();
	}
	throw new Error("Read on doesn't end");
})()`

// A reader who never scrolls, and gets every question wrong, sees every line of the one-hour path on a small phone.
func TestSlowTheMainButtonShowsEveryLine(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(360, 640, chromedp.EmulateMobile, chromedp.EmulateTouch))
	presses := 0
	for _, lesson := range web.Lessons() {
		if lesson.IsShort {
			presses += p.readWithWrongAnswers(lesson)
		}
	}
	require.Positive(t, presses)
}

// readWithWrongAnswers goes through a lesson, and returns how often it has pressed Read on.
func (p *page) readWithWrongAnswers(lesson web.Lesson) (presses int) {
	p.t.Helper()
	right := rightAnswers(p.t, lesson)
	p.openLesson(lesson.Name + ".1")
	p.waitText("lesson-title", lesson.Title)
	for range 3 * lessonStepsMax {
		read := evaluate[struct {
			Presses int
			Unseen  []string
		}](p, readWithMainButton)
		require.Empty(p.t, read.Unseen)
		presses += read.Presses
		switch {
		case p.lessonEnds():
			return presses
		case !p.exists("lesson-skip"):
			p.goOn()
		case p.exists("lesson-option"):
			p.click(".options > :last-child")
		default:
			wrong := (right[p.text("lesson-question")] + 1) % p.count("lesson-choice")
			p.click(fmt.Sprintf(`[data-act="lesson-choose"][data-arg="%d"]`, wrong))
		}
	}
	require.Fail(p.t, "the lesson doesn't end", lesson.Name)
	return presses
}

func TestKeysReadOnButTheAPIMoves(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "a-write.1", 320, 320)
	require.True(t, p.visible(testID("read-on")))
	event := p.frame().Event
	p.keys(" ")
	p.WaitUntil(t, query(".say")+".scrollTop > 0")
	require.Equal(t, event, p.frame().Event)
	require.Equal(t, 1, evaluate[int](p, "glassraft.lesson().step"))

	p.openLesson("who-may-lead.1")
	require.Zero(t, evaluate[int](p, query(".say")+".scrollTop"), "another lesson starts at its top")
	require.True(t, p.visible(testID("read-on")))
	evaluate[any](p, "void glassraft.lessonNext()")
	p.waitText("lesson-step", "step 2 of")
}

func TestReadOnWaitsForWordsAndNotForFrames(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "a-write.1", 390, 844)
	const style = `document.querySelector(".say > .lesson").style`
	for _, side := range []string{"Bottom", "Top"} {
		evaluate[any](p, style+".padding"+side+` = "100vh"`)
		evaluate[any](p, query(".say")+`.dispatchEvent(new Event("scroll"))`)
		require.Equal(t, side == "Top", p.visible(testID("read-on")), side)
	}
}

func TestNoButtonTakesThePlaceOfReadOnInAQuestion(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "two-copies.2", 360, 480)
	require.True(t, p.visible(testID("read-on")))
	left := evaluate[float64](p, query(testID("read-on"))+".getBoundingClientRect().left")
	p.readToTheEnd()
	require.True(t, p.visible(testID("lesson-skip")))
	require.Less(t, evaluate[float64](p, query(testID("lesson-skip"))+".getBoundingClientRect().right"), left)
}

func TestReadOnShowsTheWholeResultOfTheQuiz(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "quiz.the-end", 1366, 768)
	require.Equal(t, 13, p.count("lesson-missed"))
	p.requireInView(query(".quiz-result button"))
	require.True(t, evaluate[bool](p, `[...document.querySelectorAll(".quiz-result, .quiz-result ul")].every((e) => e.scrollHeight <= e.clientHeight)`),
		"the result has no scroll box of its own")
	require.Empty(t, evaluate[struct{ Unseen []string }](p, readWithMainButton).Unseen)
}
