package e2e_test

import (
	"testing"

	"glassraft/core"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// lastStep is the end of a lesson whose task is to split a vote.
const lastStep = "split-vote.999"

func TestATaskIsTickedOffWhileTheRunPlays(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, lastStep, 1280, 720)
	p.clickNode(2)
	p.press("crash")
	for _, node := range []core.NodeID{1, 3} {
		p.clickNode(node)
		p.press("campaign")
	}
	require.Contains(t, p.text("lesson-say"), "Try it yourself: split the next vote")
	require.Empty(t, p.text("lesson-done"))
	p.press("lesson-play")
	p.waitText("lesson-done", "Done!")
	require.True(t, p.exists("lesson-onward"), "a task that is done leads to the next lesson")
}

func TestSlowTheExerciseStaysInViewOnAPhone(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, lastStep, 390, 844, chromedp.EmulateMobile)
	p.press("lesson-explore")
	require.True(t, p.visible(".said .task"))
	p.clickNode(4)
	require.True(t, p.visible(".said .task"))
	require.True(t, p.visible(testID("lesson-goals")))
	p.menu("campaign")
	require.True(t, p.visible(".said .task"))
}

func TestSlowTheDialogShowsThePresentTimeout(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "split-vote.1", 1280, 720)
	p.menu("timeout")
	require.Equal(t, "167", evaluate[string](p, query(testID("field.ticks"))+".value"))
}
