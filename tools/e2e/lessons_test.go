package e2e_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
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

// answer chooses an answer, and goes on past the moves or the try that follow.
func (p *page) answer(choice int) {
	p.t.Helper()
	step := p.text("lesson-step")
	p.click(fmt.Sprintf(`[data-act="lesson-choose"][data-arg="%d"]`, choice))
	for p.text("lesson-step") == step && !p.lessonEnds() {
		p.goOn()
	}
}

// goOn presses whatever leads on: Continue, a move or "Skip".
func (p *page) goOn() {
	p.t.Helper()
	p.click(`.lesson [data-act="lesson-continue"]`)
}

// nextStep goes to the next step of a lesson, past its moves.
func (p *page) nextStep() {
	p.t.Helper()
	for step := p.text("lesson-step"); p.text("lesson-step") == step && !p.lessonEnds(); {
		p.goOn()
	}
}

// lessonEnds reports whether the lesson is at its end.
func (p *page) lessonEnds() bool {
	p.t.Helper()
	return p.exists("lesson-end")
}

// A click on the page's name leads from a lesson to the home page, which offers a way back to the same step.
func TestSlowHomeLeadsBackToTheLesson(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "#lesson.first-election.3", reducedMotion)
	p.press("home")
	p.waitText("banner-text", "You were in “The first election”, step 3 of 13.")
	require.True(t, p.exists("home-crash"))
	p.press("banner-open-kept")
	p.waitText("lesson-step", "step 3 of 13")
}

// The page wraps a text with "index 2" in a span, which the style sheet must not take for the wrong answer.
func TestOnlyTheWrongAnswerIsStruckOut(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "#lesson.leader-completeness.5", reducedMotion)
	const wrong = "a new entry from S3's own term"
	p.answer(slices.Index(p.texts(testID("lesson-choice")), wrong))
	require.NotEmpty(t, p.texts(".mistake .because .unbroken"))
	require.Equal(t, []string{wrong}, evaluate[[]string](p, `[...document.querySelectorAll(".lesson *")]
		.filter((e) => getComputedStyle(e).textDecorationLine === "line-through").map((e) => e.textContent)`))
}

// A learner goes through a lesson with the keyboard, leaves it to try something else, and returns.
func TestLessonByKeyboardWithABranch(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	lesson := web.Lessons()[1] // This one soon asks a question.
	right := rightAnswers(t, lesson)
	evaluate[any](p, `location.hash = "lesson.`+lesson.Name+`"`)
	p.waitText("lesson-title", lesson.Title)
	p.waitText("lesson-step", "step 1 of ")
	for !p.exists("lesson-choice") {
		p.key("l")
	}
	question := p.text("lesson-step")
	require.False(t, p.exists("lesson-next"))
	p.key(strconv.Itoa((right[p.text("lesson-question")]+1)%p.count("lesson-choice") + 1))
	for p.exists("lesson-move") {
		p.key(" ")
	}
	p.waitText("lesson-foretold", "Not right. You chose")
	at, verdict := p.frame().Event, p.text("lesson-step")
	p.key("L")
	p.waitText("lesson-step", question)
	require.Len(t, p.texts(".answers .right"), 1)
	p.nextStep()
	p.waitText("lesson-step", verdict)
	require.Equal(t, at, p.frame().Event)

	p.press("tools")
	p.callText("do", "crash 2")
	p.press("script-return")
	require.Equal(t, at, p.frame().Event)
	foretold := 0
	for range 30 {
		if p.exists("lesson-choice") {
			require.Contains(t, right, p.text("lesson-question"))
			p.answer(right[p.text("lesson-question")])
			p.waitText("lesson-foretold", "You’re right. ")
			foretold++
			continue
		}
		if p.lessonEnds() {
			break
		}
		p.nextStep()
		require.False(t, p.exists("lesson-error"))
	}
	require.Positive(t, foretold)
	require.True(t, p.exists("lesson-end"))
	p.press("lesson-onward")
	p.waitText("lesson-step", "step 1 of ")
}

// lessonAt opens a step of a lesson in a window of the given size.
func lessonAt(t *testing.T, link string, width, height int64, options ...chromedp.EmulateViewportOption) *page {
	t.Helper()
	p := openPage(t, viewport(width, height, options...))
	p.openLesson(link)
	return p
}

// openLesson opens a step of a lesson, such as "figure-7.5", and waits until the layout has settled.
func (p *page) openLesson(link string) {
	p.t.Helper()
	evaluate[any](p, fmt.Sprintf(`new Promise((handled) => {
		addEventListener("hashchange", () => handled(), { once: true });
		history.replaceState(null, "", "#"); // The address may be that link already.
		location.hash = %q;
	})`, "lesson."+link))
	p.waitText("lesson-step", "step ")
	p.waitForLayout()
}

// linkedPage opens the link to a step of a lesson in a fresh page.
func linkedPage(t *testing.T, lesson web.Lesson, step int) *page {
	t.Helper()
	return startPageAt(t, nil, fmt.Sprintf("#lesson.%s.%d", lesson.Name, step), reducedMotion)
}

// Continue plays the events of a step. The old text stays until the playback ends, and a second press ends it at once.
func TestSlowContinuePlaysTheStep(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t, viewport(1280, 720), frameClock(20))
	evaluate[any](p, `location.hash = "lesson.first-election.2"`)
	p.waitText("lesson-step", "step 2 of")
	p.clickOnly(`.lesson [data-act="lesson-continue"]`)
	p.WaitUntil(t, "glassraft.frame().playing && "+query(testID("lesson-step"))+`.textContent.includes("step 2 of")`)
	p.waitText("lesson-step", "step 3 of") // by itself
	p.WaitUntil(t, "!glassraft.frame().playing")
	end := p.frame().Event

	p.press("lesson-back")
	p.waitText("lesson-step", "step 2 of")
	p.clickOnly(`.lesson [data-act="lesson-continue"]`)
	p.WaitUntil(t, "glassraft.frame().playing")
	p.key(" ")
	require.Contains(t, p.text("lesson-step"), "step 3 of")
	require.Equal(t, end, p.frame().Event)
}

// The answer to a question appears nowhere before it has happened, neither in Why nor in the diagram.
func TestSlowTheAnswerIsHiddenUntilItHappens(t *testing.T) {
	t.Parallel()
	for look, told := range map[string]string{
		"look.messages": "/leader/.test(" + query(testID("diagram")) + ".textContent)",
		"look.why":      "/is the leader for term|S1 won term/.test(" + query(`[data-root="why"]`) + ".textContent)",
	} {
		t.Run(look, func(t *testing.T) { requireHiddenAnswer(t, look, told) })
	}
}

// requireHiddenAnswer plays an election with a panel open. told is JavaScript that says whether the panel names the winner.
func requireHiddenAnswer(t *testing.T, look, told string) {
	p := startPageAt(t, nil, "#lesson.first-election.8", viewport(1440, 900), frameClock(40))
	p.waitText("lesson-question", "Who will win?")
	p.press("lesson-skip")
	p.waitText("lesson-try", "Which request reaches S4 first?")
	p.press("tools")
	p.press(look)
	require.False(t, evaluate[bool](p, told))
	evaluate[any](p, `void (globalThis.pictures = [], (() => {
		const look = () => {
			const { playing, nodes } = glassraft.frame();
			if (playing) pictures.push([nodes[0].role === "leader", `+told+`].join());
			requestAnimationFrame(look);
		};
		look();
	})())`)
	// Continue closes the panel, so open it again before the first frame.
	clicks := query(`.lesson [data-act="lesson-continue"]`) + ".click()"
	if look == "look.why" {
		clicks += ", " + query(testID(look)) + ".click()"
	}
	evaluate[any](p, clicks)
	p.waitText("lesson-step", "step 9 of")
	p.WaitUntil(t, "!glassraft.frame().playing")
	require.True(t, evaluate[bool](p, told))
	pictures := evaluate[[]string](p, "pictures")
	require.Contains(t, pictures, "false,false", "the playback takes a while")
	require.NotContains(t, pictures, "false,true")
}

// A link opens a step of a lesson in a fresh page, and Share creates such a link. After a reload, the list of lessons
// still shows how far the learner got.
func TestSlowLessonProgressIsSavedAndLinked(t *testing.T) {
	t.Parallel()
	lesson := web.Lessons()[1]
	p := linkedPage(t, lesson, 4)
	p.waitText("lesson-title", lesson.Title)
	p.waitText("lesson-step", "step 4 of ")
	p.nextStep()
	p.waitText("lesson-step", "step 5 of ")
	p.openShare()
	p.WaitUntil(t, query(testID("share-lesson"))+`?.value.endsWith("#lesson.`+lesson.Name+`.5")`)
	p.press("dialog-close")

	p.Navigate(t, "about:blank")
	p.Navigate(t, p.URL)
	p.WaitReady(t)
	p.callText("load", threeNodes) // The reload has reopened the lesson, but this is about the way back from the list.
	require.False(t, p.exists("lesson"))
	p.blur()
	p.key("g")
	p.waitText("reached."+lesson.Name, "step 5 of ")
	p.press("lesson." + lesson.Name)
	p.waitText("lesson-step", "step 5 of ")
}

// After a reload in the middle of a lesson, the lesson continues at the same step, although the address does not name
// it.
func TestSlowReloadInTheMiddleOfALesson(t *testing.T) {
	t.Parallel()
	lesson := web.Lessons()[1]
	p := linkedPage(t, lesson, 3)
	p.waitText("lesson-step", "step 3 of ")
	for range 3 {
		p.nextStep()
	}
	p.press("lesson-back")
	p.waitText("lesson-step", "step 5 of ")
	was, said := p.traceHash(), p.text("lesson")
	p.reload()
	require.Equal(t, p.URL+"#lesson."+lesson.Name+".5", evaluate[string](p, "location.href"))
	require.False(t, p.exists("banner"))
	require.Equal(t, was, p.traceHash())
	require.Equal(t, said, p.text("lesson"))
	require.True(t, p.visible(testID("lesson")))

	// A learner who has left the lesson for a branch can return to it.
	p.callText("do", "crash 3")
	was = p.traceHash()
	p.reload()
	require.Equal(t, was, p.traceHash())
	p.waitText("lesson", "You left the lesson")
	p.press("script-return")
	p.waitText("lesson-step", "step 5 of ")
	require.Equal(t, said, p.text("lesson"))
}

func TestSlowALessonWithoutANextOneEndsWithStartOver(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.menu("lesson-new")
	p.openShare()
	require.True(t, p.exists("share-lesson"))
	p.press("dialog-close")
	for !p.lessonEnds() {
		p.nextStep()
	}
	p.press("lesson-restart")
	p.waitText("lesson-step", "step 1 of")
}

func TestAStepShowsItsMillisecondsOnceAtEveryWidth(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int64{{390, 664}, {750, 340}, {932, 430}, {1366, 664}} {
		p := lessonAt(t, "random-timeouts.3", size[0], size[1])
		require.Equal(t, 1, evaluate[int](p, `document.querySelector("main").innerText.split("Their timeouts were").length - 1`), size)
	}
}
