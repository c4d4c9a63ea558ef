package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// These tests check small things of free play that got in people's way.

func TestLongDialogsOpenAtTheTop(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1280, 480))
	for _, id := range []string{"safety", "help"} {
		p.press(id)
		require.Greater(t, evaluate[int](p, query("dialog")+".scrollHeight"), 480, id)
		require.Zero(t, evaluate[float64](p, query("dialog")+".scrollTop"), id)
		if id == "help" {
			require.Contains(t, p.texts("dialog :is(h2, h3)")[0], "picture", "the legend comes first")
		}
		p.key(kb.Escape)
	}
}

func TestAClickedNodeHasNoFrame(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.clickNode(2)
	require.Equal(t, "none", p.style(testID("node.2"), "outline-style"))
}

func TestMenusAreGrouped(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1280, 720))
	p.press("menu.Run")
	require.Equal(t, []string{"New cluster", "Go on", "Find", "Open and keep", "Write", "Save for other tools", "Picture"}, p.texts(".columns h3"))
	require.Less(t, p.box(".columns").at(0, 1).Y, 720.0)
}

// Only time is paused, and only the button for the next event is called Next.
func TestOneWordMeansOneThing(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.clickNode(2)
	require.Equal(t, "Freeze", p.text("pause"))
	require.Equal(t, "Coming up", p.text("tab.next"))
}

func TestASnapshotTakesOneColumn(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\npropose 1 set x 1\npropose 1 set x 2\nstabilize\nsnapshot 1\ncompact 1 3\n")
	require.Equal(t, "1", p.attribute("log.1.snapshot", "colspan"))
}

func TestManyKeysPushNoLogOutOfSight(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	text := "glassraft 1\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nstabilize\n"
	for _, key := range "abcdefg" {
		text += "propose 1 set " + string(key) + " 1\n"
	}
	p.callText("load", text+"stabilize\n")
	p.pictures()
	require.True(t, p.visible(testID("log.1.values")))
	require.Equal(t, 5, evaluate[cells](p, wholeCells).Rows)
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
	p.callText("load", newLed)
	before := p.box(testID("stage"))
	p.request("hello")
	p.press("propose")
	p.waitText("request-error", "Write it like this")
	require.False(t, p.exists("error"))
	require.Equal(t, before, p.box(testID("stage")))
}

func TestThePanelCanHaveTheRoomOfTheLogs(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.clickNode(2)
	small := p.box(".side")
	p.press("tall")
	require.Less(t, p.box(".side").Y, small.Y-200)
	p.press("tall")
	require.Equal(t, small, p.box(".side"))
}

func TestTypingReplacesTheExampleOfADialog(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.menu("run-until")
	p.keys("leaders = 2")
	require.Equal(t, "leaders = 2", evaluate[string](p, query(testID("field.condition"))+".value"))
}
