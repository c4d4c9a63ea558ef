package challenge_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/pagetest"
)

// searches returns the results that the page has sent to the worker since the last call; "" stops a search.
func searches(m *app.Model) (results []string) {
	for _, request := range m.Window.TakeRequests() {
		if search, is := request.(browser.FindLosingMove); is {
			results = append(results, search.Result)
		}
	}
	return results
}

func TestADeadEndIsSearchedOnceAndItsAnswerMarksOnlyItsMoves(t *testing.T) {
	t.Parallel()
	m := pagetest.InChallenge(t, "campaign 1")
	s := m.Challenges.Mode()
	require.Empty(t, searches(m))

	pagetest.MakeMoves(t, m, "crash 2")
	first := searches(m)
	require.Len(t, first, 1)
	sent, err := challenge.Parse(first[0])
	require.NoError(t, err)
	require.Equal(t, []string{"campaign 1", "crash 2"}, sent.Result.Lines)
	require.Equal(t, s.Challenge.Solution, sent.Solution)

	pagetest.Press(t, m, action.UndoMove)
	pagetest.Press(t, m, action.RedoMove)
	require.Empty(t, searches(m), "the moves are the same")

	pagetest.Press(t, m, action.UndoMove)
	pagetest.MakeMoves(t, m, "campaign 3", "crash 2")
	second := searches(m)
	require.Len(t, second, 2)
	require.Empty(t, second[0], "another move stops the first search")
	pagetest.Send(t, m, app.LosingMoveFound{Result: first[0], Move: 2})
	require.Zero(t, s.LosingMove(), "the answer is about other moves")
	pagetest.Send(t, m, app.LosingMoveFound{Result: second[1], Move: 3})
	require.Equal(t, 3, s.LosingMove())

	pagetest.Click(t, m, action.GoToMove, "2")
	require.Equal(t, 3, s.LosingMove(), "the move can still be redone")
	pagetest.MakeMoves(t, m, "deliver 1>2")
	require.Zero(t, s.LosingMove())
}

// almostLost returns a page on which "Anyone will do" was lost at move 2, and four moves are left.
func almostLost(t *testing.T) (m *app.Model, lastMoves []string) {
	m = inChallenge(t, "anyone-will-do", "propose 1 set x 5", "stabilize", "campaign 2", "partition 1", "campaign 3")
	require.Empty(t, searches(m))
	pagetest.MakeMoves(t, m, "heal")
	return m, []string{"campaign 2", "partition 1", "campaign 3", "heal"}
}

func TestTheLosingMoveIsSearchedEarlyAndNamedAfterTheLastMove(t *testing.T) {
	t.Parallel()
	m, lastMoves := almostLost(t)
	s, sent := m.Challenges.Mode(), searches(m)
	require.Len(t, sent, 1)
	pagetest.MakeMoves(t, m, lastMoves[0])
	pagetest.Send(t, m, app.LosingMoveFound{Result: sent[0], Move: 2})
	for _, move := range lastMoves[1:] {
		require.Zero(t, s.LosingMove(), "the player can still move")
		pagetest.MakeMoves(t, m, move)
	}
	require.Equal(t, 2, s.LosingMove())

	pagetest.Press(t, m, action.UndoMove)
	pagetest.MakeMoves(t, m, "stabilize")
	require.Equal(t, 2, s.LosingMove(), "another last move changes nothing")
	require.Empty(t, searches(m))
}

func TestAnEarlySearchWithoutAnAnswerIsFollowedByAnother(t *testing.T) {
	t.Parallel()
	m, lastMoves := almostLost(t)
	pagetest.MakeMoves(t, m, lastMoves...)
	early := searches(m)
	require.Len(t, early, 1)
	pagetest.Send(t, m, app.LosingMoveFound{Result: early[0]})
	last := searches(m)
	require.Len(t, last, 1)
	sent, err := challenge.Parse(last[0])
	require.NoError(t, err)
	require.Len(t, sent.Result.Lines, 10)
	pagetest.Send(t, m, app.LosingMoveFound{Result: last[0]})
	require.Empty(t, searches(m))
}

func TestLeavingAChallengeStopsItsSearch(t *testing.T) {
	t.Parallel()
	m := pagetest.InChallenge(t, "crash 2")
	result := searches(m)[0]
	pagetest.Press(t, m, action.StartOver)
	require.Equal(t, []string{""}, searches(m))
	pagetest.Send(t, m, app.LosingMoveFound{Result: result, Move: 1})
}

func TestWithoutTheWorkerThePlayerAsksForTheSearch(t *testing.T) {
	t.Parallel()
	m := pagetest.InChallenge(t, "campaign 1", "crash 2")
	s, sent := m.Challenges.Mode(), searches(m)
	require.False(t, s.OffersSearch())
	pagetest.Send(t, m, app.LosingMoveFound{Result: sent[0], DidNotRun: true})
	require.True(t, s.OffersSearch())
	require.Empty(t, searches(m))

	pagetest.Press(t, m, action.FindLosingMove)
	require.Contains(t, m.Window.TakeRequests(), browser.FindLosingMove{Result: sent[0], IsAsked: true})
	require.False(t, s.OffersSearch())
}
