package draw_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/web"
)

// atDeadEnd returns a page after five moves that leave no other, and a function that gives it the worker's answer.
func atDeadEnd(t *testing.T) (m *app.Model, answer func(move int)) {
	m = pagetest.Page(t, 3)
	require.NoError(t, m.Load("glassraft 1\nchallenge Elect S1.\nadd-nodes 3 voters=(1,2,3)\nreach S1 leads | leader = S1\n"+
		"allow once campaign 1\nallow once crash 1\nallow once crash 3\nallow deliver 1>2 2>1\n"))
	pagetest.MakeMoves(t, m, "campaign 1", "crash 1", "crash 3", "deliver 1>2", "deliver 2>1")
	var result string
	for _, request := range m.Window.TakeRequests() {
		if search, is := request.(browser.FindLosingMove); is {
			result = search.Result
		}
	}
	return m, func(move int) { pagetest.Send(t, m, app.LosingMoveFound{Result: result, Move: move}) }
}

func withTestID(m *app.Model, id string) (args []string) {
	for _, e := range scenetest.WithAttr(scene.Draw(m), "data-testid", id) {
		args = append(args, scenetest.Attr(e, "data-arg"))
	}
	return args
}

func TestADeadEndLooksTheSameUntilAMoveIsNamed(t *testing.T) {
	t.Parallel()
	m, answer := atDeadEnd(t)
	searching := scenetest.Outline(m, ui.RootChallengePanel)
	require.Contains(t, searching, "Dead end: no move is left")
	require.Contains(t, searching, "Hand in as homework")
	answer(0)
	require.Equal(t, searching, scenetest.Outline(m, ui.RootChallengePanel))

	answer(2)
	require.Contains(t, scenetest.TextIn(scene.Draw(m), "challenge.made.2"), "After this move, the goal was out of reach.")
	require.Equal(t, []string{"1"}, withTestID(m, "challenge-go-back"))
	require.Len(t, scenetest.WithAttr(scene.Draw(m), "data-focus", ""), 1)

	pagetest.Click(t, m, action.GoToMove, "1")
	pagetest.Press(t, m, action.UnfoldMoves)
	require.Empty(t, withTestID(m, "challenge-go-back"))
	require.Equal(t, []string{"1", "2", "3", "4", "5"}, withTestID(m, "challenge-step"), "a click redoes a move")
}

func TestYourMovesOpensTheHistory(t *testing.T) {
	t.Parallel()
	m := pagetest.InChallenge(t, "campaign 1", "deliver 1>2")
	require.Empty(t, withTestID(m, "challenge-step"))
	pagetest.Press(t, m, action.UnfoldMoves)
	require.Equal(t, []string{"1", "2"}, withTestID(m, "challenge-step"))
	require.NotEmpty(t, withTestID(m, "challenge-row"), "the player can go on")
}

func TestARefusalNamesTheMoveThatWroteTheEntry(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Course.Challenges = web.Challenges()
	pagetest.Click(t, m, action.OpenChallenge, "majority-and-gone")
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: stage.Size{Width: 1000, Height: 700}})
	pagetest.MakeMoves(t, m, "deliver 1>2", "deliver 2>1", "deliver 1>2", "campaign 3", "stabilize")
	logs := scenetest.Outline(m, ui.RootLogs)
	require.Contains(t, logs, "S2’s log ends in term 3, since move 3")
	require.Contains(t, logs, "S3’s log ends in term 2")
	require.Equal(t, 1, strings.Count(logs, "since move"), "S3’s entry is from the start")
}
