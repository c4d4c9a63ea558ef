package challenge

import (
	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/app/appearance"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/session"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/mode/lesson"
	"glassraft/wasm/picture/panels"
)

// Model opens challenges and plays moves. The state of the open challenge is in [Mode], which the session holds.
type Model struct {
	Player string // the name that the player gives in a result

	quizzesStarted uint64                  // counts quizzes since the page loaded, to vary their seeds
	recentAttempts []*session.SavedAttempt // attempts closed since the page loaded, newest first
	deadEnd        deadEnd                 // the search for the losing move in the open challenge

	session    *session.Model
	course     *course.Model
	lessons    *lesson.Model
	autosave   *autosave.Model
	panels     *panels.Model
	dialogs    *dialog.Model
	notices    *notice.Model
	appearance *appearance.Model
	window     *browser.Window
}

// New returns a Model that works with the given parts of the page.
func New(
	session *session.Model, course *course.Model, lessons *lesson.Model, autosave *autosave.Model, panels *panels.Model,
	dialogs *dialog.Model, notices *notice.Model, appearance *appearance.Model, window *browser.Window,
) Model {
	return Model{
		session:    session,
		course:     course,
		lessons:    lessons,
		autosave:   autosave,
		panels:     panels,
		dialogs:    dialogs,
		notices:    notices,
		appearance: appearance,
		window:     window,
	}
}

// Source is the script of a challenge or a result.
type Source struct {
	Text string
	Name string // the challenge's name in the course; "" if it is not part of the course
	// Meanings are today's, except in a challenge from a link or a saved attempt. A mark in Text overrides them, and a result has its own.
	Meanings script.Meanings
}

// SourceOf returns the source of a saved attempt.
func SourceOf(a *session.SavedAttempt) Source {
	if a.Name != "" { // The course's text is written for this release.
		return Source{Text: a.Text, Name: a.Name}
	}
	return Source{Text: a.Text, Meanings: a.MadeWith()}
}

// Mode returns the state of the challenge that the page shows, or nil.
func (m *Model) Mode() *Mode {
	mode, _ := m.session.Mode().(*Mode)
	return mode
}

// IsOpen reports whether the page shows a challenge.
func (m *Model) IsOpen() bool { return m.Mode() != nil }

// Attempt returns the player's attempt, even while a replay is shown. It returns nil if no challenge is open.
func (m *Model) Attempt() *challenge.Attempt {
	if s := m.Mode(); s != nil {
		return s.own.attempt()
	}
	return nil
}

// Source returns the open challenge's script, or the zero value.
func (m *Model) Source() Source {
	if s := m.Mode(); s != nil {
		return s.source
	}
	return Source{}
}
