package author

import (
	"slices"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/notice"
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/mode/lesson/editor"
)

// Model provides the author's actions. It has no state of its own.
type Model struct {
	challenges *game.Model
	editor     *editor.Model
	notices    *notice.Model
}

// New returns a Model that works with the given parts of the page.
func New(challenges *game.Model, editor *editor.Model, notices *notice.Model) Model {
	return Model{challenges, editor, notices}
}

// PlaysDraft reports whether the open challenge is the text that the user has loaded from the editor.
func (m Model) PlaysDraft() bool {
	return m.canEdit() && m.editor.HasHiddenDraft() && m.editor.Text == m.challenges.Source().Text
}

// canEdit reports whether a challenge is open, and is neither part of the course nor a result.
func (m Model) canEdit() bool {
	return m.challenges.IsOpen() && m.challenges.Source().Name == "" && m.challenges.Mode().Result == nil
}

// hasNewSolution reports whether the author has solved the draft with moves that differ from its stored solution. A
// quiz has no solution.
func (m Model) hasNewSolution() bool {
	a := m.challenges.Attempt()
	if !m.PlaysDraft() || a.Verdict() != challenge.Solved {
		return false
	}
	return a.Count > 0 && a.Challenge.Quiz == nil && !slices.Equal(a.Texts(), a.Challenge.Solution)
}

// MakeRoomForEditor closes the challenge, if one is open, because its screen has no room for the editor.
func (m Model) MakeRoomForEditor() {
	if m.challenges.IsOpen() {
		m.challenges.Close()
	}
}

// edit closes the challenge, and opens a text in the editor.
func (m Model) edit(text string) {
	m.challenges.Close()
	m.notices.Dismiss()
	m.editor.Offer(editor.Reopen(text))
}

// OpenDraft starts playing the editor's text, if the editor is open and contains a challenge. The Share dialog calls it
// in order to share the challenge, and not the run behind the editor, which may show the solution.
func (m Model) OpenDraft() error {
	if !m.editor.Open || !m.editor.IsChallenge {
		return nil
	}
	text := m.editor.Text
	if err := m.challenges.Open(game.Source{Text: text}); err != nil {
		return say.Error("your challenge can’t be shared yet: {reason}", err)
	}
	m.editor.Keep(text)
	m.notices.Dismiss()
	return nil
}

// Actions returns the author's actions.
func (m Model) Actions() []action.Action {
	return []action.Action{
		{
			ID: action.EditChallenge, Label: "Edit the challenge", Help: "Open the text of this challenge in the editor",
			Enabled: m.canEdit,
			Do:      action.Simple(func() { m.edit(m.challenges.Source().Text) }),
		},
		{
			ID: action.KeepSolution, Label: "Keep these moves as the solution", Help: "Put your moves into the text of the challenge, as its solution",
			Enabled: m.hasNewSolution,
			Do: action.Simple(func() {
				moves := m.challenges.Attempt().Texts()
				m.editor.Keep(editor.WithSolution(m.editor.Text, moves))
				m.edit(m.editor.Text)
			}),
		},
	}
}
