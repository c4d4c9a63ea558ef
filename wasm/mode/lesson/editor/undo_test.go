package editor_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/panels"
)

const undoLesson = "glassraft 1\ntitle Mine\nadd-nodes 3 voters=(1,2,3)\nsay One.\n"

func TestUndoOutlivesACompletionAnotherPanelAndLoad(t *testing.T) {
	t.Parallel()
	x := pagetest.Written(t, undoLesson+"say Two.\n")
	x.Act(action.ResumeDraft)
	x.Send(app.EditorInput{Text: undoLesson})
	x.Send(app.EditorPause{})
	for _, typed := range []string{"h", "he", "hea"} {
		x.Send(app.EditorInput{Text: undoLesson + typed, Caret: len(undoLesson + typed)})
	}
	x.Act(action.CompleteWord, "heal")
	x.Act(action.ShowTab, panels.TabStory)
	x.Act(action.LoadDraft)
	x.Act(action.ResumeDraft)
	for _, want := range []string{"hea", "", "say Two.\n"} {
		x.Send(app.EditorUndo{})
		require.Equal(t, undoLesson+want, x.Editor.Text)
		require.Equal(t, len(undoLesson+want), x.Editor.CaretTarget)
	}
	require.Len(t, x.Editor.Drafts(), 1)
	require.Equal(t, x.Editor.Text, x.Editor.Drafts()[0].Text)
}

func TestUndoNeverCrossesToAnotherDraft(t *testing.T) {
	t.Parallel()
	x := pagetest.Written(t, undoLesson)
	x.Act(action.NewChallenge)
	template := x.Editor.Text
	x.Send(app.EditorUndo{})
	require.Equal(t, template, x.Editor.Text)
	x.Send(app.EditorInput{Text: template + "#"})
	for range 3 {
		x.Send(app.EditorUndo{})
		require.Equal(t, template, x.Editor.Text)
	}
}

func TestUndoAndRedoPassThroughTheSameTexts(t *testing.T) {
	t.Parallel()
	m := pagetest.Started(t)
	suite.Check(t, func(t *rapid.T) {
		require.NoError(t, m.Editor.Edit("start"))
		texts := []string{"start"}
		for _, text := range rapid.SliceOf(rapid.StringOf(rapid.RuneFrom([]rune("aéè😀😁\n")))).Draw(t, "texts") {
			if text != m.Editor.Text {
				texts = append(texts, text)
			}
			m.Editor.Input("", text, 0)
			m.Editor.Pause()
		}
		for i := len(texts) - 2; i >= 0; i-- {
			m.Editor.Undo()
			require.Equal(t, texts[i], m.Editor.Text)
		}
		for _, text := range texts[1:] {
			m.Editor.Redo()
			require.Equal(t, text, m.Editor.Text)
		}
	})
}
