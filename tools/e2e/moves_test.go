package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// The first step of "Who may lead" waits for two moves: S1 crashes, and S3 times out.
func TestMovesByMouseKeyboardAndTouch(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "who-may-lead.1", 1440, 900)
	p.waitText("lesson-yours", "Crash S1")
	require.False(t, p.exists("lesson-next"))
	p.clickNode(2)
	require.True(t, p.frame().Nodes[0].Up, "a click beside the target makes no move")
	p.click(".your-move .outline")
	p.waitText("lesson-yours", "Time out S3")
	require.False(t, p.frame().Nodes[0].Up)
	require.Equal(t, "lesson-move", evaluate[string](p, "document.activeElement.dataset.testid"))
	p.key(" ")
	p.waitText("lesson-step", "step 2 of")

	p = lessonAt(t, "who-may-lead.1", 390, 844, chromedp.EmulateMobile, chromedp.EmulateTouch)
	for range 2 {
		p.tap(".your-move .outline")
	}
	p.waitText("lesson-step", "step 2 of")
}

func TestAWallIsDrawnAlongItsOutline(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "read-index.1", 1440, 900)
	for !p.exists("lesson-yours") {
		p.goOn()
	}
	outline := p.box(".your-move .outline")
	p.drag(outline.at(0.1, 0.5), outline.at(0.9, 0.5))
	require.Len(t, p.frame().Links, 4)
}

func TestSlowTheCardLeadsToTheSourceAndIntoPictures(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "who-may-lead.4", 1440, 900)
	require.Equal(t, "S2 refuses to vote for S3", p.text("decision-title"))
	require.Len(t, p.texts(".log .framed"), 2)
	_, picture := p.saveFromMenu("picture-svg")
	require.Contains(t, string(picture), "Log long enough?")
	p.press("decision-decider")
	p.waitText("source-tab", "isUpToDate")
}

func TestAStopMovesThePictureAndKeepsTheText(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "two-leaders.3", 390, 844, chromedp.EmulateMobile, chromedp.EmulateTouch)
	end, step, strip := p.frame().Event, p.text("lesson-step"), p.box(testID("stops"))
	require.True(t, evaluate[bool](p, `[...document.querySelectorAll(".stop")].every((stop) => {
		const box = stop.getBoundingClientRect();
		return box.width >= 44 && box.height >= 44 && box.right <= innerWidth;
	})`))
	p.tap(".stops li:nth-child(2) .stop")
	require.Less(t, p.frameAfter(end).Event, end)
	p.waitText("decision-title", "votes for S4")
	require.Equal(t, step, p.text("lesson-step"))
	require.Equal(t, strip, p.box(testID("stops")))
}

func TestTheReaderChoosesWhichRequestArrivesFirst(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "first-election.8", 1440, 900)
	p.key("3")
	p.waitText("lesson-try", "Which request reaches S4 first?")
	p.click(testID("message") + `[data-arg="2.3"] .hit`)
	p.waitText("lesson-why", "makes S2 the leader")
	require.Equal(t, "leader", p.frame().Nodes[1].Role)
	p.key("1")
	p.waitText("lesson-why", "makes S1 the leader")
	p.waitText("lesson-next", "Go on with A")
	p.press("lesson-next")
	p.waitText("lesson-step", "step 9 of")
}

func TestSlowOptionsStayInPlaceAndKeepTheirOutcomes(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int64{{1440, 900}, {1024, 768}, {390, 844}} {
		p := lessonAt(t, "log-repair.commit-what-matches", size[0], size[1])
		p.press("lesson-next")
		p.key("1")
		p.waitText("lesson-why", "can still be replaced")
		p.waitForLayout()
		before := p.box(testID("lesson-option"))
		p.key("2")
		p.waitText("cluster-rules", "broken on purpose")
		p.waitForLayout()
		require.Equal(t, before, p.box(testID("lesson-option")), "%v", size)
		require.True(t, p.visible(`[aria-pressed="false"] > `+testID("lesson-result")), "%v", size)
	}
}
