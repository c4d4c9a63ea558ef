package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// isSeen is a JavaScript function that reports whether nothing covers an element, such as the footer, and neither its
// frame nor the window cuts it off.
const isSeen = `((element) => {
	const { left, top, bottom } = element.getBoundingClientRect();
	return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + 2, y)));
})`

// waitForSource waits until the tab Source shows the page's event.
func (p *page) waitForSource() {
	p.t.Helper()
	p.stepByEvents() // At a stop, the tab shows the event that decided.
	p.WaitUntil(p.t, query(testID("source-tab"))+".dataset.event === String(glassraft.frame().event)")
	p.waitText("source-tab", "etcd/raft")
}

func TestSourceLoadsOnDemandAndFollowsTheSteps(t *testing.T) {
	t.Parallel()
	var asked func() []string
	p := openPage(t, viewport(1440, 900), func(p *page) { asked = p.WatchRequests(t) })
	p.callText("load", votesInFlight+"deliver-msgs 2 3\n")
	p.openTab("figure-2")
	require.NotContains(t, strings.Join(asked(), " "), "/source.")

	p.key("v")
	p.waitForSource()
	require.Contains(t, strings.Join(asked(), " "), "/source.")
	stage, tab := p.box(testID("stage")), p.box(testID("source-tab"))
	require.LessOrEqual(t, tab.X+tab.Width, stage.X)
	require.Greater(t, tab.Width*tab.Height, 700*500.0)
	p.key(kb.ArrowLeft)
	p.waitForSource()
}

func TestSlowSourceOpensAtTheLineBehindAStuckWrite(t *testing.T) {
	t.Parallel()
	const line = `.source-lines [aria-current="step"]`
	for name, size := range map[string]func(*page){
		"wide":  viewport(1366, 768),
		"phone": viewport(390, 844, chromedp.EmulateMobile, chromedp.EmulateTouch),
	} {
		t.Run(name, func(t *testing.T) {
			p := openPage(t, size)
			for _, command := range []string{"run until leader != none", "run for 100ms", "partition 1", "propose 1 set x 1"} {
				p.callText("do", command)
			}
			for presses := 0; !strings.Contains(p.text("stop-headline"), "x=1 is stuck"); presses++ {
				require.Less(t, presses, 50, "no headline says that x=1 is stuck")
				p.press("next")
				p.waitUntilStill()
			}
			before := p.position()
			requireLine := func() {
				p.WaitUntil(t, query(line)+" !== null && "+isSeen+"("+query(line)+")")
				require.Contains(t, p.texts(line)[0], "at.index > l.committed")
				require.Contains(t, p.text("source-place"), "maybeCommit")
			}

			p.key("v") // without a link to the line
			requireLine()
			p.key("v")
			p.openTab("why")
			link := ".why " + testID("source-at")
			require.True(t, evaluate[bool](p, isSeen+"("+query(link)+")"))
			p.click(link)
			requireLine()
			require.Equal(t, before, p.position())
		})
	}
}

func TestSlowSourceOpensOnWholeRows(t *testing.T) {
	t.Parallel()
	const cutRows = `[".source-tab", ".source-listing", ".source-tree"].flatMap((selector) => {
		const frame = document.querySelector(selector), edge = frame.getBoundingClientRect().top;
		const rows = selector === ".source-tab" ? ".source-header, .source-stop, .source-heading" : "[data-line], [role=treeitem]";
		return [...frame.querySelectorAll(rows)].filter((row) => {
			const { top, bottom } = row.getBoundingClientRect();
			return top < edge - 2 && bottom > edge + 2;
		}).map((row) => row.textContent);
	})`
	p := openPage(t, viewport(1280, 720))
	for _, command := range []string{"run until leader != none", "run for 100ms", "campaign 3"} {
		p.callText("do", command)
	}
	for range 5 {
		p.press("next")
		p.waitUntilStill()
		p.key("v")
		p.WaitUntil(t, query(`.source-lines [aria-current="step"]`)+" !== null")
		p.waitForFrames(3)
		require.Empty(t, evaluate[[]string](p, cutRows), p.text("stop-headline"))
		p.key("v")
	}
}
