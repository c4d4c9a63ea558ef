package card_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// afterOption returns a lesson at the end of an option that has the given condition and lines.
func afterOption(t *testing.T, condition, lines string) *app.Model {
	m := pagetest.Opened(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\nsay S1 leads.\n"+
		"try What if?\n  - This | "+condition+"\n"+lines+"  - That\n    crash 1\nsay The end.\n")
	m.Appearance.ReducedMotion = true
	pagetest.Act(t, m, action.LessonContinue, "")
	pagetest.Act(t, m, action.LessonChoose, "0")
	require.Empty(t, m.Lessons.Try().Error)
	return m
}

// disruption has more commands than an option has stops. S3 raises its term, and so makes S1 step down.
const disruption = `    pause 2
    resume 2
    distance 2 far
    distance 2 near
    partition 3
    run for 700ms
    heal
    run for 500ms
`

func TestAnOptionKeepsItsDecisiveStops(t *testing.T) {
	t.Parallel()
	labels := labelsOf(afterOption(t, "term > 1", disruption))
	require.Subset(t, labels, []string{"S3 times out and asks for votes", "S1 steps down"})
}

func TestAnOptionShowsItsCard(t *testing.T) {
	t.Parallel()
	const write = "    propose 1 set x 1\n    stabilize\n    crash 3\n"
	require.Empty(t, titleOf(afterOption(t, "up = 2", write)))
	m := afterOption(t, "up = 2", write+"    card 1 commit\n")
	require.Equal(t, "S1 commits index 2", titleOf(m))
	require.Subset(t, labelsOf(m), []string{"S1 commits x=1", "S1 applies x=1 and answers", "S3 crashed"})

	const election = "    campaign 2\n    stabilize\n"
	require.Empty(t, titleOf(afterOption(t, "leader = S2", election+"    card none\n")))
	m = afterOption(t, "leader = S1", election+"    campaign 1\n    stabilize\n    card 2 election\n")
	require.Equal(t, "S1 wins term 3", titleOf(m), "the asked card is outdated at the end")
	require.Contains(t, titlesAtStops(t, m), "S2 wins term 2")
}
