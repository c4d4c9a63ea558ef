package app

import (
	"errors"
	"fmt"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/app/link"
	"glassraft/wasm/english"
)

// Saved returns the run as bytes, with all its branches and the current place.
func (m *Model) Saved() []byte { return m.Keep.Bytes(m.history) }

// Fragment returns the fragment of a link to the run. It returns link.ErrLong if the run is too long.
func (m *Model) Fragment() (string, error) { return link.Wrap(script.SaveShort(m.history)) }

// LoadFragment replaces the run by the run or lesson in a link. It returns link.ErrBroken if
// the link cannot be opened, and then changes nothing.
func (m *Model) LoadFragment(fragment string) error {
	if link.IsLesson(fragment) {
		return m.openLinked(fragment)
	}
	saved, err := link.Unwrap(fragment)
	if err != nil {
		return err
	}
	_, err = m.loaded(script.LoadShort(saved, func() core.Observer { return check.New() }))
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errAllDiffers):
		return fmt.Errorf("%w: %w", link.ErrBroken, err)
	case errors.Is(err, script.ErrCostly):
		return fmt.Errorf("%w: its run would take too long to do again", link.ErrBroken)
	}
	return fmt.Errorf("%w: it was damaged on its way, or isn't a Glassraft link; ask for it again, or for the run as a file", link.ErrBroken)
}

// errAllDiffers means that this release of Glassraft already differs at the first event of a saved run.
var errAllDiffers = errors.New("from its first event on, this release of Glassraft behaves differently")

// loaded shows a saved run. If this release behaves differently from some event on, the page
// shows the run up to there and says so.
func (m *Model) loaded(h *history.History, err error) (*script.Divergence, error) {
	var d *script.Divergence
	switch {
	case errors.As(err, &d) && h.Len() == 0 && !errors.Is(err, script.ErrDamaged):
		return nil, errAllDiffers
	case d != nil && h.Len() == 0:
		return nil, err
	case d == nil && err != nil:
		return nil, err
	}
	if err := m.adopt(script.NewRunnerIn(h, &script.File{})); err != nil {
		return nil, err
	}
	if d != nil {
		m.Banner = Banner{Text: endsEarly(d)}
	}
	return d, nil
}

// endsEarly explains why only a part of a run was opened.
func endsEarly(d *script.Divergence) string {
	event := english.Clip(d.Event.String(), 61) // a request in the event may have any length
	text := fmt.Sprintf("This run opens only up to event %d. ", d.Number-1)
	switch {
	case d.Why != "":
		text += fmt.Sprintf("At the next one, “%v”, %s. That was a fault of an earlier release, and it is fixed now.", event, d.Why)
	case d.Last > d.Number:
		text += fmt.Sprintf("Between there and event %d, this release of Glassraft behaves differently.", d.Last)
	default:
		text += fmt.Sprintf("From the next one on, “%v”, this release of Glassraft behaves differently.", event)
	}
	return text + " The saved run itself hasn't changed."
}

// LoadSaved replaces the run by a saved one. On an error, nothing changes.
func (m *Model) LoadSaved(saved []byte) error {
	_, err := m.loadSaved(saved)
	return err
}

func (m *Model) loadSaved(saved []byte) (*script.Divergence, error) {
	return m.loaded(script.Load(saved, func() core.Observer { return check.New() }))
}

// Open opens a file: a saved run, or a script, which then plays from its beginning. On an
// error, nothing changes.
func (m *Model) Open(name string, content []byte) error {
	if script.IsSaved(content) {
		return m.LoadSaved(content)
	}
	return m.openScript(name, string(content))
}
