package find_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/find"
)

func TestSolve(t *testing.T) {
	t.Parallel()
	const (
		nodes     = "challenge Try.\nadd-nodes 3 voters=(1,2,3)\nallow deliver MsgVote MsgVoteResp\nallow drop any\n"
		twoOfTerm = nodes + "reach Two | violated(Election Safety) > 0\nallow once campaign 1\nallow once campaign 3\nallow once crash 2\nallow restart 2\n"
	)
	for name, row := range map[string]struct {
		text  string
		moves int // of the shortest solution; 0 if there is none
	}{
		"an election":      {nodes + "reach Lead | leader = S2\nallow campaign any\n", 3},
		"a small budget":   {nodes + "reach Lead | leader = S2\nallow campaign any\nbudget 2\n", 0},
		"a goal to keep":   {nodes + "reach Lead | leader = S2\nkeep Quiet | S1.term = 0 and S3.term = 0\nallow once campaign any\n", 0},
		"a forgotten vote": {"config break=vote-not-persisted\n" + twoOfTerm, 8},
		"a saved vote":     {twoOfTerm, 0},
		"a needed drop":    {nodes + "reach Stand | in-flight = 2\nreach Alone | in-flight = 0 and S1.term = 0 and S3.term = 0\nallow once campaign 2\n", 3},
		"time that adds up": {
			nodes + "set-randomized-election-timeout 1 timeout=160\nreach Stand | term = 1\nallow tick 1 count=50\n", 4,
		},
	} {
		c, err := challenge.Parse("glassraft 1\n" + row.text)
		require.NoError(t, err, name)
		result, err := find.Solve(t.Context(), c, find.ChallengeBounds{Moves: 30}, nil)
		require.NoError(t, err, name)
		require.Len(t, result.Solution, row.moves, name)
		require.Equal(t, row.moves == 0, result.All, name)
		a, err := c.Replay(result.Solution)
		require.NoError(t, err, name)
		require.Equal(t, row.moves > 0, a.Verdict() == challenge.Solved, name)
	}
}

func TestSolveSaysHowFarItGot(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nchallenge Try.\nadd-nodes 3 voters=(1,2,3)\nreach Lead | leader = S3\nallow deliver MsgVote\n"
	for name, row := range map[string]struct {
		lines  string
		bounds find.ChallengeBounds
		want   find.ChallengeSearch
	}{
		"no new state": {"allow once campaign 1\n", find.ChallengeBounds{}, find.ChallengeSearch{States: 5, Depth: 4, All: true, Closed: true}},
		"the budget":   {"allow once campaign 1\nbudget 2\n", find.ChallengeBounds{}, find.ChallengeSearch{States: 4, Depth: 2, All: true}},
		"few moves":    {"allow once campaign 1\n", find.ChallengeBounds{Moves: 2}, find.ChallengeSearch{States: 4, Depth: 2}},
		"few states":   {"allow campaign 1\n", find.ChallengeBounds{States: 3}, find.ChallengeSearch{States: 5, Depth: 2}},
	} {
		c, err := challenge.Parse(text + row.lines)
		require.NoError(t, err, name)
		result, err := find.Solve(t.Context(), c, row.bounds, nil)
		require.NoError(t, err, name)
		require.Equal(t, row.want, result, name)
	}
}

// On a link that loses messages, the second heartbeat can arrive although the first has left the cluster as it was.
func TestSolveRetriesOnALossyLink(t *testing.T) {
	t.Parallel()
	c, err := challenge.Parse("glassraft 1\nchallenge Try.\nadd-nodes 2 voters=(1,2)\ncampaign 1\nstabilize\nforget-leader 2\nlink 1 2 loss=80%\n" +
		"reach Heard | S2.leader = S1\nallow tick-heartbeat 1\nallow deliver 1>2\n")
	require.NoError(t, err)
	result, err := find.Solve(t.Context(), c, find.ChallengeBounds{Moves: 30}, nil)
	require.NoError(t, err)
	require.Greater(t, len(result.Solution), 2)
}

func TestSolveIsNotCompleteIfAMoveFails(t *testing.T) {
	t.Parallel()
	c, err := challenge.Parse("glassraft 1\nchallenge Try.\nadd-nodes 3 voters=(1,2,3)\nreach Late | time >= 900s\nallow once run for 1000s\n")
	require.NoError(t, err)
	result, err := find.Solve(t.Context(), c, find.ChallengeBounds{Workers: 1}, nil)
	require.NoError(t, err)
	require.ErrorIs(t, result.Skipped, core.ErrLimit)
	require.False(t, result.All || result.Closed)
}
