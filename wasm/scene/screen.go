package scene

import (
	"fmt"

	"glassraft/wasm/app"
	"glassraft/wasm/app/transaction"
)

// Screen keeps the page in step with a model, and survives faults. A part that cannot be
// drawn stays as it was, and after a failed patch the whole page is filled again.
type Screen struct {
	apply   func(patch []byte) error
	painter Painter
	drawn   Scene // what the page shows
	failing []Fault
}

// Fault says why a part of the page could not be drawn.
type Fault struct {
	Part string // PartDialog or another name in parts, or one of the constants below
	Err  error  // an *transaction.Panic, or the page's error
}

const (
	partPage  = "page"  // nothing could be drawn
	partPatch = "patch" // the page refused an operation of a patch
)

func (f Fault) Error() string { return fmt.Sprintf("%s is not drawn: %v", f.Part, f.Err) }

func (f Fault) Unwrap() error { return f.Err }

// NewScreen returns a Screen for the page as index.html has it. apply must apply a patch
// as patch.js does: an error does not stop it from applying the rest of the patch.
func NewScreen(apply func(patch []byte) error) *Screen {
	s := &Screen{apply: apply}
	s.painter.contain = true
	return s
}

// Show draws the model on the page. It returns the faults that the previous call did not
// have, so that a part that fails in every picture is reported once.
func (s *Screen) Show(m *app.Model) (fresh []Fault) {
	faults := s.show(m)
	for _, f := range faults {
		if !has(s.failing, f.Part) {
			fresh = append(fresh, f)
		}
	}
	s.failing = faults
	return fresh
}

func has(faults []Fault, part string) bool {
	for _, f := range faults {
		if f.Part == part {
			return true
		}
	}
	return false
}

func (s *Screen) show(m *app.Model) (faults []Fault) {
	defer func() {
		if fault := transaction.Recovered(recover()); fault != nil {
			// The page still shows the last picture, and the next patch starts from there.
			s.painter = Painter{contain: true}
			faults = append(faults, Fault{partPage, fault})
		}
	}()
	now := s.painter.Draw(m)
	faults = s.painter.faults()
	patch := Patch(s.drawn, now)
	if len(patch) > len("[]") {
		if err := s.apply(patch); err != nil {
			// What the page shows is unknown.
			faults = append(faults, Fault{partPatch, err})
			_ = s.apply(afresh(now)) // It skips what the page refuses.
		}
	}
	s.drawn = now
	return faults
}

// afresh returns a patch that leads to the scene from whatever the page shows.
func afresh(s Scene) []byte {
	w := &writer{out: []byte{'['}}
	w.op("e")
	if patch := Patch(nil, s); len(patch) > len("[]") {
		return append(append(w.out, ','), patch[1:]...)
	}
	return w.end()
}
