package findcmd

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

const smallChallenge = `glassraft 1
title Quietly
challenge Elect S1.
add-nodes 3 voters=(1,2,3)
reach S1 leads | leader = S1
keep S3 sleeps | S3.term = 0
allow once campaign 1
allow deliver MsgVote MsgVoteResp
`

func TestFindSolvesAChallenge(t *testing.T) {
	t.Parallel()
	file := written(t, smallChallenge)
	never := written(t, smallChallenge+"keep S2 sleeps | S2.term = 0\n")
	for name, row := range map[string]struct {
		args      []string
		status    int
		out, errs string
	}{
		"a solution":       {[]string{file}, cli.StatusFailed, "solution\n  campaign 1\n  deliver 1>2\n  deliver 2>1\n", "solved in 3 moves, and never in fewer"},
		"of the course":    {[]string{"elect-s1"}, cli.StatusFailed, "solution\n  campaign 1\n  deliver 1>2\n  deliver 2>1\n", "solved in 3 moves"},
		"too shallow":      {[]string{file, "-depth", "2"}, cli.StatusOK, "", "no solution within 2 moves (4 states). The search was not complete"},
		"none at all":      {[]string{never}, cli.StatusOK, "", "no solution with any number of moves. The search was complete"},
		"none in budget":   {[]string{written(t, smallChallenge+"budget 2\n")}, cli.StatusOK, "", "no solution within the budget of 2 moves. The search was complete"},
		"without a rule":   {[]string{never, "-config", "without=majority-vote"}, cli.StatusFailed, "solution\n  campaign 1\n", "solved in 1 move,"},
		"one core":         {[]string{file, "-cores", "1", "-depth", "2"}, cli.StatusOK, "", "no solution within 2 moves"},
		"too few cores":    {[]string{file, "-cores", "-1"}, cli.StatusUsage, "", "-cores must be from 0 to"},
		"a failing move":   {[]string{written(t, smallChallenge+"budget 1\nallow add-nodes 25\n")}, cli.StatusUndecided, "", "not complete, because a move could not be tried: add-nodes 25"},
		"a lesson":         {[]string{"first-election"}, cli.StatusUsage, "", "the script is not a challenge"},
		"a condition":      {[]string{file, "safe"}, cli.StatusUsage, "", "-challenge takes no condition"},
		"another flag":     {[]string{file, "-runs", "2"}, cli.StatusUsage, "", "no flag other than -depth, -config and -cores"},
		"a negative depth": {[]string{file, "-depth", "-1"}, cli.StatusUsage, "", "-depth must be 0 or more, but is -1"},
	} {
		status, out, errs := found(t, append([]string{"-challenge"}, row.args...)...)
		require.Equal(t, row.status, status, "%s: %s", name, errs)
		require.Equal(t, row.out, out, name)
		require.Contains(t, errs, row.errs, name)
	}
}
