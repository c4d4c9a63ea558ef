package challenge

import (
	"glassraft/core/challenge"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/app/session"
)

// Model opens challenges, and makes the moves in the open one. Its state is in the session's Mode.
type Model struct {
	session *session.Model
}

// New returns a Model that works with the given parts of the page.
func New(session *session.Model) Model { return Model{session: session} }

// Source is a challenge or a result as a script.
type Source struct {
	Text string
	Name string // the challenge's name in the course; "" if it is not part of the course
}

// Mode is the session's mode while a challenge is open.
type Mode struct {
	session.FreePlay

	source  Source
	attempt *challenge.Attempt
}

// Name implements session.Mode.
func (*Mode) Name() session.ModeName { return session.ModeChallenge }

// IsOpen reports whether the page shows a challenge.
func (m *Model) IsOpen() bool { return m.session.InMode(session.ModeChallenge) }

// Attempt returns the player's attempt, or nil if no challenge is open.
func (m *Model) Attempt() *challenge.Attempt {
	if mode, ok := m.session.Mode().(*Mode); ok {
		return mode.attempt
	}
	return nil
}

// Source returns the open challenge's script, or the zero value.
func (m *Model) Source() Source {
	if mode, ok := m.session.Mode().(*Mode); ok {
		return mode.source
	}
	return Source{}
}

// Open replaces the run with the start of a challenge. A result opens with its moves played and checked again.
func (m *Model) Open(source Source) error {
	c, err := challenge.Parse(source.Text)
	if err != nil {
		return err
	}
	h, err := history.New(c.Config(), session.NewChecker)
	if err != nil {
		return err
	}
	a, err := c.Start(h)
	if err != nil {
		return err
	}
	if c.Result != nil {
		a, _ = a.PlayAll(h, c.Result.Lines)
	}
	if err := m.session.Start(script.NewRunnerIn(h, &script.File{})); err != nil {
		return err
	}
	m.session.SetMode(&Mode{source: source, attempt: a})
	return nil
}

// OpenText opens a script if it is a challenge or a result, and reports whether it is one.
func (m *Model) OpenText(text string) (is bool, err error) {
	if f, err := script.Parse(text); err != nil || !challenge.Is(f) {
		return false, nil
	}
	return true, m.Open(Source{Text: text})
}
