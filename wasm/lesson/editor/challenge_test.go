package editor_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/lesson/editor"
	"glassraft/web"
)

var templateMoves = []string{"campaign 2", "deliver 2>3", "deliver 3>2"}

func TestAChallengeIsPreviewedAndChecked(t *testing.T) {
	t.Parallel()
	b := typed(web.ChallengeTemplate)
	require.Empty(t, b.Error)
	require.Equal(t, []string{"S2 stands for election", "S2 wins", "S1 hears nothing of it (all the time)"}, b.Preview.Goals)
	require.Contains(t, b.Setup, "campaign 1")

	solved := editor.WithSolution(web.ChallengeTemplate, templateMoves)
	for text, want := range map[string]string{
		web.ChallengeTemplate: "It has no solution yet.",
		solved:                "Your solution takes 3 moves. You can share",
		editor.WithSolution(solved, templateMoves[:2]):                    "Your solution doesn’t solve it.",
		editor.WithSolution(solved, []string{"crash 1"}):                  "Your solution fails at move 1",
		strings.Replace(solved, "\nsolution\n", "\nshortcut\n", 1):        "Shortcut 1 solves it.",
		strings.Replace(solved, "| S1.role = leader", "| S1.term = 9", 1): "It is over before the first move",
	} {
		p := typed(text).Preview
		require.Contains(t, p.Check, want)
		require.Equal(t, text != solved && text != web.ChallengeTemplate, p.CheckFailed, want)
	}
}

func TestAChallengesErrorHasItsLine(t *testing.T) {
	t.Parallel()
	b := typed("glassraft 1\nchallenge Win.\nbudget 999\n")
	require.Equal(t, 3, b.ErrorLine)
	require.Contains(t, b.Error, "budget: 999 moves")
	require.Contains(t, typed("glassraft 1\nchallenge Win.\n").Error, "has no goal")
}

func TestAChallengesWordsAreCompleted(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"rea^": "reach", "allow campa^": "campaign", "allow once cra^": "crash", "allow 2 times cra^": "crash", "keep Calm | S1.ro^": "S1.role",
	} {
		b := typed(text)
		require.True(t, b.Complete(want), text)
		require.True(t, strings.HasSuffix(" "+b.Text, " "+want+" "), b.Text)
	}
}

func TestASolutionReplacesOnlyTheOldOne(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"# Mine\nbudget 3": "# Mine\nbudget 3\n\nsolution\n  heal\n",
		"solution\r\n  crash 1\r\n\tcrash 2\r\n\r\nshortcut\n  crash 3\n": "solution\n  heal\n\r\nshortcut\n  crash 3\n",
	} {
		require.Equal(t, want, editor.WithSolution(text, []string{"heal"}))
	}
}

func TestTheTemplatesSuggestionsWork(t *testing.T) {
	t.Parallel()
	for _, suggestion := range []string{"allow once crash any", "allow restart any", "allow once propose leader set x 5", "allow tick-heartbeat leader", "allow drop MsgVote"} {
		require.Contains(t, web.ChallengeTemplate, suggestion)
		require.Empty(t, typed(web.ChallengeTemplate+suggestion).Error)
	}
	for _, condition := range []string{"S2.term = 3", "S2.copies(set x 5) = 1", "S2.value(x) = 5", "S2.value(x) = none", "S2.last > S3.last", "not S1.up", "S1.commit >= 2", "leaders = 2"} {
		require.Contains(t, web.ChallengeTemplate, condition)
		require.Empty(t, typed(web.ChallengeTemplate+"reach More | "+condition).Error)
	}
	withWrite := strings.NewReplacer("# propose", "propose", "# process-ready", "process-ready").Replace(web.ChallengeTemplate)
	require.Contains(t, typed(withWrite).Setup, "propose 1 set x 5\nprocess-ready 1\n")
	require.Empty(t, typed(strings.NewReplacer("# impossible", "impossible", "#   -", "  -", "#   +", "  +").Replace(web.ChallengeTemplate)).Error)
}
