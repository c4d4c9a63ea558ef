package lessons_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/find"
	"glassraft/tools/suite"
)

// controls has an edit for each impossible challenge that takes away what makes it impossible. The same search must then find a
// solution, which shows that the goals can be met and that the allowed moves would be enough.
var controls = map[string]struct{ old, new, words string }{
	"photo-finish":     withoutRule("one-vote"),
	"crowns-for-all":   {"reach S3 wins", "crash 3\nrestart 3 without=majority-vote\nreach S3 wins", "without `majority-vote`"},
	"outsider":         withoutRule("vote-log-check"),
	"same-ending":      withoutRule("consistency-check"),
	"applied-and-gone": {"config ", "config without=own-term-commit ", "without `own-term-commit`"},
	"regular-customer": {"@anna/1 ", "", "without the session"},
	"late-edition":     withoutRule("read-majority"),
	"heckler":          {"prevote=true", "prevote=false", "without PreVote"},
	"ballot-stuffing":  {"without=one-vote", "without=vote-log-check", "without `vote-log-check`"},
}

func withoutRule(name string) struct{ old, new, words string } {
	return struct{ old, new, words string }{"glassraft 1\n", "glassraft 1\nconfig without=" + name + "\n", "without `" + name + "`"}
}

// Teachers are told to let find look further than play -lesson does.
func TestNoChallengeHasAShorterSolution(t *testing.T) {
	suite.FullOnly(t, "searches thousands of states")
	t.Parallel()
	for _, c := range challengesWithMoves(t) {
		if c.parsed.IsImpossible() {
			continue
		}
		t.Run(c.Name, func(t *testing.T) {
			t.Parallel()
			bounds := find.ChallengeBounds{Moves: len(c.parsed.Solution) - 1, States: 10_000}
			searched, err := find.Solve(t.Context(), c.parsed, bounds, nil)
			require.NoError(t, err)
			require.Nil(t, searched.Solution)
		})
	}
}

// Each impossible challenge is searched to the end, without its budget.
func TestNoMovesSolveAnImpossibleChallenge(t *testing.T) {
	suite.FullOnly(t, "searches thousands of states")
	t.Parallel()
	budget := regexp.MustCompile(`(?m)^budget .*\n`)
	for _, c := range challengesWithMoves(t) {
		if !c.parsed.IsImpossible() {
			continue
		}
		t.Run(c.Name, func(t *testing.T) {
			t.Parallel()
			bounds := find.ChallengeBounds{States: 20_000}
			searched, err := find.Solve(t.Context(), parseChallenge(t, budget.ReplaceAllString(c.Text, "")), bounds, nil)
			require.NoError(t, err)
			require.Nil(t, searched.Solution)
			require.True(t, searched.Closed, "the search stopped after %d states: allow fewer moves", searched.States)

			control, listed := controls[c.Name]
			require.True(t, listed, "add the challenge to controls")
			weakened, err := find.Solve(t.Context(), parseChallenge(t, strings.ReplaceAll(c.Text, control.old, control.new)), bounds, nil)
			require.NoError(t, err)
			require.NotEmpty(t, weakened.Solution, control.words)
			t.Logf("%d states; %s, %d moves solve it", searched.States, control.words, len(weakened.Solution))
		})
	}
}
