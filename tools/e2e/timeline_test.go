package e2e_test

import (
	"fmt"
	"os"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// openRun opens a page at the end of a run with more than a hundred events.
func openRun(t *testing.T) *page {
	t.Helper()
	p := openPage(t)
	p.callText("load", threeNodes+"run for 800ms log-level=none\n")
	require.Greater(t, p.frame().Total, 100)
	return p
}

// eventAfter waits until the page is no longer at the given event, and returns the new one.
func (p *page) eventAfter(before int) int {
	p.t.Helper()
	p.WaitUntil(p.t, fmt.Sprintf("glassraft.frame().event !== %d", before))
	return p.frame().Event
}

func TestSlowDragGoesThroughTime(t *testing.T) {
	t.Parallel()
	p := openRun(t)
	p.stepByEvents()
	strip, end, hash := p.box(testID("strip")), p.frame().Event, p.traceHash()
	at := strip.at(0.6, 0.5)
	p.hold(at)
	first := p.eventAfter(end)
	require.Less(t, first, end)
	require.Contains(t, p.text("event"), fmt.Sprint(first), "the page shows the event while the button is still down")
	why := p.text("why")
	p.mouse(input.DispatchMouseEventTypeMouseMoved, strip.at(0.4, 0.5), chromedp.ButtonLeft, pressed)
	second := p.eventAfter(first)
	require.Less(t, second, first)
	p.WaitUntil(t, query(testID("why"))+".textContent !== "+quoted(t, why))
	p.mouse(input.DispatchMouseEventTypeMouseMoved, strip.at(0.5, 0.5), chromedp.ButtonLeft, pressed)
	third := p.eventAfter(second)
	require.True(t, second < third && third < first)
	p.release(strip.at(0.5, 0.5))
	p.mouse(input.DispatchMouseEventTypeMouseMoved, strip.at(0.2, 0.5))
	p.waitForLayout()
	require.Equal(t, third, p.frame().Event, "without the button nothing moves")
	require.Equal(t, end, p.frame().Total, "nothing is lost")
	p.press("end")
	require.Equal(t, hash, p.traceHash())
}

func TestSlowClickOnTheTimeline(t *testing.T) {
	t.Parallel()
	p := openRun(t)
	end := p.frame().Event
	for _, part := range []float64{0.75, 0.25} {
		at := p.box(testID("strip")).at(part, 0.03) // above the line, because a click on a mark would lead to its own event
		before := p.frame().Event
		p.Click(t, at.X, at.Y)
		require.InDelta(t, part*1.05*800, float64(p.frameAfter(before).Now)/float64(core.Millisecond), 60)
		knob := p.box(testID("strip-cursor")).at(0.5, 0).X
		require.InDelta(t, at.X, knob, 2, "the cursor is where the click was")
	}
	require.Less(t, p.frame().Event, end)
}

func TestTimelineMarksLeadToEvents(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.stepByEvents()

	p.run("the story and the strip lead to their moments", func(t *testing.T, p *page) {
		p.callText("load", ledCluster+"run for 400ms log-level=none\npartition 1 | 2,3\nrun for 60ms log-level=none\nheal\nrun for 60ms log-level=none\n")
		end := p.frame().Event
		p.click(testID("story-item") + ":has(.term)")
		require.Contains(t, p.text("why"), "is the leader for term 1")
		p.focus(`[data-root="story"]`)
		p.key(kb.ArrowDown)
		require.Contains(t, p.texts(".story .now .text"), "x = 1 is done")
		done := p.frame().Event
		p.key(kb.ArrowDown)
		require.Equal(t, "partition 1 | 2,3", p.lastLine())
		p.key(kb.ArrowUp)
		require.Equal(t, done, p.frame().Event)
		p.click(testID("strip.stop") + ":last-child")
		require.Equal(t, "heal", p.lastLine())
		require.Equal(t, []string{"You healed the network"}, p.texts(".story .pointed .text"))

		// A drag may begin on a stop.
		healed, strip := p.frame().Event, p.box(testID("strip"))
		p.hold(p.box(testID("strip.stop")+":last-child .ring").at(0.5, 0.5))
		to := strip.at(0.45, 0.3)
		p.mouse(input.DispatchMouseEventTypeMouseMoved, to, chromedp.ButtonLeft, pressed)
		require.Less(t, p.frameAfter(healed).Event, healed)
		p.release(to)
		require.InDelta(t, to.X, p.box(testID("strip-cursor")).at(0.5, 0).X, 2, "the cursor is where the pointer is")
		require.Equal(t, end, p.frame().Total)
	})

	// After a cut, the page offers a repair next to it.
	p.run("partition offers a heal button", func(t *testing.T, p *page) {
		p.callText("load", ledCluster)
		require.False(t, p.exists("heal"))
		p.callText("do", "partition 1 | 2,3")
		p.press("heal")
		require.False(t, p.exists("heal"))
		require.Equal(t, "heal", p.lastLine())
	})

	// If a property is violated, the safety dialog leads to the event that broke it.
	p.run("safety leads to the event", func(t *testing.T, p *page) {
		text, err := os.ReadFile("../../core/testdata/play/play_break_vote_not_persisted.txt")
		require.NoError(t, err)
		p.callText("load", string(text))
		require.Contains(t, p.text("cluster-breaks"), "driver broken on purpose: vote-not-persisted")
		end := p.frame().Event
		require.NotEmpty(t, p.frame().Violations)
		p.press("start")
		p.press("end")
		p.press("safety")
		require.Contains(t, p.text("safety-broken"), "Broken at event ")
		p.press("safety-go")
		require.False(t, p.exists("safety-broken"), "the dialog closes")
		require.LessOrEqual(t, p.frame().Event, end)
		require.NotEmpty(t, p.frame().Violations, "the property is broken at this event")
		p.press("back")
		require.Empty(t, p.frame().Violations, "and not before")
		p.press("end")
		p.press("mend")
		require.False(t, p.exists("cluster-breaks"))
		require.Empty(t, p.frame().Violations)
		p.press("strip.fork") // The run before the repair is a branch.
		require.Contains(t, p.text("cluster-breaks"), "driver broken on purpose: vote-not-persisted")
		require.NotEmpty(t, p.frame().Violations)
	})
}

func (p *page) frameAfter(before int) frame {
	p.t.Helper()
	p.eventAfter(before)
	p.waitForLayout()
	return p.frame()
}

// Going back and doing something else starts a branch. The old branch is kept, and the user can switch between the two.
func TestSlowBranchingAndSwitchingBranches(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.stepByEvents()
	p.callText("load", ledCluster)
	for range 30 {
		p.press("next")
	}
	first, end := p.traceHash(), p.frame().Event
	for range 20 {
		p.press("back")
	}
	at, there := p.frame().Event, p.traceHash()
	require.Less(t, at, end-19)
	require.Zero(t, p.count("strip.fork"))
	p.clickNode(2)
	p.press("crash")
	require.Equal(t, "crash 2", p.lastLine())
	p.press("next")
	p.press("next")
	second := p.traceHash()
	require.NotEqual(t, first, second)
	require.Equal(t, 1, p.count("strip.fork"), "the timeline shows where the other branch begins")

	require.Contains(t, p.attribute("strip.fork", "aria-label"), " events long")
	p.click(testID("strip.fork"))
	require.Contains(t, evaluate[string](p, query(testID("strip.fork"))+".textContent"), "S2 crashes")
	require.Less(t, p.frame().Event, end, "the run is at the fork")
	p.press("end")
	require.Equal(t, first, p.traceHash(), "the first branch is ahead")
	require.Equal(t, end, p.frame().Event)
	require.True(t, p.frame().Nodes[1].Up)

	for range 20 {
		p.press("back")
	}
	require.Equal(t, there, p.traceHash())
	again := `[data-act="choose"][data-arg="crash 2"]`
	p.openTab("next")
	require.Contains(t, evaluate[string](p, query(again)+".textContent"), "happened here before")
	p.click(again)
	require.Equal(t, "crash 2", p.lastLine())
	p.press("end")
	require.Equal(t, second, p.traceHash(), "the list of next events leads to the second branch")
}
