package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPageSaysWhyARequestHasNoAnswer(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.press("tab.clients")
	for name, row := range map[string]struct{ script, request, want string }{
		"refused":  {threeNodes, "propose 1 set y 1", "set y 1to S1✗ refusedraft dropped the proposal"},
		"in doubt": {ledCluster + "propose 1 set y 1\n", "crash 1", "set y 1to S1? in doubtthe node crashed"},
	} {
		t.Run(name, func(t *testing.T) {
			p := p.in(t)
			p.callText("load", row.script)
			p.waitForDraw(func() { p.callText("do", row.request) })
			require.Contains(t, p.text("requests"), row.want)
		})
	}
}

// After a partition is healed, a write that only the old leader had disappears. The page says so while it plays.
func TestPageSaysThatAWriteDisappears(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", ledCluster+"partition 1 | 2,3\npropose 1 set x lost\nrun until S2.role = leader or S3.role = leader within 5s log-level=none\n")
	p.press("tab.clients")
	p.waitText("requests", "set x lostto S1○ waiting")
	p.menu("heal")
	p.speed("1/10 speed")
	p.call("play()")
	p.waitText("why", "S1 deletes 1 entry")
	p.waitText("why", "The request “set x lost” is refused: another entry was committed in its place")
	p.waitText("requests", "set x lostto S1✗ refusedanother entry was committed in its place")
}

// A panel shows the result of each request.
func TestRequestsOfClients(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", ledCluster)
	p.press("tab.clients")
	p.request("set x 1")
	p.press("propose")
	p.waitText("requests", "set x 1to S1○ waiting")
	p.pressUntil(func(f frame) bool { return f.Nodes[0].Asked != nil && f.Nodes[0].Asked.Answer == "ok" })
	p.waitText("requests", "set x 1to S1✓ ok")
}

func TestAWaitingClientIsToldWhy(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npartition 1\npropose 1 set x 1\n")
	p.press("tab.clients")
	require.Equal(t, []string{"S1 can't reach a majority"}, p.texts(".requests .reason"))
}

func TestARefusedRequestIsExplainedOnceAndMovesNothing(t *testing.T) {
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
