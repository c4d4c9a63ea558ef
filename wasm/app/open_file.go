package app

import (
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/internal/filekind"
	"glassraft/wasm/mode/lesson/editor"
	"glassraft/wasm/picture/panels"
)

// openFile opens a run or a script. A script with syntax errors, such as a draft that was saved as a file, opens in the
// editor, unless the page is part of another page.
func (m *Model) openFile(name string, content []byte) error {
	if text, isScript := filekind.ScriptText(content); isScript && !script.IsSaved(content) && m.Window.IsStandalone() {
		if b, err := editor.Open(text); err == nil && b.Error != "" {
			return m.Dispatcher.Run(action.Invocation{ID: action.OpenDraft, Arg: m.Editor.AddDraft(text)})
		}
	}
	return m.Navigation.OpenFile(name, content)
}

// presentDraft loads the user's latest edits, if there are any, so that the presentation includes them. It shows a
// notice if a saved draft still has changes that aren't being presented.
func (m *Model) presentDraft() error {
	if err := m.loadEdits(); err != nil {
		return err
	}
	switch d := m.Share.OmittedDraft(); {
	case d.IsConflict:
		m.Notices.Show("You have another version of this text, with different changes.", notice.NewButton("Open the other version", action.OpenDraft, d.ID))
	case d.ID != "":
		m.Notices.Show("What you are presenting differs from your latest draft.", notice.NewButton("Back to your text", action.OpenDraft, d.ID))
	}
	return nil
}

// loadEdits loads the editor's text if the editor is on screen, or if the text is a revision of the open lesson.
func (m *Model) loadEdits() error {
	p, e := m.Lessons.Player(), &m.Editor
	switch {
	case e.Open && (m.Panels.Tab == panels.TabScript || p.HasLesson() && e.Changed):
	case p.HasLesson() && p.IsFromEditor && e.HasHiddenRevision(p.Text(), m.Autosave.Lineage):
		e.Resume(e.Text)
	default:
		return nil
	}
	if parsed := editor.Reopen(e.Text); parsed.ErrorLine > 0 {
		m.Appearance.StopPresenting()
		m.Panels.Open(panels.TabScript)
		e.GoToLine(parsed.ErrorLine)
		return transaction.NoRollback(say.Error("your text can’t be presented until you fix line {line}: {reason}", parsed.ErrorLine, parsed.Error))
	}
	return m.Dispatcher.Run(action.Invocation{ID: action.LoadDraft})
}

// makeRoomForEditor leaves the screens that can't show the editor: a presentation and the home page.
func (m *Model) makeRoomForEditor() error {
	m.Appearance.StopPresenting()
	return m.Navigation.SkipIntro()
}
