package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// lastStep is the end of the first lesson. Its exercise is to go back to the start and let S4 campaign.
const lastStep = "first-election.999"

func TestTheExerciseStaysInView(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, lastStep, 1280, 720)
	p.press("start")
	p.waitText("lesson-step", "step 1 of")
	require.Contains(t, p.text("lesson-say"), "Try it yourself: go back to the start")
	p.clickNode(4)
	p.press("campaign")
	require.Contains(t, p.text("lesson-say"), "Try it yourself: go back to the start")
	p.press("script-return")
	require.True(t, p.exists("lesson-onward"), "the way back leads to the end of the lesson")
}

func TestSlowTheExerciseStaysInViewOnAPhone(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, lastStep, 390, 844, chromedp.EmulateMobile)
	p.press("lesson-explore")
	require.True(t, p.visible(".task"))
	p.press("tab.timeline") // On a phone, the button for the start is next to the timeline.
	p.press("start")
	p.clickNode(4)
	require.True(t, p.visible(".task"))
	require.True(t, p.visible(testID("campaign")))
}

// The exercise of “A split vote” asks for a longer timeout than the present one.
func TestSlowTheDialogShowsThePresentTimeout(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "split-vote.999", 1280, 720)
	p.press("start")
	p.menu("timeout")
	require.Equal(t, "167", evaluate[string](p, query(testID("field.ticks"))+".value"))
}
