package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
)

// deliverable returns the deliveries in the list of next events.
func (p *page) deliverable() []string {
	p.t.Helper()
	return evaluate[[]string](p, `[...document.querySelectorAll('[data-testid="choice"]')].map((b) => b.dataset.arg).filter((a) => a.startsWith("deliver"))`)
}

func (p *page) message(id string) (view.Message, bool) {
	p.t.Helper()
	for _, v := range p.frame().Messages {
		if v.Name == id {
			return v, true
		}
	}
	return view.Message{}, false
}

func TestSecondOfThreeMessages(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", votesInFlight)
	offered := p.deliverable()
	require.Len(t, offered, 3)
	p.click(`[data-act="choose"][data-arg="` + offered[1] + `"]`)
	require.Equal(t, offered[1], p.lastLine())
	require.Equal(t, []string{offered[0], offered[2]}, p.deliverable())
	second := p.frame().Nodes[2]
	require.Equal(t, core.NodeID(1), second.Vote, "S3 has voted, before S2")
	require.Zero(t, p.frame().Nodes[1].Vote)
}

// A click on a message offers everything that can happen to it.
func TestActionsOnOneMessage(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	for _, row := range []struct {
		button string
		left   int // of three
		then   func(t *testing.T, p *page, id string)
	}{
		{"deliver", 2, func(t *testing.T, p *page, _ string) { require.Equal(t, core.NodeID(1), p.frame().Nodes[2].Vote) }},
		{"drop", 2, func(t *testing.T, p *page, _ string) {
			p.call("step(40)")
			require.Zero(t, p.frame().Nodes[2].Vote, "it never arrived")
		}},
		{"duplicate", 4, nil},
		{"hold", 3, func(t *testing.T, p *page, id string) {
			require.Contains(t, evaluate[string](p, query(`[data-act="select-message"][data-arg="`+id+`"]`)+".getAttribute('class')"), "held")
			p.call("step(100)")
			v, there := p.message(id)
			require.True(t, there && v.Held, "a held message does not arrive")
			require.False(t, p.exists("hold"))
			p.press("release")
			require.Equal(t, "release "+id, p.lastLine())
			p.stepUntil(func(frame) bool { _, there := p.message(id); return !there })
		}},
	} {
		t.Run(row.button, func(t *testing.T) {
			p := p.in(t)
			p.callText("load", votesInFlight)
			id := p.frame().Messages[1].Name
			p.click(`[data-act="select-message"][data-arg="` + id + `"] .hit`)
			require.Contains(t, p.text("inspector"), id)
			p.press(row.button)
			require.Equal(t, row.button+" "+id, p.lastLine())
			require.Len(t, p.frame().Messages, row.left)
			if row.then != nil {
				row.then(t, p, id)
			}
		})
	}
}

func TestLineAcrossTheStageDivides(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", "glassraft 1\nconfig seed=1\nadd-nodes 5 voters=(1,2,3,4,5)\n")
	p.waitForLayout() // until the start buttons are gone and the stage has its final size
	stage := p.box(testID("stage"))
	top := p.box(testID("node.1") + " .body")
	y := top.Y + top.Height*2 // below S2 and S5, above S3 and S4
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
	require.Contains(t, p.attribute("link.2.3", "class"), "cut")
	require.NotContains(t, p.attribute("link.1.2", "class"), "cut")
	require.Contains(t, p.text("cluster-summary"), "12 links cut")
	p.menu("heal")
	require.Equal(t, "heal", p.lastLine())
	require.NotContains(t, p.attribute("link.1.2", "class"), "cut")
}

func TestLineThatDividesNothing(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", ledCluster)
	stage := p.box(testID("stage"))
	before := p.frameText()
	p.drag(stage.at(0.02, 0.03), stage.at(0.3, 0.03))
	require.Equal(t, before, p.frameText())
	require.False(t, evaluate[bool](p, `document.querySelector(".cutting") !== null`))
}

func TestNodeIsDragged(t *testing.T) {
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

func TestStageIsZoomedAndFitted(t *testing.T) {
	t.Parallel()
	p := openPage(t)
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
}

func TestTwentyFiveNodes(t *testing.T) {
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
	require.Equal(t, 25, evaluate[int](p, `document.querySelectorAll('[data-root="logs.body"] > tr').length`))
}

// The text, the label and the class of a node on the stage match its state.
func TestStageShowsTheStateOfEachNode(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	for _, row := range []struct{ name, script, id, want string }{
		{"role and term", ledCluster, "node.1", "leader"},
		{"commit", ledCluster, "node.2", "commit 2"},
		{"votes of a candidate", votesInFlight, "node.1", "1 of 3 votes"},
		{"a crash", ledCluster + "crash 3\n", "node.3", "down"},
		{"a pause", ledCluster + "pause 3\n", "node.3", "frozen"},
		{"a learner", "glassraft 1\nadd-nodes 3 voters=(1,2) learners=(3)\n", "node.3", "learner"},
		{"a joint configuration", ledCluster + "add-nodes 1\npropose-conf-change 1 r3 v4 transition=explicit\nstabilize log-level=none\n", "node.1", "joint configuration"},
		{"a wrong clock", ledCluster + "clock 2 50%\n", "node.2", "clock at 50%"},
		{"a slow disk", ledCluster + "disk 2 10%\n", "node.2", "disk at 10%"},
		{"a write that waits", "glassraft 1\nconfig seed=1 async-storage-writes=true\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nprocess-ready 1\n", "node.1", "writing"},
	} {
		t.Run(row.name, func(t *testing.T) {
			p := p.in(t)
			p.callText("load", row.script)
			require.Contains(t, p.text(row.id), row.want)
			require.Contains(t, p.attribute(row.id, "aria-label"), row.want)
			require.Contains(t, p.attribute(row.id, "class"), p.frame().Nodes[row.id[5]-'1'].Role)
		})
	}
}

func TestAClickedNodeHasNoFrame(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.clickNode(2)
	require.Equal(t, "none", p.style(testID("node.2"), "outline-style"))
}
