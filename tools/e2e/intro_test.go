package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/web"
)

// These tests only look at the page, because an API call would end the intro.

// stepIntroUntil steps through the intro with a key until a button appears.
func (p *page) stepIntroUntil(button string) {
	p.t.Helper()
	for range 30 {
		if p.exists(button) {
			return
		}
		p.key(kb.ArrowRight)
	}
	require.Fail(p.t, "the intro does not get to "+button)
}

// On their first visit, people see one sentence and five nodes. They crash the leader, bet on the next one, and then
// find the rest of the page around the same run.
func TestIntroOnTheFirstVisit(t *testing.T) {
	t.Parallel()
	p := startPage(t, viewport(1280, 720), frameClock(80))
	hidden := []string{testID("menu.Menu"), testID("strip"), testID("play") + ".primary"}
	said := p.text("lesson-say")
	require.Contains(t, said, "Five nodes")
	for _, part := range hidden {
		require.False(t, evaluate[bool](p, query(part)+"?.checkVisibility() ?? false"), part)
	}
	for _, way := range []string{".tagline", testID("lessons"), testID("challenges"), testID("free-play"), testID("etcd-logs")} {
		require.True(t, evaluate[bool](p, query(way)+".checkVisibility()"), way)
	}
	p.WaitUntil(t, query(testID("lesson-say"))+`?.textContent.startsWith("S1's ring ran out first")`) // by itself
	p.stepIntroUntil("lesson-next")
	p.clickOnly(testID("node.1") + " .body")
	p.WaitUntil(t, query(testID("lesson-choice"))+" !== null")
	require.Contains(t, p.attribute("node.1", "aria-label"), "down")
	p.clickOnly(testID("node.3") + " .body")
	p.WaitUntil(t, query(testID("first-lesson"))+" !== null")
	require.Contains(t, p.text("lesson-say"), "It's S2")
	require.Empty(t, evaluate[[]string](p, crampedButtons))
	p.clickOnly(testID("tour-leave"))
	p.WaitUntil(t, query(testID("strip"))+".checkVisibility()")
	for _, part := range []string{testID("menu.Menu"), testID("strip"), testID("play") + ".primary"} {
		require.True(t, p.visible(part), part)
	}
	require.Contains(t, p.attribute("node.2", "aria-label"), "leader")

	p.Reload(t)
	p.WaitReady(t)
	require.False(t, p.exists("tour-leave"), "a second visit does not show the intro")
}

// The text above the nodes grows and shrinks, and so could push them around.
func TestSlowIntroKeepsTheStageInPlaceOnAPhone(t *testing.T) {
	t.Parallel()
	p := startPage(t, viewport(390, 664, chromedp.EmulateMobile), frameClock(80)) // what a phone's browser leaves of the screen
	top := p.box(testID("stage")).Y
	require.LessOrEqual(t, p.box(testID("stage")).at(0, 1).Y, 664.0-60, "the nodes are above the bar of buttons")
	p.stepIntroUntil("lesson-next")
	require.Equal(t, top, p.box(testID("stage")).Y)
	p.clickOnly(testID("lesson-next"))
	p.WaitUntil(t, query(testID("lesson-choice"))+" !== null")
	p.clickOnly(testID("lesson-choice"))
	p.WaitUntil(t, query(`.answers [aria-pressed="true"]`)+" !== null || "+query(testID("first-lesson"))+" !== null")
	require.Equal(t, top, p.box(testID("stage")).Y)
}

// Pause and Skip work with the mouse, and with the keys that they name.
func TestSlowIntroIsPausedAndSkipped(t *testing.T) {
	t.Parallel()
	for name, by := range map[string]struct{ pause, skip func(*page) }{
		"mouse": {
			func(p *page) { p.clickOnly(testID("minute-play")) },
			func(p *page) { p.clickOnly(testID("tour-leave")) },
		},
		"keyboard": {func(p *page) { p.keys(" ") }, func(p *page) { p.keys(kb.Escape) }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startPage(t, viewport(1280, 720), frameClock(10))
			p.waitText("minute-play", "Pause")
			by.pause(p)
			p.waitText("minute-play", "Play")
			const stage = `document.querySelector(".stage").outerHTML`
			still := evaluate[string](p, stage)
			p.waitForLayout()
			require.Equal(t, still, evaluate[string](p, stage))
			by.pause(p)
			p.waitText("minute-play", "Pause")
			p.WaitUntil(t, stage+" !== "+quoted(t, still))
			by.skip(p)
			p.WaitUntil(t, query(testID("strip"))+"?.checkVisibility()")
			require.False(t, p.exists("tour-leave"))
		})
	}
}

// At the start, three buttons suggest what to do next.
func TestSlowStartButtons(t *testing.T) {
	t.Parallel()
	for button, leads := range map[string]string{
		"tour":      query(testID("tour-leave")) + " !== null",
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
	p.menu("tour")
	require.Contains(t, p.text("lesson-say"), "Five nodes")
	p.press("tour-leave")
	require.True(t, p.visible(testID("logs")))
}
