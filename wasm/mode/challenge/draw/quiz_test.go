package draw_test

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/scene"
	"glassraft/wasm/vdom"
)

func TestAQuizFromItsFirstMessageToItsResult(t *testing.T) {
	t.Parallel()
	m, l := pagetest.Page(t, 3), scenetest.ListsOfPatch(t)
	require.NoError(t, m.Load("glassraft 1\nchallenge Be a node.\nbe-a-node votes appends commits rounds=12 right=11\nhint Compare the terms.\n"))
	var s vdom.Scene
	do := func(id action.ID, arg string) {
		t.Helper()
		require.NoError(t, m.Update(app.Act{ID: id, Arg: arg}), id)
		s = scene.Draw(m)
		scenetest.WellFormed(t, l, s)
		scenetest.ControlsMeanSomething(t, s)
		scenetest.LabelsSaySomething(t, s)
	}
	count := func(testID string) int { return len(scenetest.WithAttr(s, "data-testid", testID)) }
	seed := m.Challenges.Attempt().Texts()[0]

	for round := range 12 {
		do(action.ShowHint, "")
		require.Equal(t, 1, count("quiz-hint"))
		require.Zero(t, count("quiz-source")+count("challenge-source"))
		for i, q := range m.Challenges.Attempt().Case.Questions {
			do(action.QuizAsk, "")
			require.Zero(t, count("quiz-why"), "every question needs an answer first")
			require.Empty(t, scenetest.WithAttr(s, "class", "quiz-row compared"), "the picture gives nothing away")
			if round == 1 {
				q.Right = (q.Right + 1) % len(q.Choices)
			}
			do(action.QuizChoose, strconv.Itoa(i*game.ChoicesPerQuestion+q.Right))
		}
		do(action.QuizAsk, "")
		require.Equal(t, 3, count("quiz-why"))
		require.Equal(t, round == 1, len(scenetest.WithAttr(s, "class", "meant")) == 3)
		require.Equal(t, count("quiz-source"), len(scenetest.WithAttr(s, "class", "meant")), "each wrong answer links to its line")
		do(action.UndoMove, "")
		require.Equal(t, round+2, m.Challenges.Attempt().Count, "an answer can't be taken back")
		do(action.QuizNext, "")
	}
	require.Equal(t, challenge.Solved, m.Challenges.Attempt().Verdict())
	require.Equal(t, 12, count("quiz-recap"))
	result := m.Challenges.Attempt().Result("Kim")

	do(action.QuizRound, "3")
	do(action.QuizBack, "")
	c, _ := m.Challenges.Mode().Case()
	do(action.QuizRun, "")
	require.False(t, m.Challenges.IsOpen())
	require.Equal(t, c.Event, m.Session.History().Cluster().Events())
	do(action.ResumeChallenge, "")
	require.Equal(t, 1, count("quiz-score"))

	do(action.QuizAgain, "")
	require.Len(t, m.Challenges.Attempt().Texts(), 1)
	require.NotEqual(t, seed, m.Challenges.Attempt().Texts()[0])

	require.NoError(t, m.Load(result))
	do(action.QuizAgain, "")
	require.Equal(t, 11, m.Challenges.Attempt().Right, "a result stays as it is")
	require.Equal(t, 1, count("result-trust"))
}
