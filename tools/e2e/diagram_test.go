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
	name, content := p.Download(t, func() { p.clickOnly(testID("save-figure")) })
	require.Equal(t, "messages.svg", name)
	textShape(t, shapesOf(t, content), "S2")

	p.press("view-nodes")
	require.True(t, p.exists("node.1"))
	require.Zero(t, p.count("diagram.arrow"))
}
