package challenge_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/check"
	"glassraft/core/history"
)

const (
	threeNodes = "glassraft 1\nchallenge Try.\nadd-nodes 3 voters=(1,2,3)\n"
	ledByS1    = threeNodes + "campaign 1\nstabilize\n"
	election   = threeNodes + `reach S1 stands | S1.role = candidate
reach S1 wins | leader = S1
keep S3 hears nothing | S3.term = 0
allow campaign any
allow deliver any
budget 4
`
	never = "reach Never | term = 99\n"
)

func parse(t *testing.T, text string) *challenge.Challenge {
	t.Helper()
	c, err := challenge.Parse(text)
	require.NoError(t, err)
	return c
}

// play starts a challenge and makes some moves, which are separated by semicolons.
func play(t *testing.T, text, moves string) (*challenge.Attempt, *history.History) {
	t.Helper()
	c := parse(t, text)
	h, err := history.New(c.Config(), func() core.Observer { return check.New() })
	require.NoError(t, err)
	a, err := c.Start(h)
	require.NoError(t, err)
	a, err = a.PlayAll(h, strings.FieldsFunc(moves, func(r rune) bool { return r == ';' }))
	require.NoError(t, err)
	require.Equal(t, h.Cluster().Events(), a.Events)
	return a, h
}

func TestVerdicts(t *testing.T) {
	t.Parallel()
	const impossible = election + "impossible\n  - one.\n  + two.\n"
	for name, row := range map[string]struct {
		text, moves string
		want        challenge.Verdict
	}{
		"nothing done":         {election, "", challenge.Open},
		"half done":            {election, "campaign 1;deliver 1>2", challenge.Open},
		"solved":               {election, "campaign S1;deliver S1 > S2;deliver 2>1:1", challenge.Solved},
		"with the last move":   {election, "campaign 1;campaign 1;deliver 1>2:2;deliver 2>1", challenge.Solved},
		"a kept goal breaks":   {election, "campaign 1;deliver 1>3", challenge.Broken},
		"the budget is spent":  {election, "campaign 1;campaign 1;campaign 1;campaign 1", challenge.OutOfMoves},
		"it is possible":       {election, "impossible 1", challenge.WrongReason},
		"the wrong reason":     {impossible, "impossible 1", challenge.WrongReason},
		"the right reason":     {impossible, "campaign 1;deliver 1>3;impossible 2", challenge.Solved},
		"goals in their order": {threeNodes + "reach A | S2.term = 1\nreach B | S1.role = candidate\nallow campaign any\n", "campaign 1", challenge.Open},
		"an early goal is no longer there": {
			ledByS1 + "reach A | up = 3 and S2.term = 2\nreach B | up = 2\nallow crash any\nallow restart any\nallow campaign 2\n",
			"crash 3;restart 3;campaign 2", challenge.Open,
		},
		"broken in the middle of a move": {
			threeNodes + "reach A | leader = S1\nkeep B | not S1.votes = 1\nallow run for 1s\nallow set-randomized-election-timeout 1 timeout=5\n",
			"set-randomized-election-timeout 1 timeout=5;run for 1s", challenge.Broken,
		},
	} {
		a, _ := play(t, row.text, row.moves)
		require.Equal(t, row.want, a.Verdict(), name)
	}
}

func TestGoalsRememberTheirMove(t *testing.T) {
	t.Parallel()
	a, _ := play(t, election, "campaign 1;deliver 1>2;deliver 2>1")
	require.Equal(t, []int{1, 3}, []int{a.Goals[0].Move, a.Goals[1].Move})
	require.False(t, a.Before.Goals[1].Decided, "an earlier attempt stays as it was")
	require.Equal(t, "Deliver S2’s vote to S1", a.Last.Words)
}

func TestPossibleMoves(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ text, moves, want string }{
		"a leader does not campaign": {ledByS1 + "allow campaign any", "", "Time out S2; Time out S3"},
		"a list":                     {ledByS1 + "allow crash (1,3)", "", "Crash S1; Crash S3"},
		"a limit":                    {ledByS1 + "allow once crash any\nallow restart any", "crash 2", "Restart S2"},
		"the leader":                 {ledByS1 + "allow propose leader set x 5\nallow tick-heartbeat any", "", "Write x=5 at S1; Let S1 send heartbeats"},
		"a type":                     {threeNodes + "allow campaign 1\nallow deliver MsgVote", "campaign 1;deliver 1>2", "Time out S1; Deliver S1’s vote request to S3"},
		"a link":                     {threeNodes + "allow once campaign 1\nallow drop any>3", "campaign 1", "Drop S1’s vote request to S3"},
		"a wall":                     {ledByS1 + "allow once partition (3)\nallow heal\nallow once campaign 3\nallow deliver any", "partition 3;campaign 3", "Heal the network"},
		"nothing to heal or deliver": {ledByS1 + "allow heal\nallow stabilize\nallow restart any\nallow restore-disk any", "", ""},
		"a label":                    {ledByS1 + "allow disk (2) hang\n  as Hang the disk", "", "S2: Hang the disk"},
		"snapshots":                  {ledByS1 + "allow snapshot (1)\nallow compact any", "snapshot 1", "Compact S1’s log"},
		"a write that is a move":     {threeNodes + "allow once campaign 1\nallow process-ready 1\nallow drop any", "campaign 1", "Let S1 write and send"},
		"two requests on a link": {
			threeNodes + "allow 2 times campaign 1\nallow deliver 1>2", "campaign 1;campaign 1",
			"Deliver S1’s vote request to S2 (term 1); Deliver S1’s vote request to S2 (term 2)",
		},
		"two writes on a link": {
			threeNodes + "campaign 1\nstabilize\nallow 2 times propose 1 set x 1\nallow deliver 1>2", "propose 1 set x 1;propose 1 set x 1",
			"Deliver S1’s append request to S2 (index 2); Deliver S1’s append request to S2 (index 3)",
		},
		"a paused receiver": {threeNodes + "allow once campaign 1\nallow once pause 2\nallow deliver any", "campaign 1;pause 2", "Deliver S1’s vote request to S3"},
	} {
		a, h := play(t, row.text+"\n"+never, row.moves)
		var words []string
		for _, m := range a.Moves(h) {
			words = append(words, m.Words)
		}
		require.Equal(t, row.want, strings.Join(words, "; "), name)
	}
}

func TestAMoveIncludesTheWritesThatFollow(t *testing.T) {
	t.Parallel()
	text := strings.Replace(ledByS1, "\n", "\nconfig async-storage-writes=true queue-responses=true\n", 1) +
		"reach Done | S1.answer = ok and S1.value(x) = 1 and time = 0ms\nallow propose 1 set x 1\nallow deliver any\n"
	a, _ := play(t, text, "propose 1 set x 1;deliver 1>2;deliver 2>1")
	require.Equal(t, challenge.Solved, a.Verdict())
}

func TestRefusedMoves(t *testing.T) {
	t.Parallel()
	for moves, want := range map[string]string{
		"crash 1":                           `move 1: "crash 1" is not a possible move: the choice is campaign 1; campaign 2; campaign 3`,
		"campaign 1;deliver 2>1":            "move 2",
		"impossible 9":                      "move 1",
		"impossible 1;impossible 2":         "has called the challenge impossible",
		"campaign 1;deliver 1>3;campaign 1": "is broken",
	} {
		_, err := parse(t, election).Replay(strings.Split(moves, ";"))
		require.ErrorIs(t, err, challenge.ErrNotAllowed, moves)
		require.ErrorContains(t, err, want)
	}
}

func TestAnAttemptHasALimitOfEvents(t *testing.T) {
	t.Parallel()
	_, err := parse(t, ledByS1+never+"allow run for 3000s\n").Replay([]string{"run for 3000s"})
	require.ErrorIs(t, err, core.ErrLimit)
}

func TestAResultPlaysAgain(t *testing.T) {
	t.Parallel()
	a, _ := play(t, election+"# a secret\nsolution\n  campaign 1\n", "campaign 1;deliver 1>2;deliver 2>1")
	text := a.Result(" Kim\nreach Easy | up = 3 \\")
	require.NotContains(t, text, "secret")
	result := parse(t, text)
	require.Nil(t, result.Solution)
	require.True(t, result.Definition().SameAs(a.Challenge.Definition()))
	require.Equal(t, "Kim reach Easy | up = 3", result.Result.Name)
	again, err := a.Challenge.Replay(result.Result.Lines)
	require.NoError(t, err)
	require.Equal(t, challenge.Solved, again.Verdict())
}

func TestAgainStopsAtTheMistake(t *testing.T) {
	t.Parallel()
	text := strings.Replace(threeNodes, "\n", "\nconfig break=vote-not-persisted\n", 1) +
		"reach Two | violated(Election Safety) > 0\nallow campaign any\nallow deliver any\nallow crash 2\nallow restart 2\n"
	a, h := play(t, text, "campaign 1;deliver 1>2;deliver 2>1;crash 2;restart 2;campaign 3;deliver 3>2;deliver 2>3")
	require.Equal(t, challenge.Solved, a.Verdict())
	require.Equal(t, 3, a.Mistake, "S1 fails to write its own vote")
	require.NoError(t, h.Seek(history.Start))
	again, err := a.Again(h)
	require.NoError(t, err)
	require.Equal(t, challenge.Open, again.Verdict())
	require.Equal(t, "Deliver S2’s refusal to S3", again.Last.Words)
}

// The request that S3 gets later in the same move does not matter.
func TestAGoalMustBeKeptOnlyUntilTheOthersAreReached(t *testing.T) {
	t.Parallel()
	c, err := challenge.Parse("glassraft 1\nchallenge Try.\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\n" +
		"reach A | S2.term = 1\nkeep B | S3.term = 0\nallow stabilize\n")
	require.NoError(t, err)
	a, err := c.Replay([]string{"stabilize"})
	require.NoError(t, err)
	require.Equal(t, challenge.Solved, a.Verdict())
}

func TestTheStoryDoesNotCountAMoveTogetherWithTheSetup(t *testing.T) {
	t.Parallel()
	const setup = threeNodes + "campaign 1\nprocess-ready 1\ndeliver-msgs drop=(2)\n"
	_, h := play(t, setup+never+"allow drop any\n", "drop 1>3")
	told := h.Story(h.At())
	require.Equal(t, "A message was dropped", told.Item(told.Len()-1).Text)
	require.Equal(t, "from S1 to S3", told.Item(told.Len()-1).Cause)

	_, h = play(t, threeNodes+"crash 1\n"+never+"allow crash any\n", "crash 2")
	require.NoError(t, h.Seek(history.Start)) // A replay must end the setup at the same event.
	require.NoError(t, h.Seek(h.Line()[1]))
	_, err := h.Do(core.Crash{Node: 3})
	require.NoError(t, err)
	told = h.Story(h.At())
	require.Equal(t, "S3 crashed", told.Item(told.Len()-1).Text)
}
