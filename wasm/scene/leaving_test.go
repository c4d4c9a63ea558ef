package scene_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/scene"
)

// Next to the lesson's text, the user can play what they have done themselves. A phone has no other Play there.
func TestABranchOfOnesOwnCanBePlayedNextToTheLesson(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Update(app.Act{ID: "open-lesson", Arg: "lesson.first-election.3"}))
	_, found := find(scene.Draw(m), "lesson.play")
	require.False(t, found, "Continue plays the lesson")
	require.NoError(t, m.Update(app.Act{ID: "crash", Arg: "1"}))
	for _, label := range []string{"Play", "Pause"} {
		button, _ := find(scene.Draw(m), "lesson.play")
		require.Equal(t, label, button.Text)
		require.Equal(t, "lesson.moves", button.Parent)
		require.NoError(t, m.Update(app.Act{ID: action.ID(attr(button, "data-act"))}))
	}
	require.NoError(t, m.Update(app.Act{ID: "script-return"}))
	_, found = find(scene.Draw(m), "lesson.moves.lesson-back")
	require.True(t, found)
}

// A lesson has a way out next to its title.
func TestALessonCanBeLeft(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Update(app.Act{ID: "open-lesson", Arg: "lesson.first-election.3"}))
	button, _ := find(scene.Draw(m), "lesson.head.lesson-leave")
	require.Equal(t, "Leave the lesson", button.Text)
	require.NoError(t, m.Update(app.Act{ID: action.ID(attr(button, "data-act"))}))
	_, found := find(scene.Draw(m), "lesson.text")
	require.False(t, found)
}

// If the user tries something during a question, the page explains the result in place of the question.
func TestAWhatIfTakesThePlaceOfTheQuestion(t *testing.T) {
	t.Parallel()
	m := page(t, 3)
	require.NoError(t, m.Update(app.Act{ID: "open-lesson", Arg: "lesson.leader-crash.2"}))
	require.NotEmpty(t, m.Lessons.Player().Read().Question)
	require.NoError(t, m.Do("crash 2"))
	said := words(m, "lesson.")
	require.Contains(t, said, m.Session.Why.Sentence)
	require.Contains(t, said, "You left the lesson here")
	require.NotContains(t, said, m.Lessons.Player().Read().Question)
	require.NoError(t, m.Update(app.Act{ID: "script-return"}))
	require.Contains(t, words(m, "lesson."), m.Lessons.Player().Read().Question)
}
