package e2e_test

import (
	"fmt"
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

func TestSlowAClickOnAPresentedMarkOnlyGoesToItsMoment(t *testing.T) {
	t.Parallel()
	p := afterFailover(t, 1280, 720)
	for _, command := range []string{"restart 1", "run for 600ms", "partition 2", "run for 600ms", "heal", "run for 600ms"} {
		p.callText("do", command)
	}
	p.key("P")
	p.waitForLayout()
	require.GreaterOrEqual(t, p.box(".clients .ground").Y-p.box(".clients .rule").Y, 130.0, "the plot's height")

	run := evaluate[string](p, "glassraft.script()")
	marks := evaluate[[]int](p, `[...document.querySelectorAll("[data-snap]")].map((e) => Number(e.dataset.snap))`)
	require.GreaterOrEqual(t, len(marks), 6)
	end := p.frame().Event
	for _, event := range marks {
		p.call(fmt.Sprintf("seek(%d)", end)) // Before the clients start, a presentation has no timeline.
		p.waitForLayout()
		at := p.box(fmt.Sprintf(`[data-snap="%d"] .ring`, event)).at(0.5, 0.5)
		p.waitForDraw(func() { p.Click(t, at.X, at.Y) })
		require.Equal(t, event, p.frame().Event)
	}
	p.call(fmt.Sprintf("seek(%d)", end))
	require.Equal(t, run, evaluate[string](p, "glassraft.script()"))
	require.False(t, p.exists("other-run"))
}

func TestPresentedControlsTakeOneRowAndCoverNothing(t *testing.T) {
	t.Parallel()
	p := afterFailover(t, 1280, 720)
	p.key("P")
	p.key("5")
	for _, size := range [][2]int64{{1024, 768}, {1280, 720}, {1920, 1080}} {
		p.Resize(t, size[0], size[1], false)
		p.waitForLayout()
		var last point
		for _, id := range []string{"back", "play", "next", "propose", "read", "end-selection", "crash", "isolate", "stop-clients", "menu.bar"} {
			control := p.box(testID(id))
			require.GreaterOrEqual(t, control.Y, p.box(testID("strip")).at(0, 1).Y, "%s at %v", id, size)
			require.GreaterOrEqual(t, control.X, last.X-1, "%s at %v", id, size)
			last = control.at(1, 1)
			require.LessOrEqual(t, last.Y, float64(size[1]), "%s at %v", id, size)
		}
		require.Zero(t, evaluate[int](p, query(".context")+".scrollWidth - "+query(".context")+".clientWidth"), size)
		require.GreaterOrEqual(t, p.box(".clients .ground").Y-p.box(".clients .rule").Y, 115.0, size)
	}
	require.Equal(t, "at S5", p.text("end-selection"))
	p.press("menu.bar")
	for _, id := range []string{"snapshot", "campaign", "new", "speed", "stepping", "view.messages", "view.storage"} {
		require.True(t, p.visible(testID("menu.bar."+id)), id)
	}
}

func TestSlowAHandoutAboutAnOutageShowsTheGap(t *testing.T) {
	t.Parallel()
	p := afterFailover(t, 1280, 720)
	gap := p.text("strip.outage")
	p.key("s")
	p.press("share-way-handout")
	at := p.box(testID("handout-svg")).at(0.5, 0.5)
	_, content := p.Download(t, func() { p.Click(t, at.X, at.Y) })
	shapes := shapesOf(t, content)
	requirePlain(t, shapes)
	textShape(t, shapes, gap)
}
