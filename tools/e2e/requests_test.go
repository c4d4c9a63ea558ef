package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// After a partition is healed, a write that only the old leader had disappears. The page says so while it plays.
func TestSlowPageSaysThatAWriteDisappears(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t, viewport(1440, 900), frameClock(50))
	p.callText("load", ledCluster+"partition 1 | 2,3\npropose 1 set x lost\nrun until S2.role = leader or S3.role = leader within 5s log-level=none\n")
	p.openTab("inspector")
	p.waitText("requests", "set x lostto S1○ waiting")
	p.press("heal")
	p.speed("1/20 speed")
	p.call("play()")
	p.waitText("why", "this attempt has failed")
	p.waitText("requests", "set x lostto S1✗ refusedanother entry was committed in its place")
}

// A panel shows the result of each request.
func TestSlowRequestsOfClients(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", ledCluster)
	p.openTab("inspector")
	p.request("set x 1")
	p.press("propose")
	p.waitText("requests", "set x 1to S1○ waiting")
	p.pressUntil(func(f frame) bool { return f.Nodes[0].Asked != nil && f.Nodes[0].Asked.Answer == "ok" })
	p.waitText("requests", "set x 1to S1✓ ok")
}

func TestSlowARefusedRequestIsExplainedOnceAndMovesNothing(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1280, 720))
	p.callText("load", ledCluster)
	before := p.box(testID("stage"))
	p.request("hello")
	p.press("propose")
	p.waitText("request-error", "Write it like this")
	require.False(t, p.exists("error"))
	require.Equal(t, before, p.box(testID("stage")))
}
