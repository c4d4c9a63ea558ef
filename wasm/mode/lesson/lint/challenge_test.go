package lint_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/mode/lesson/lint"
)

func lintChallenge(t *testing.T, text string, statesMax int) string {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err)
	return withAdvice(t, lint.Challenge(t.Context(), file, statesMax))
}

func TestMistakesInAChallengeAreFound(t *testing.T) {
	t.Parallel()
	const (
		solution = "solution\n  campaign 1\n  deliver 1>2\n  deliver 2>1\n"
		good     = `glassraft 1
config seed=1
challenge Elect S1.
add-nodes 3 voters=(1,2,3)
reach S1 leads | leader = S1
keep S3 sleeps | S3.term = 0
allow campaign 1
allow deliver any
budget 4
impossible
  - it is too slow.
    why Time stands still.
  - it is too fast.
    why It isn't.
shortcut
  campaign 1
` + solution
	)
	require.Empty(t, lintChallenge(t, good, 500))
	for name, row := range map[string]struct {
		edits []string // pairs of an old and a new text
		want  string
	}{
		"no goal":                {[]string{"reach S1 leads | leader = S1\n", ""}, "has no reach line"},
		"a budget beyond reason": {[]string{"budget 4", "budget 999"}, "line 9: budget: 999 is out of range"},
		"a start that fails":     {[]string{"budget 4", "expect term = 7"}, "line 9: "},
		"a goal for free":        {[]string{"leader = S1", "up = 3"}, `line 5: the goal "S1 leads" is already true before the first move`},
		"a lost cause":           {[]string{"S3.term = 0", "S3.term = 1"}, `line 6: the goal "S3 sleeps" is already false before the first move`},
		"no first move":          {[]string{"allow campaign 1", "allow restart 1"}, "line 7: none of the allowed moves is possible"},
		"no solution":            {[]string{solution, ""}, "line 3: the challenge has no solution block"},
		"a short solution":       {[]string{"  deliver 2>1\n", ""}, `line 17: the solution doesn't work, because it never reaches the goal "S1 leads"`},
		"a careless solution":    {[]string{"1>2\n  deliver 2>1", "1>3"}, `move 2 breaks the goal "S3 sleeps"`},
		"a wrong move":           {[]string{"deliver 2>1", "deliver 3>1"}, `move 3: "deliver 3>1" is not a possible move: the choice is campaign 1; deliver 1>3; deliver 2>1`},
		"a small budget":         {[]string{"budget 4", "budget 2"}, "the budget is spent"},
		"a shortcut that works":  {[]string{"shortcut\n  campaign 1\n", "shortcut" + solution[len("solution"):]}, "line 15: the shortcut solves the challenge"},
		"a broken shortcut":      {[]string{"shortcut\n  campaign 1", "shortcut\n  crash 1"}, `line 15: the shortcut fails at move 1: "crash 1" is not a possible move`},
		"no explanation":         {[]string{"    why It isn't.\n", ""}, `line 10: the reason "it is too fast." has no explanation`},
		"two right reasons":      {[]string{"  - it", "  + it"}, "2 reasons are marked with +"},
		"both":                   {[]string{"- it is too fast", "+ it is too fast"}, "line 17: the challenge has a solution, but a + marks it"},
		"a false claim":          {[]string{"- it is too fast", "+ it is too fast", solution, ""}, "these moves solve it: campaign 1; deliver 1>2; deliver 2>1"},
		"a detour":               {[]string{"solution\n", "solution\n  cut 1 3\n", "budget 4", "allow cut 1 3"}, "line 17: the solution has 4 moves, but this one has only 3: campaign 1; "},
		"unsent work":            {[]string{"budget 4", "campaign 2"}, "line 3: the setup ends before S2 has saved its changes and sent its messages"},
		"a result":               {[]string{"shortcut", "result Kim"}, "line 15: this result block is a player's submission"},
		"an idle switch":         {[]string{"seed=1", "without=one-vote"}, "line 17: the solution also works with all rules on"},
		"an idle bug":            {[]string{"(1,2,3)", "(1,2,3) break=vote-not-persisted"}, "line 17: the solution also works with all rules on"},
		"a spoilt start":         {[]string{"seed=1", "without=majority-vote", "budget 4", "campaign 2\nprocess-ready 2"}, "line 3: the setup already exploits the switched-off rule"},
	} {
		faults := lintChallenge(t, strings.NewReplacer(row.edits...).Replace(good), 500)
		require.Contains(t, faults, row.want, name)
	}
}

func TestAnUnfinishedSearchProvesNothing(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nchallenge Elect two.\nadd-nodes 3 voters=(1,2,3)\nreach Two lead | leaders = 2 and term = 1\n" +
		"allow once campaign any\nallow deliver any\nbudget 6\nimpossible\n  + each node votes once.\n    why Majorities overlap.\n  - of luck.\n    why No.\n"
	require.Contains(t, lintChallenge(t, text, 5), "line 8: not proved")
	require.Empty(t, lintChallenge(t, text, lint.FullStatesMax))
}

func TestTheEditorSaysWhatItHasNotProved(t *testing.T) {
	suite.FullOnly(t, "searches thousands of states")
	t.Parallel()
	text, err := os.ReadFile("../../../../web/challenges/size-matters.txt")
	require.NoError(t, err)
	start, _, _ := strings.Cut(string(text), "\nsolution")
	answer, err := lint.JSON(strings.Replace(start, "\n  - ", "\n  + ", 1))
	require.NoError(t, err)
	require.Contains(t, string(answer), "not proved")
}
