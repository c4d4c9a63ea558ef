package editor_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/wasm/mode/lesson/editor"
	"glassraft/web"
)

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
		"solution\n  # Mine\n  crash 1\n":                                 "solution\n  heal\n  # Mine\n",
	} {
		require.Equal(t, want, editor.WithSolution(text, []string{"heal"}))
	}
}

func parsed(t *testing.T, text string) *challenge.Challenge {
	t.Helper()
	c, err := challenge.Parse(text)
	require.NoError(t, err)
	return c
}

func TestTheTemplatesSuggestionsWork(t *testing.T) {
	t.Parallel()
	for _, suggestion := range []string{"allow once crash any", "allow restart any", "allow once propose leader set x 5", "allow tick-heartbeat leader", "allow drop MsgVote"} {
		require.Contains(t, web.ChallengeTemplate, suggestion)
		parsed(t, web.ChallengeTemplate+suggestion)
	}
	for _, condition := range []string{"S2.term = 3", "S2.copies(set x 5) = 1", "S2.value(x) = 5", "S2.value(x) = none", "S2.last > S3.last", "not S1.up", "S1.commit >= 2", "leaders = 2"} {
		require.Contains(t, web.ChallengeTemplate, condition)
		parsed(t, web.ChallengeTemplate+"reach More | "+condition)
	}
	withWrite := strings.NewReplacer("# propose", "propose", "# process-ready", "process-ready").Replace(web.ChallengeTemplate)
	require.Contains(t, parsed(t, withWrite).Text(), "propose 1 set x 5\nprocess-ready 1\n")
	parsed(t, strings.NewReplacer("# impossible", "impossible", "#   -", "  -", "#   +", "  +").Replace(web.ChallengeTemplate))
}
