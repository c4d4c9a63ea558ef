package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// afterFailover opens a run in which the leader of five nodes has crashed under load.
func afterFailover(t *testing.T, width, height int64) *page {
	p := openPage(t, viewport(width, height))
	p.callText("load", "glassraft 1\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\n"+
		"add-clients 10 reads=0% think-us=500000\nrun for 500ms\n")
	p.callText("do", "crash 1")
	p.callText("do", "run for 1s")
	p.waitText("suggestion.0", "Restart S1")
	p.blur()
	return p
}

func TestTheSuggestionsStayInViewAboveTheLane(t *testing.T) {
	t.Parallel()
	p := afterFailover(t, 800, 600)
	p.waitForLayout()
	edge := func(selector, side string) float64 {
		return evaluate[float64](p, query(selector)+".getBoundingClientRect()."+side)
	}
	require.LessOrEqual(t, edge(".suggestions", "bottom"), edge(".say", "bottom"))
	require.LessOrEqual(t, edge(".headline .said", "bottom"), edge(".suggestions", "top"))
}

func TestASmallProjectorShowsTheFineScaleAndTheStateMachines(t *testing.T) {
	t.Parallel()
	p := afterFailover(t, 1280, 720)
	p.key("P")
	p.WaitUntil(t, query(testID("strip"))+".textContent.includes('250 ms')")
	require.Contains(t, p.text("log.2.values"), "applied")
}
