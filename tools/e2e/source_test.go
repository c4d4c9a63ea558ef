package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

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
