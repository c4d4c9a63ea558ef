package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

func TestTheDiagramOfMessages(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1366, 768))
	p.callText("load", ledCluster+"add-clients 1 operations=0\nrun for 600ms log-level=none\n")
	p.press("view-messages")
	p.waitForLayout()
	require.False(t, p.exists("node.1"))
	places := func() string {
		p.waitForLayout()
		return evaluate[string](p, `[...document.querySelectorAll('[data-testid="diagram.arrow"]')].map((a) => a.getBoundingClientRect().x.toFixed()).sort().join()`)
	}
	present, event, area := places(), p.frame().Event, p.box(testID("diagram"))

	p.tabTo("diagram")
	p.key(kb.ArrowLeft)
	require.NotEqual(t, present, places(), "the keyboard scrolls")
	p.key(kb.End)
	require.Equal(t, present, places())
	p.drag(area.at(0.3, 0.5), area.at(0.6, 0.5))
	require.NotEqual(t, present, places(), "a drag scrolls")
	require.Equal(t, event, p.frame().Event)
	p.key(kb.ArrowRight)
	require.Greater(t, p.eventAfter(event), event, "after a drag, the keys step")

	p.press("diagram.node.2")
	p.press("crash")
	require.False(t, p.frame().Nodes[1].Up)
	p.press("save-figure")
	name, content := p.Download(t, func() { p.clickOnly(testID("dialog-submit")) })
	require.Equal(t, "messages.svg", name)
	textShape(t, shapesOf(t, content), "S2")

	p.press("view-nodes")
	require.True(t, p.exists("node.1"))
	require.Zero(t, p.count("diagram.arrow"))
}

func TestWhatIfAnAppendRequestIsLost(t *testing.T) {
	t.Parallel()
	const arrow = `[aria-label="S1 → S3, AppendEntries t1: #2"]`
	p := openPage(t, viewport(1366, 768))
	for _, byKeyboard := range []bool{false, true} {
		p.callText("load", ledCluster)
		p.clickOnly(testID("view-messages"))
		p.waitForLayout()
		before, press := p.traceHash(), p.press
		if byKeyboard {
			press = func(id string) {
				require.Equal(t, id, evaluate[string](p, `document.activeElement.dataset.testid`))
				p.key(kb.Enter)
			}
			p.focus(arrow)
			press("diagram.arrow")
		} else {
			p.click(arrow)
		}
		require.Contains(t, p.text("banner"), "S3 appends entry 2 (x=1)")
		require.Equal(t, before, p.traceHash())

		press("banner-lose-arrow")
		p.waitText("suggestion.0", "")
		require.NotEqual(t, before, p.traceHash())
		require.EqualValues(t, 2, p.frame().Nodes[2].Applied)
		press("banner-branch")
		require.Less(t, p.frame().Event, p.frame().Total, "the first run opens at the fork")
		p.blur()
		p.key(kb.End)
		require.Equal(t, before, p.traceHash())
	}
}
