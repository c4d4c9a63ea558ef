package find_test

import (
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/check"
	"glassraft/core/find"
	"glassraft/core/history"
	"glassraft/tools/suite"
)

// bruteForce plays a challenge as the page does. It shares nothing with the searches: it skips no move and merges no states.
type bruteForce struct {
	t *testing.T
	h *history.History
}

// isSolvable tries every sequence of moves from an attempt. The history is at the attempt's last event before and after.
func (b bruteForce) isSolvable(a *challenge.Attempt) bool {
	at := b.h.At()
	return a.Verdict() == challenge.Solved || slices.ContainsFunc(a.Moves(b.h), func(move challenge.Move) bool {
		next, err := a.Play(b.h, move.Text)
		if errors.Is(err, core.ErrNothingNew) { // The page leaves out the partition that is in place.
			return false
		}
		require.NoError(b.t, err)
		isSolvable := b.isSolvable(next)
		require.NoError(b.t, b.h.Seek(at))
		return isSolvable
	})
}

// playRandomly makes random moves until none is left. It returns them, and the one after which the goals were out of reach.
func playRandomly(t *testing.T, c *challenge.Challenge, random *rand.Rand) (moves []string, losingMove int) {
	h, err := history.New(c.Config(), func() core.Observer { return check.New() })
	require.NoError(t, err)
	a, err := c.Start(h)
	require.NoError(t, err)
	for choice := a.Moves(h); len(choice) > 0; choice = a.Moves(h) {
		next, err := a.Play(h, choice[random.IntN(len(choice))].Text)
		if errors.Is(err, core.ErrNothingNew) {
			continue
		}
		require.NoError(t, err)
		a = next
		if losingMove == 0 && !(bruteForce{t, h}).isSolvable(a) {
			losingMove = a.Count
		}
	}
	return a.Texts(), losingMove
}

func TestLosingMoveAgreesWithBruteForce(t *testing.T) {
	t.Parallel()
	const nodes = "challenge Try.\nadd-nodes 3 voters=(1,2,3)\n"
	for name, text := range map[string]string{ // Each can be solved.
		"stale votes": nodes + "reach Lead | leader = S1 and term = 2\n" +
			"allow 2 times campaign 1\nallow deliver 1>2 2>1\nallow once drop any\nbudget 5\n",
		"a goal to keep": nodes + "campaign 1\nstabilize\nreach Lead | leader = S2\nkeep Unaware | S1.role = leader\n" +
			"allow once campaign 2\nallow deliver any\nallow drop any\nbudget 4\n",
		"a restart": nodes + "campaign 1\nstabilize\nreach Without S3 | S2.commit = 2 and S3.last = 1\n" +
			"allow once propose 1 set x 5\nallow once crash (2,3)\nallow once restart any\nallow stabilize\nbudget 4\n",
		"partitions": nodes + "campaign 1\nstabilize\nreach Confirmed | S1.answer = ok\nreach Without S3 | S3.last = 1 and S2.term = 2\n" +
			"allow once propose 1 set x 5\nallow partition (1,3)\nallow heal\nallow once campaign 2\nallow stabilize\nbudget 5\n",
		"a goal about links": nodes + "reach Lead | leader = S1\nreach Apart | cut > 0 and S3.term = 1\n" +
			"allow once campaign (1,2)\nallow once crash 2\nallow partition (1,3)\nallow heal\nallow stabilize\nbudget 4\n",
		"the checker": "config without=one-vote\n" + nodes + "campaign 1\nreach Two | violated(Election Safety) > 0\n" +
			"allow once campaign 3\nallow deliver 1>2 3>2 2>any\nallow once drop 3>any\nbudget 6\n",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c, err := challenge.Parse("glassraft 1\n" + text)
			require.NoError(t, err)
			random, named := rand.New(rand.NewPCG(1, 2)), map[int]bool{}
			for range suite.Size(6, 25) {
				moves, want := playRandomly(t, c, random)
				got, err := find.LosingMove(c, moves, 0)
				require.NoError(t, err)
				require.Equal(t, want, got, "%q", moves)
				named[got] = true
			}
			require.Greater(t, len(named), 1, "the games differ")
		})
	}
}
