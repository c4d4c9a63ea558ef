package challenge

import (
	"glassraft/core/challenge"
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

// Model opens challenges, and makes the moves in the open one. The state of that one is in the session's Mode.
type Model struct {
	Player string // the name that the player gives in a result

	quizzesStarted uint64                  // how many the player has begun since the page loaded; it keeps their seeds apart
	recentAttempts []*session.SavedAttempt // the attempts that the player has left since the page loaded, newest first
	deadEnd        deadEnd                 // of the player's moves in the open challenge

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

// Source is a challenge or a result as a script.
type Source struct {
	Text string
	Name string // the challenge's name in the course; "" if it is not part of the course
}

// Mode returns the state of the challenge that the page shows, or nil.
func (m *Model) Mode() *Mode {
	mode, _ := m.session.Mode().(*Mode)
	return mode
}

// IsOpen reports whether the page shows a challenge.
func (m *Model) IsOpen() bool { return m.Mode() != nil }

// Attempt returns the player's attempt, also during a replay of other moves. It returns nil if no challenge is open.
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
