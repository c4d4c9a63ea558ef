package e2e_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/web"
)

// These tests only look at the page, because an API call would end the intro.

// crashTheLeader clicks the outline around S1 while the home page waits for that.
func (p *page) crashTheLeader() { p.clickWhile("home-crash", testID("lesson-target")+" .outline") }

// clickWhile clicks an element for as long as a button exists. The page ignores a click that comes just as a playback ends.
func (p *page) clickWhile(button, selector string) {
	p.t.Helper()
	const watchClick = `globalThis.isClickDrawn = false,
		addEventListener("click", () => requestAnimationFrame(() => setTimeout(() => { isClickDrawn = true })), { once: true })`
	for deadline := time.Now().Add(time.Minute); p.exists(button); {
		require.True(p.t, time.Now().Before(deadline), "%s does not go away", button)
		evaluate[any](p, watchClick)
		p.clickOnly(selector)
		p.WaitUntil(p.t, "isClickDrawn")
	}
}

// On their first visit, people see a write reach a majority. They crash the leader, and then find the rest of the page around the
// same run.
func TestIntroOnTheFirstVisit(t *testing.T) {
	t.Parallel()
	p := startPage(t, viewport(1280, 720), frameClock(80))
	for _, part := range []string{testID("menu.Menu"), testID("strip"), testID("play") + ".primary"} {
		require.False(t, evaluate[bool](p, query(part)+"?.checkVisibility() ?? false"), part)
	}
	for _, way := range []string{".tagline", testID("to-questions"), testID("lessons"), testID("challenges"), testID("free-play"), testID("etcd-logs")} {
		require.True(t, evaluate[bool](p, query(way)+".checkVisibility()"), way)
	}
	p.waitText("lesson-say", "Three of five servers have x = 5") // by itself
	p.WaitUntil(t, query(testID("home-crash"))+" !== null")
	p.crashTheLeader()
	p.waitText("lesson-say", "S5 wants to lead")
	p.clickWhile("home-continue", testID("home-continue"))
	p.waitText("lesson-say", "It survives.")
	require.Contains(t, p.attribute("node.1", "aria-label"), "down")
	require.Equal(t, "Learn why", evaluate[string](p, "document.activeElement.textContent"))
	require.Empty(t, evaluate[[]string](p, crampedButtons))
	p.clickOnly(testID("tour-leave"))
	for _, part := range []string{testID("menu.Menu"), testID("strip"), testID("play") + ".primary"} {
		p.WaitUntil(t, query(part)+"?.checkVisibility()")
	}
	require.Contains(t, p.attribute("node.3", "aria-label"), "leader")

	p.Reload(t)
	p.WaitReady(t)
	require.False(t, p.visible(".tagline"), "a second visit does not show the home page")
}

func TestSlowBackReturnsToTheHomePage(t *testing.T) {
	t.Parallel()
	p := startPage(t, viewport(1280, 720), reducedMotion)
	p.WaitReady(t)
	for _, way := range [][]string{{"home-crash", "home-continue", "home-learn"}, {"free-play"}} {
		for _, button := range way {
			p.WaitUntil(t, query(testID(button))+" !== null")
			p.clickOnly(testID(button))
		}
		p.WaitUntil(t, `!document.body.dataset.home`)
		evaluate[any](p, "history.back()")
		p.WaitUntil(t, query(testID("home-crash"))+" !== null")
	}
}

// The texts differ in length, and so could push the nodes around or the buttons out of sight.
func TestSlowIntroFitsIntoSmallWindows(t *testing.T) {
	t.Parallel()
	const overflows = `[document.documentElement, document.querySelector(".say")].some((e) => e.scrollHeight > e.clientHeight + 1)`
	for _, size := range [][2]int64{{360, 640}, {390, 844}, {667, 375}, {1024, 768}, {1280, 600}} {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			t.Parallel()
			p := startPage(t, viewport(size[0], size[1]), frameClock(200))
			stage := p.box(testID("stage"))
			for _, button := range []string{"home-crash", "home-continue", "tour-leave"} {
				p.WaitUntil(t, query(testID(button))+" !== null")
				require.Equal(t, stage, p.box(testID("stage")))
				require.False(t, evaluate[bool](p, overflows), button)
				p.clickWhile("home-continue", testID("home-continue"))
				p.crashTheLeader()
			}
		})
	}
}

func TestSlowIntroIsPausedAndLeft(t *testing.T) {
	t.Parallel()
	for name, by := range map[string]struct{ pause, leave func(*page) }{
		"mouse": {
			func(p *page) { p.clickOnly(testID("home-play")) },
			func(p *page) { p.clickOnly(testID("free-play")) },
		},
		"keyboard": {func(p *page) { p.keys(" ") }, func(p *page) { p.keys(kb.Escape) }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startPage(t, viewport(1280, 720), frameClock(4))
			p.waitText("home-play", "Pause")
			by.pause(p)
			p.waitText("home-play", "Play")
			const stage = `document.querySelector(".stage").outerHTML`
			still := evaluate[string](p, stage)
			p.waitForLayout()
			require.Equal(t, still, evaluate[string](p, stage))
			by.pause(p)
			p.waitText("home-play", "Pause")
			p.WaitUntil(t, stage+" !== "+quoted(t, still))
			by.leave(p)
			p.WaitUntil(t, query(testID("strip"))+"?.checkVisibility()")
			require.False(t, p.exists("home-play"))
		})
	}
}

// In free play, the header leads to the other pages.
func TestSlowHeaderLeadsOutOfFreePlay(t *testing.T) {
	t.Parallel()
	for button, leads := range map[string]string{
		"home":      query(testID("home-crash")) + " !== null",
		"lessons":   query(testID("course")) + "?.textContent.includes(" + quoted(t, web.Lessons()[0].Title) + ")",
		"etcd-logs": query(testID("dialog")) + `?.textContent.includes("etcd cluster")`,
	} {
		t.Run(button, func(t *testing.T) {
			t.Parallel()
			p := openPage(t)
			require.Len(t, p.frame().Nodes, 5)
			p.clickOnly(testID(button))
			p.WaitUntil(t, leads)
		})
	}
}

// Free play suggests what to try, and the intro can be watched again.
func TestSlowFreePlayGivesHintsAndReplaysTheIntro(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", ledCluster)
	require.Contains(t, evaluate[string](p, `document.querySelector('[data-root="context"]').innerText`), "Click a node, or draw a wall.")
	p.press("home")
	p.press("home-crash")
	p.press("home-continue")
	p.press("tour-leave")
	require.True(t, p.visible(testID("logs")))
}

func TestTheFrontPageLeadsToTheFieldForAQuestion(t *testing.T) {
	t.Parallel()
	p := startPage(t, viewport(1280, 720), frameClock(80))
	p.clickOnly(testID("to-questions"))
	p.WaitUntil(t, `document.activeElement.role === "searchbox"`)
}
