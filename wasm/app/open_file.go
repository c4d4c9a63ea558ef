package app

import (
	"glassraft/core/script"
	"glassraft/wasm/app/action"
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

// loadShownDraft loads the editor's text if the editor is on screen, because a presentation can't show the editor.
func (m *Model) loadShownDraft() error {
	if !m.Editor.Open || m.Panels.Tab != panels.TabScript {
		return nil
	}
	return m.Dispatcher.Run(action.Invocation{ID: action.LoadDraft})
}

// makeRoomForEditor leaves the screens that can't show the editor: a presentation and the home page.
func (m *Model) makeRoomForEditor() error {
	m.Appearance.StopPresenting()
	return m.Navigation.SkipIntro()
}
