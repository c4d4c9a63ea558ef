package card_test

import (
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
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

func TestALessonComparesOptionsWithoutARestart(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../mode/lesson/testdata/options.txt")
	require.NoError(t, err)
	m := pagetest.Opened(t, string(text))
	for _, step := range [][]string{
		{"S1 steps down", "S1 steps down", "S3 gives up and follows S1", "S3 gives up and follows S1"},
		{"x=2 was lost on its way to S1", "S1 steps down"},
		{"A read of x is stuck at S1", "S1 answers the read: x=1"},
	} {
		pagetest.Act(t, m, action.LessonContinue, "")
		for i, decisive := range step {
			pagetest.Act(t, m, action.LessonChoose, strconv.Itoa(i))
			require.Empty(t, m.Lessons.Try().Error)
			require.Contains(t, labelsOf(m), decisive)
			require.NotRegexp(t, "restart|crash|power-cut", m.Session.Script())
		}
		pagetest.Act(t, m, action.LessonNext, "")
	}
}

func TestALessonNamesTheOptionsInOneLine(t *testing.T) {
	t.Parallel()
	for _, lines := range []string{"    with prevote=true\n", "    power-cut\n    restart 1 prevote=true\n    restart 2 prevote=true\n    restart 3 prevote=true\n"} {
		require.Equal(t, []string{"PreVote on"}, scenetest.TextsOf(scene.Draw(afterOption(t, "up = 3", lines)), "cluster-options"))
	}
}

func TestOnlyANodesOwnOptionsAreOnItsTag(t *testing.T) {
	t.Parallel()
	const options = " prevote=true checkquorum=true read-only=lease-based inflight=10\n"
	tags := func(width float64, lines string) (tags []string) {
		m := afterOption(t, "up = 3", "    power-cut\n"+lines)
		pagetest.Send(t, m, app.Resize{Root: "stage", Size: stage.Size{Width: width, Height: 520}})
		for _, node := range []string{"S1", "S2", "S3"} {
			tags = append(tags, scenetest.WordsIn(scene.Draw(m), "tag."+node))
		}
		return tags
	}
	require.Equal(t, []string{"restarted", "restarted", "restarted"}, tags(900, "    restart 1"+options+"    restart 2"+options+"    restart 3"+options))
	for _, width := range []float64{320, 390, 640, 900, 1500} {
		for _, tag := range tags(width, "    restart 1\n    restart 2"+options+"    restart 3"+options)[1:] {
			require.Regexp(t, "^(restarted with .*prevote=true|own options$)", tag, width)
		}
	}
}
