package share

import (
	"slices"

	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
)

// This file asks the author about stray comments (see script.StrayComment) before they reach students.

// Question is what the dialog asks before it shares anything.
type Question struct {
	Lines  []script.StrayComment
	Action action.ID // the action that waits for the answer; to say yes, run it with the argument Anyway
}

// Anyway is the argument with which an action accepts the lines of the Question, and shares them.
const Anyway = "anyway"

// Question returns what the open dialog asks, or false if it asks nothing.
func (m *Model) Question() (Question, bool) {
	id := action.ID(m.value(valueWaiting))
	return Question{Lines: m.quoted, Action: id}, id != ""
}

// AskFirst changes the actions that save a file for students, so that they ask the Question if necessary. It also makes
// the actions that open the editor from the Question go to its first line.
func (m *Model) AskFirst(actions []action.Action) []action.Action {
	for i, a := range actions {
		switch a.ID {
		case action.SaveSharedLesson, action.SaveChallenge, action.HandoutSVG, action.HandoutPNG:
			actions[i].Do = func(arg string) error {
				m.takeAnswer(arg)
				if m.ask(a.ID) {
					return nil
				}
				return a.Do("")
			}
		case action.EditScript, action.EditChallenge:
			actions[i].Do = func(arg string) error {
				question, isAsking := m.Question()
				err := a.Do(arg)
				if isAsking && err == nil {
					m.dialogs.Close()
					m.editor.GoToLine(question.Lines[0].Line)
				}
				return err
			}
		}
	}
	return actions
}

// takeAnswer accepts the lines of the open Question and closes it, if arg is Anyway.
func (m *Model) takeAnswer(arg string) {
	if question, isAsking := m.Question(); isAsking && arg == Anyway {
		m.accepted = slices.Concat(m.accepted, question.Lines)
		m.dialogs.Close()
	}
}

// ask opens the Question and returns true if the user has yet to accept a stray comment in the open script.
func (m *Model) ask(waiting action.ID) bool {
	m.quoted = slices.DeleteFunc(m.strayComments(), func(c script.StrayComment) bool {
		return slices.ContainsFunc(m.accepted, func(accepted script.StrayComment) bool { return accepted.Text == c.Text })
	})
	if len(m.quoted) == 0 {
		return false
	}
	m.dialogs.Open(dialog.Share)
	m.dialogs.Input(valueWaiting, string(waiting))
	return true
}

// strayComments returns the stray comments of the open lesson or challenge.
func (m *Model) strayComments() []script.StrayComment {
	if m.lessons.HasLesson() {
		return slices.Clone(m.lessons.Player().StrayComments)
	}
	if attempt := m.session.Mode().Bookmark().Attempt; attempt != nil {
		if file, err := script.Parse(attempt.Text); err == nil {
			return file.StrayComments()
		}
	}
	return nil
}
