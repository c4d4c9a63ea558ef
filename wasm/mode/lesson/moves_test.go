package lesson_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

const lessonWithMoves = `glassraft 1
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
say S1 leads.
you crash leader
you campaign 2
process-ready 2
ask What does S3 do?
  + it votes
  - it refuses
you deliver-msgs 3
say It votes.
you partition 2
say S2 is alone.
`

func openWithMoves(t *testing.T) *app.Model {
	m := pagetest.Opened(t, lessonWithMoves)
	m.Appearance.ReducedMotion = true
	return m
}

func moveWords(m *app.Model) string {
	if move := m.Lessons.Move(); move != nil {
		return move.Words
	}
	return ""
}

func TestALessonWaitsForEachMove(t *testing.T) {
	t.Parallel()
	m := openWithMoves(t)
	require.Equal(t, "Crash S1", moveWords(m))
	require.True(t, m.Session.Frame.Nodes[0].Up)
	pagetest.Act(t, m, action.LessonContinue, "")
	require.False(t, m.Session.Frame.Nodes[0].Up)
	require.Equal(t, "Time out S2", moveWords(m))
	pagetest.Act(t, m, action.LessonContinue, "")
	require.True(t, m.Lessons.IsAsking())
	require.Empty(t, moveWords(m), "the question comes first")

	require.NoError(t, m.Update(app.Key{Key: "1"}))
	require.Equal(t, "Deliver the message to S3", moveWords(m))
	pagetest.Act(t, m, action.LessonContinue, "")
	require.True(t, m.Lessons.Player().Slide().Prediction.Correct)
	require.True(t, m.Lessons.Move().IsWall())
}

func TestEnterMakesTheMoveWhereverTheFocusIs(t *testing.T) {
	t.Parallel()
	m := openWithMoves(t)
	for range 3 {
		require.NoError(t, m.Update(app.Key{Key: "Enter"}))
	}
	require.False(t, m.Lessons.Player().LeftScript())
	require.True(t, m.Lessons.IsAsking(), "it doesn't skip a question")
}

func TestPageDownAndTheAPIWalkThroughMoves(t *testing.T) {
	t.Parallel()
	byKey, byAPI := openWithMoves(t), openWithMoves(t)
	for range 4 { // Page Down at the question also makes the move that answers it.
		require.False(t, byKey.Lessons.Player().Slide().Finished)
		require.NoError(t, byKey.Update(app.Key{Key: "PageDown"}))
	}
	for range 3 {
		require.False(t, byAPI.Lessons.Player().Slide().Finished)
		pagetest.Act(t, byAPI, action.LessonNext, "")
	}
	require.True(t, byKey.Lessons.Player().Slide().Finished)
	require.True(t, byAPI.Lessons.Player().Slide().Finished)
	require.Equal(t, byAPI.Session.Frame.Event, byKey.Session.Frame.Event)
}

func TestAClickBesideTheMovePointsAtIt(t *testing.T) {
	t.Parallel()
	m := openWithMoves(t)
	pagetest.Act(t, m, action.SelectNode, "2")
	require.Zero(t, m.Panels.Selection.Node)
	require.Equal(t, 1, m.Lessons.Mode().Nudges)
	pagetest.Act(t, m, action.ToggleTools, "")
	pagetest.Act(t, m, action.SelectNode, "2")
	require.EqualValues(t, 2, m.Panels.Selection.Node)
}

func TestReplayEndsWhereItBegan(t *testing.T) {
	t.Parallel()
	m := openWithMoves(t)
	pagetest.Act(t, m, action.LessonNext, "")
	event := m.Session.Frame.Event
	m.Appearance.ReducedMotion = false
	pagetest.Act(t, m, action.LessonReplay, "")
	require.Less(t, m.Session.Frame.Event, event)
	pagetest.Act(t, m, action.LessonContinue, "")
	require.Equal(t, event, m.Session.Frame.Event)
	require.True(t, m.Lessons.IsAsking())
}
