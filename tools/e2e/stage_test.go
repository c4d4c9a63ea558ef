package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestLineAcrossTheStageDivides(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", "glassraft 1\nconfig seed=1\nadd-nodes 5 voters=(1,2,3,4,5)\n")
	p.waitForLayout() // until the start buttons are gone and the stage has its final size
	stage := p.box(testID("stage"))
	y := (p.box(testID("node.2")+" .body").at(0.5, 0.5).Y + p.box(testID("node.3")+" .body").at(0.5, 0.5).Y) / 2
	from, to := point{stage.X + 8, y}, point{stage.X + stage.Width - 8, y}
	before := p.frameText()
	p.hold(from, point{stage.X + stage.Width/2, y}, to)
	p.WaitUntil(t, `document.querySelector(".cutting") !== null`)
	require.Equal(t, before, p.frameText(), "nothing is cut before the line is finished")
	p.waitForDraw(func() { p.release(to) })
	require.False(t, evaluate[bool](p, `document.querySelector(".cutting") !== null`))
	line := p.lastLine()
	require.True(t, line == "partition 1,2,5 | 3,4" || line == "partition 3,4 | 1,2,5", line)
	require.True(t, cuts(12)(p.frame()))
	require.True(t, p.exists("walls"))
	require.Contains(t, p.text("cluster-summary"), "12 links cut")
	p.menu("heal")
	require.Equal(t, "heal", p.lastLine())
	require.False(t, p.exists("walls"))
}

func TestSlowNodeIsDragged(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", ledCluster)
	p.waitForLayout() // until the start buttons are gone and the stage has its final size
	body := testID("node.2") + " .body"
	was, before := p.box(body), p.frameText()
	from := was.at(0.5, 0.5)
	to := point{from.X - 60, from.Y - 50}
	p.drag(from, to)
	is := p.box(body).at(0.5, 0.5)
	require.InDelta(t, to.X, is.X, 2)
	require.InDelta(t, to.Y, is.Y, 2)
	require.Equal(t, "false", p.attribute("node.2", "aria-pressed"), "a drag is not a click")
	require.Equal(t, before, p.frameText())
	p.menu("fit")
	back := p.box(body).at(0.5, 0.5)
	require.InDelta(t, from.X, back.X, 1, "fitting puts the node back where it was")
	require.InDelta(t, from.Y, back.Y, 1)
}

func TestSlowTwentyFiveNodes(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.menu("new")
	p.submit(field{"nodes", "25"})
	require.Len(t, p.frame().Nodes, 25)
	stage := p.box(testID("stage"))
	for id := core.NodeID(1); id <= 25; id++ {
		b := p.box(testID(nodeID(id)) + " .body")
		require.Positive(t, b.Width)
		require.True(t, b.X >= stage.X && b.Y >= stage.Y && b.X+b.Width <= stage.X+stage.Width && b.Y+b.Height <= stage.Y+stage.Height, "S%d is on the stage", id)
	}
	p.clickNode(25)
	require.Equal(t, "true", p.attribute("node.25", "aria-pressed"))
	p.press("campaign")
	p.stepUntil(hasLeader)
	require.Equal(t, core.NodeID(25), p.leader().ID)
	require.Equal(t, 25, evaluate[int](p, `document.querySelectorAll('.log [role="rowheader"][aria-label]').length`))
}

func TestSlowStage(t *testing.T) {
	t.Parallel()
	p := openPage(t)

	p.run("a clicked node has no frame", func(t *testing.T, p *page) {
		p.clickNode(2)
		require.Equal(t, "none", p.style(testID("node.2"), "outline-style"))
	})

	p.run("line that divides nothing", func(t *testing.T, p *page) {
		p.callText("load", ledCluster)
		stage := p.box(testID("stage"))
		before := p.frameText()
		p.drag(stage.at(0.02, 0.03), stage.at(0.3, 0.03))
		require.Equal(t, before, p.frameText())
		require.False(t, evaluate[bool](p, `document.querySelector(".cutting") !== null`))
	})

	p.run("stage is zoomed and fitted", func(t *testing.T, p *page) {
		p.callText("load", ledCluster)
		p.waitForLayout() // until the start buttons are gone and the stage has its final size
		whole := p.attribute("stage", "viewBox")
		body := testID("node.1") + " .body"
		was := p.box(body)
		at := was.at(0.5, 0.5)
		wheel := func(delta float64) { p.wheel(at, 0, delta, chromedp.ButtonModifiers(kb.ModifierCtrl)) }
		wheel(-100)
		wheel(-100)
		is := p.box(body)
		require.InDelta(t, was.Width*1.15*1.15, is.Width, 1)
		require.InDelta(t, at.Y, is.at(0.5, 0.5).Y, 2, "the point under the mouse stays there")
		require.NotEqual(t, whole, p.attribute("stage", "viewBox"))
		wheel(100)
		require.InDelta(t, was.Width*1.15, p.box(body).Width, 1)
		p.menu("fit")
		require.Equal(t, whole, p.attribute("stage", "viewBox"))
		p.key("]")
		require.NotEqual(t, whole, p.attribute("stage", "viewBox"))
		p.key("0")
		require.Equal(t, whole, p.attribute("stage", "viewBox"))
	})
}
