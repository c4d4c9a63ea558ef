package find

import (
	"flag"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/tools/suite"
	"glassraft/web"
)

var (
	deadEndCount = flag.Int("dead-ends", 1, "the number of random dead ends in each challenge of the course")
	deadEndWork  = flag.Int("dead-end-work", 300_000, "the limit of the search in each of them; 0 is that of the page")
)

func courseChallenge(t *testing.T, name string) *challenge.Challenge {
	t.Helper()
	i := slices.IndexFunc(web.Challenges(), func(c web.Challenge) bool { return c.Name == name })
	c, err := challenge.Parse(web.Challenges()[i].Text)
	require.NoError(t, err)
	return c
}

func TestLosingMove(t *testing.T) {
	t.Parallel()
	const (
		nodes      = "glassraft 1\nchallenge Try.\nadd-nodes 3 voters=(1,2,3)\nallow deliver any\nallow drop any\n"
		election   = nodes + "reach Lead | leader = S1\nallow once campaign 1\n"
		twoLeaders = "glassraft 1\nconfig without=one-vote\nchallenge Try.\nadd-nodes 3 voters=(1,2,3)\n" +
			"reach Two | violated(Election Safety) > 0\nallow once campaign 1\nallow once campaign 3\n" +
			"allow deliver MsgVote MsgVoteResp\nallow drop MsgVote\nbudget 7\n"
	)
	for name, row := range map[string]struct {
		text, moves   string
		workMax, want int
	}{
		"no move is left":        {election, "campaign 1; drop 1>2; deliver 1>3; drop 3>1", 0, 4},
		"an earlier move lost":   {election + "allow once campaign 2\n", "campaign 1; drop 1>2; drop 1>3; campaign 2", 0, 3},
		"the budget was tight":   {election + "budget 3\n", "campaign 1; drop 1>2; deliver 1>3", 0, 2},
		"a goal was broken":      {election + "keep Quiet | S2.term = 0\n", "campaign 1; deliver 1>2", 0, 2},
		"a goal needs a checker": {twoLeaders, "campaign 1; campaign 3; deliver 1>2; drop 3>2; drop 3>1", 0, 5},
		"still in reach":         {election, "campaign 1; drop 1>2", 0, 0},
		"solved":                 {election, "campaign 1; deliver 1>2; deliver 2>1", 0, 0},
		"never in reach":         {election + "budget 2\n", "campaign 1; drop 1>2", 0, 0},
		"too much work":          {election + "allow once campaign 2\n", "campaign 1; drop 1>2; drop 1>3; campaign 2", 50, 0},
		"a wrong solution":       {election + "budget 2\nsolution\n  campaign 1\n", "campaign 1; drop 1>2", 0, 0},
	} {
		c, err := challenge.Parse(row.text)
		require.NoError(t, err, name)
		move, err := LosingMove(c, strings.Split(row.moves, "; "), row.workMax)
		require.NoError(t, err, name)
		require.Equal(t, row.want, move, name)
	}
	c, err := challenge.Parse(election)
	require.NoError(t, err)
	_, err = LosingMove(c, []string{"crash 1"}, 0)
	require.ErrorIs(t, err, challenge.ErrNotAllowed)
}

func TestLosingMoveCountsChecksOfRecoveryAsWork(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nchallenge Try.\nadd-nodes 3 voters=(1,2,3)\nreach Lead | GUARD and leader = S1\n" +
		"allow once campaign 1\nallow deliver any\nallow drop any\nbudget 3\n"
	for name, row := range map[string]struct {
		guard         string
		workMax, want int
	}{
		"no check":            {"safe", 1000, 2},
		"a check each event":  {"recovers", 1000, 0},
		"enough work for all": {"recovers", 0, 2},
	} {
		c, err := challenge.Parse(strings.Replace(text, "GUARD", row.guard, 1))
		require.NoError(t, err, name)
		move, err := LosingMove(c, []string{"campaign 1", "drop 1>2", "deliver 1>3"}, row.workMax)
		require.NoError(t, err, name)
		require.Equal(t, row.want, move, name)
	}
}

// Dropping a message differs from never delivering it, because a quiet phase delivers what is left.
func TestAGoalAboutRecoveryIsSearchedWithDropsAndTheChecker(t *testing.T) {
	t.Parallel()
	c, err := challenge.Parse("glassraft 1\nchallenge Try.\nadd-nodes 1\nallow drop any\nreach Stuck | not recovers\n")
	require.NoError(t, err)
	g, err := newPositionGraph(c, 1)
	require.NoError(t, err)
	require.True(t, g.inFlightMatters)
	require.False(t, g.start.skipsChecker)
}

// After these moves, most of the budget is left, so the proof needs the most work.
func TestTheObviousDeadEndsAreNamed(t *testing.T) {
	suite.FullOnly(t, "it searches many challenges of the course")
	t.Parallel()
	for name, moves := range map[string][]string{
		"longest-log-loses": {"heal", "campaign 1", "stabilize"},
		"spare-part":        append([]string{"propose-conf-change 1 v4", "stabilize"}, slices.Repeat([]string{"propose 1 set x 5"}, 8)...),
	} {
		move, err := LosingMove(courseChallenge(t, name), moves, 0)
		require.NoError(t, err, name)
		require.Equal(t, 1, move, name)
	}
}

// The player waits for this proof, so it must stay well below the page's limit.
func TestAWriteThatEverybodyHasIsNamedWithLittleWork(t *testing.T) {
	suite.FullOnly(t, "it searches eight moves deep")
	t.Parallel()
	moves := append([]string{"propose 1 set x 5", "stabilize"}, slices.Repeat([]string{"campaign 2", "partition 1", "campaign 3", "heal"}, 2)...)
	move, err := LosingMove(courseChallenge(t, "anyone-will-do"), moves, losingMoveWorkMax/2)
	require.NoError(t, err)
	require.Equal(t, 2, move)
}

// randomDeadEnd returns random moves after which the player can't go on, or nil if they solve the challenge.
func randomDeadEnd(t *testing.T, c *challenge.Challenge, random *rand.Rand) []string {
	s, first, err := newSolver(c)
	require.NoError(t, err)
	a := first.attempt
	for moves := a.Moves(s.start); len(moves) > 0; moves = a.Moves(s.start) {
		if a, err = a.Make(s.start, moves[random.IntN(len(moves))]); err != nil {
			return nil
		}
	}
	if a.Verdict() == challenge.Solved {
		return nil
	}
	return a.Texts()
}

// isSolvableAfter reports whether a solution begins with some moves. It uses the search of Solve, which merges fewer
// states than LosingMove does, and plays what it finds.
func isSolvableAfter(t *testing.T, c *challenge.Challenge, moves []string, states int) bool {
	for i := range c.Solution {
		if a, _ := c.Replay(slices.Concat(moves, c.Solution[i:])); a.Verdict() == challenge.Solved {
			return true
		}
	}
	s, first, err := newSolver(c)
	require.NoError(t, err)
	s.workers = 1
	a, err := first.attempt.PlayAll(s.start, moves)
	require.NoError(t, err)
	from := &moveState{attempt: a, digest: s.digest(s.start, a)}
	found := s.search(t.Context(), from, ChallengeBounds{States: states}, nil)
	a, err = c.Replay(found.Solution)
	require.NoError(t, err)
	return a.Verdict() == challenge.Solved
}

func TestGoingBackBeforeTheLosingMoveLeadsToASolution(t *testing.T) {
	suite.FullOnly(t, "it searches many challenges of the course")
	t.Parallel()
	named, total := 0, 0
	for _, listed := range web.Challenges() {
		c, random := courseChallenge(t, listed.Name), rand.New(rand.NewPCG(1, uint64(listed.Number)))
		isInSample := suite.IsLong() || listed.Number%4 == 0
		if c.Quiz != nil || !isInSample {
			continue
		}
		for range *deadEndCount {
			moves := randomDeadEnd(t, c, random)
			if moves == nil {
				continue
			}
			move, err := LosingMove(c, moves, *deadEndWork)
			require.NoError(t, err)
			if c.IsImpossible() {
				require.Zero(t, move, listed.Name)
				continue
			}
			total++
			if move == 0 {
				t.Logf("%s: gave up on %q", listed.Name, moves)
				continue
			}
			named++
			require.True(t, isSolvableAfter(t, c, moves[:move-1], 0), "%s: before move %d of %q", listed.Name, move, moves)
			require.False(t, isSolvableAfter(t, c, moves[:move], 1000), "%s: after move %d of %q", listed.Name, move, moves)
		}
	}
	t.Logf("a move was named in %d of %d dead ends", named, total)
	require.Greater(t, named, total*2/3)
}
