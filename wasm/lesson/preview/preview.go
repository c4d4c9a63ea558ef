package preview

import (
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/session"
	"glassraft/wasm/lesson/editor"
	"glassraft/wasm/lesson/player"
	"glassraft/wasm/panels"
)

// Model keeps the session's mode in line with the editor.
type Model struct {
	session *session.Model
	editor  *editor.Model
	panels  *panels.Model
	dialogs *dialog.Model
}

// New returns a Model that works with the given parts of the page.
func New(session *session.Model, editor *editor.Model, panels *panels.Model, dialogs *dialog.Model) Model {
	return Model{session, editor, panels, dialogs}
}

// IsOpen reports whether the page shows a preview instead of the run.
func (m *Model) IsOpen() bool { return m.session.InMode(session.ModePreview) }

// wanted returns the script that leads to the step at the caret, or "" if the page should show the run. A dialog
// that has got the run back keeps it.
func (m *Model) wanted() string {
	isWriting := m.editor.Open && m.panels.Tab == panels.TabScript
	dialogHasRun := m.dialogs.IsOpen() && !m.IsOpen()
	if !isWriting || dialogHasRun || m.session.Traits().NoPreview {
		return ""
	}
	return m.editor.Setup
}

// IsStale reports whether Update has anything to do.
func (m *Model) IsStale() bool {
	if shown, open := m.session.Mode().(*mode); open {
		return shown.setup != m.wanted()
	}
	return m.wanted() != ""
}

// Update shows the step at the caret, or else the run.
func (m *Model) Update() error {
	if err := m.Close(); err != nil || m.wanted() == "" {
		return err
	}
	frame, err := lastFrame(m.wanted())
	m.editor.ShowError(err)
	m.session.Pause()
	m.session.SetMode(&mode{preview: m, covered: m.session.Mode(), setup: m.wanted(), frame: frame})
	return m.session.SeekIndex(0)
}

// lastFrame runs a script, and returns the cluster as far as it got.
func lastFrame(text string) (*view.Frame, error) {
	p, err := player.New("", text)
	if err != nil {
		return &view.Frame{}, errNotShown
	}
	if p.RunTo(p.Len(), func() {}) != nil {
		err = errNotShown
	}
	frame := view.Capture(p.History().Cluster())
	frame.Event = 0 // It is the recording's only frame.
	return frame, err
}

var errNotShown = say.Error("the preview could not run all commands before this step")

// Close shows the run again.
func (m *Model) Close() error {
	if !m.IsOpen() {
		return nil
	}
	m.UncoverRun()
	return m.session.Seek(m.session.History().At())
}

// UncoverRun restores the run's mode, if a preview covers it. The caller must seek or start another run next.
func (m *Model) UncoverRun() {
	if shown, open := m.session.Mode().(*mode); open {
		m.session.SetMode(shown.covered)
	}
}

// mode is the session's mode during a preview, and its recording. Its fields never change.
type mode struct {
	session.FreePlay

	preview *Model
	covered session.Mode
	setup   string
	frame   *view.Frame
}

func (*mode) Name() session.ModeName         { return session.ModePreview }
func (*mode) Traits() session.Traits         { return session.Traits{NoSource: true} }
func (p *mode) Savepoint() func()            { return p.covered.Savepoint() }
func (p *mode) Bookmark() session.Bookmark   { return p.covered.Bookmark() }
func (p *mode) Recording() session.Recording { return p }

var errPreview = say.Error("this is a preview of the step that you are writing: press Load to play the lesson")

// Intercept refuses to play or change the cluster. Actions that work on the run behind the preview, such as saving it, get it back.
func (p *mode) Intercept(a *action.Action, _ string) (bool, error) {
	switch {
	case a.Commands != nil, a.ID == action.Play:
		return true, errPreview
	case a.NeedsRun, a.ID == action.LoadDraft:
		return false, p.preview.Close()
	}
	return false, nil
}

func (*mode) Total() int                   { return 0 }
func (p *mode) Frame(int) *view.Frame      { return p.frame }
func (*mode) Explain(int) view.Explanation { return view.Explanation{} }
func (*mode) Step(int, int, bool) int      { return 0 }
