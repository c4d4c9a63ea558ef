package e2e_test

import (
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// waitForPlace waits until the page has a title, and its heading has the focus.
func (p *page) waitForPlace(title string) {
	p.t.Helper()
	p.WaitUntil(p.t, `document.title === `+quoted(p.t, title)+` && document.activeElement.matches("h2")`)
}

func TestEachPlaceHasATitleAndBackRestoresTheList(t *testing.T) {
	t.Parallel()
	for _, width := range []int64{390, 1280} {
		p := startPage(t, reducedMotion, viewport(width, 720))
		p.press("free-play")
		p.waitForPlace("Free play · Glassraft")
		p.press("challenges")
		p.waitForPlace("Challenges · Glassraft")
		const card = "challenge.two-timer"
		p.waitText(card, "two-timer")
		evaluate[any](p, query(testID(card))+`.scrollIntoView({ block: "center" })`)
		p.waitForLayout()
		before := evaluate[string](p, "String(scrollY)")
		require.NotEqual(t, "0", before)
		p.press(card)
		p.waitForPlace("The two-timer · Glassraft")
		evaluate[any](p, "history.back()")
		p.WaitUntil(t, "scrollY === "+before+" && document.activeElement === "+query(testID(card)))
		p.press("home")
		p.waitForPlace("Glassraft")
	}
}

func TestSlowKeysWorkWhileTheHeadingWaitsForTheFocus(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "#course", reducedMotion, viewport(1280, 720))
	// The delay never ends by itself.
	evaluate[any](p, `void (window.setTimeout = ((set) => (run, ms) => ms >= 500 ? 0 : set(run, ms))(setTimeout))`)
	openFreePlay := func() {
		p.press("free-play")
		p.WaitUntil(t, `document.title === "Free play · Glassraft" && document.activeElement === document.body`)
	}
	const focused = "document.activeElement.cloneNode().outerHTML"

	openFreePlay()
	p.key("2")
	p.key("x")
	require.False(t, p.frame().Nodes[1].Up)
	p.waitForPlace("Free play · Glassraft")

	p.press("challenges")
	p.waitForPlace("Challenges · Glassraft")
	openFreePlay()
	p.keys(kb.Tab)
	got := evaluate[string](p, focused)
	evaluate[any](p, `Object.assign([...document.querySelectorAll("main h2")].find((h) => h.checkVisibility()), { tabIndex: -1 }).focus()`)
	p.keys(kb.Tab)
	require.Equal(t, evaluate[string](p, focused), got, "Tab starts from the heading")
}

func TestSlowAMiddleClickOpensALessonInANewTab(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "#course", reducedMotion, viewport(1280, 720))
	p.waitText("course-count", "All ")
	at := p.box(testID("path.a-write")).at(0.5, 0.5)
	p.mouse(input.DispatchMouseEventTypeMousePressed, at, chromedp.ButtonMiddle, chromedp.ClickCount(1))
	p.mouse(input.DispatchMouseEventTypeMouseReleased, at, chromedp.ButtonMiddle, chromedp.ClickCount(1))
	p.WaitUntil(t, `Object.values(localStorage).some((run) => run.includes("lesson.a-write"))`) // The other tab has saved it.
	require.True(t, p.exists("course"))
}

func TestASecondVisitOffersToContinue(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1280, 720))
	p.openFromPath("a-write")
	p.nextStep()
	step := p.position()
	p.reload()
	require.False(t, p.exists("banner"))
	p.Navigate(t, p.URL)
	p.WaitReady(t)
	p.waitText("banner-text", "step 2 of")
	require.True(t, p.exists("home-crash"))
	p.click(testID("banner") + " button")
	p.waitText("lesson-step", "step 2 of")
	require.Equal(t, step, p.position())
}

func TestContinueReturnsToTheQuestionAfterALookAtALaterPart(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, nil, "#lesson.quiz", reducedMotion, viewport(1280, 720))
	goToPart := func(part, step string) {
		if evaluate[string](p, query(testID("lesson-contents"))+".ariaExpanded") != "true" {
			p.press("lesson-contents")
		}
		p.click(testID("lesson-section") + ":" + part + "-of-type")
		p.waitText("lesson-step", "step "+step+" of")
	}
	p.nextStep()
	p.press("lesson-choice")
	p.waitText("lesson-step", "step 3 of")
	goToPart("last", "22")
	goToPart("first", "1")
	for range 3 {
		p.nextStep()
	}
	p.waitText("lesson-question-number", "Question 2 of")
	p.press("lessons")
	p.press("course-next")
	p.waitText("lesson-question-number", "Question 2 of")

	q := p.openSibling(reducedMotion)
	q.press("lessons")
	q.press("course-next")
	q.waitText("lesson-question-number", "Question 2 of")
}

func TestBlockedStorageWarnsOnceAndTheLogoKeepsTheRun(t *testing.T) {
	t.Parallel()
	block := func(p *page) {
		p.Preload(t, `Storage.prototype.setItem = () => { throw new DOMException("no", "SecurityError"); };`)
	}
	p := startPageAt(t, nil, "#lesson.first-election.6", reducedMotion, viewport(1280, 720), block)
	p.press("lesson-choice")
	p.waitText("warning-text", "can’t save your progress")
	p.press("warning-dismiss")
	evaluate[any](p, `location.hash = "lesson.first-election.8"`)
	p.waitText("lesson-question", "Who will win?")
	p.press("lesson-choice")
	require.False(t, p.exists("warning"))

	p.press("home")
	p.press("free-play")
	p.callText("do", "crash 2")
	p.press("home")
	p.waitText("error", "would lose it")
	require.False(t, p.frame().Nodes[1].Up)
}

func TestACachedPageDoesNotOverwriteNewerWork(t *testing.T) {
	t.Parallel()
	const hide, show = `dispatchEvent(new PageTransitionEvent("pagehide", { persisted: true }))`, `dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }))`
	p := openPage(t)
	p.callText("do", "crash 2")
	own := p.position()
	evaluate[any](p, hide)
	q := p.openSibling(reducedMotion)
	q.press("free-play")
	q.waitForRun(own, "#play")
	stored := `localStorage["glassraft.run." + sessionStorage["glassraft.tab"]]`
	q.callText("do", "crash 3")
	evaluate[any](q, hide)
	p.WaitUntil(t, stored+" === "+quoted(t, evaluate[string](q, stored)))
	evaluate[any](p, show)
	p.waitForRun(q.position(), "#play")
}

func TestAFrameDoesNotTakeTheFocus(t *testing.T) {
	t.Parallel()
	p := openWeeks(t, iframeOf("#course")+iframeOf("#given1.3.1/1/1"), "")
	p.inFrame(0, "0")
	p.inFrame(1, "0")
	require.Equal(t, "BODY", evaluate[string](p, "document.activeElement.tagName"))
}
