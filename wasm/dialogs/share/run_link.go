package share

import (
	"errors"
	"fmt"

	"glassraft/core/history"
	"glassraft/core/scenario"
	"glassraft/core/script"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/session"
)

// SafeLengthMax is the length above which some chat programs cut links off. The dialog warns of a longer link.
const SafeLengthMax = 2_000

// Fragment returns the fragment of a link to the run, or to a script that gives its current branch. It chooses the script
// if the run doesn't fit, or if the run's link would draw a warning and the script's is shorter and omits nothing. It
// returns link.ErrRunTooLong if neither fits, or if replaying them takes more than a link may ask for.
func (m *Model) Fragment() (string, error) {
	fragment, err := m.runFragment()
	switch {
	case errors.Is(err, link.ErrRunTooLong):
		return m.scriptFragment()
	case err != nil, len(m.window.Link(fragment)) <= SafeLengthMax, m.scriptOmitsWork():
		return fragment, err
	}
	other, err := m.scriptFragment()
	if errors.Is(err, link.ErrRunTooLong) || len(other) >= len(fragment) {
		return fragment, nil
	}
	return other, err
}

func (m *Model) runFragment() (string, error) {
	h := m.session.History()
	if h.Len() > script.ShortEventsMax {
		return "", link.ErrRunTooLong
	}
	saved := script.SaveShort(h)
	fragment, err := link.Wrap(saved)
	if err != nil {
		return "", err
	}
	if _, err = script.LoadShort(saved, nil, m.session.Watch); errors.Is(err, script.ErrCostly) {
		return "", link.ErrRunTooLong
	}
	return m.withView(fragment), err
}

func (m *Model) scriptFragment() (string, error) {
	h := m.session.History()
	end := h.End(h.At())
	if h.Depth(end) > session.LinkedEventsMax {
		return "", link.ErrRunTooLong
	}
	// If a later release schedules the script's events differently, this line fails, so the link doesn't silently show another run.
	ending := fmt.Sprintf("expect events = %d\n", h.Depth(end))
	text, err := scenario.Exact(h, end, ending, m.session.WatchLinked)
	if errors.Is(err, session.ErrStopped) {
		return "", err
	}
	if err != nil {
		return "", link.ErrRunTooLong
	}
	fragment, err := link.WrapScript(text, h.Depth(h.At()))
	return m.withView(fragment), err
}

func (m *Model) withView(fragment string) string {
	if !m.session.InMode(session.ModeFreePlay) {
		return fragment
	}
	return link.WithView(fragment, m.View())
}

// scriptOmitsWork reports whether the run has something that a script can't hold: another branch, or a question of What if.
func (m *Model) scriptOmitsWork() bool {
	h := m.session.History()
	return len(h.Line()) < h.Len() || h.WhatIf() != history.WhatIf{}
}

// LinkOmitsWork reports whether the dialog's link to the run leaves out other branches or a question of What if.
func (m *Model) LinkOmitsWork() bool { return m.value(valueOmitsWork) != "" }
