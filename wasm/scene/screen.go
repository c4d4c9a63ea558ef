package scene

import (
	"fmt"
	"slices"

	"glassraft/wasm/app"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// Screen keeps the page up to date with a model, and survives errors. A part that cannot be drawn stays as it was, and
// after a failed patch the whole page is rebuilt.
type Screen struct {
	apply      func(patch []byte) error
	painter    Painter
	shown      vdom.Scene // the scene that is on the page
	lastErrors []DrawError
}

// DrawError reports that a part of the page could not be drawn.
type DrawError struct {
	Part string // PartDialog or another name in parts, or one of the constants below
	Err  error  // a *transaction.Panic, or the error of patch.js
}

const (
	partPage  = "page"  // the whole page could not be drawn
	partPatch = "patch" // the page refused an operation of a patch
)

func (e DrawError) Error() string { return fmt.Sprintf("%s is not drawn: %v", e.Part, e.Err) }

func (e DrawError) Unwrap() error { return e.Err }

// NewScreen returns a Screen for the empty page of index.html. Like patch.js, apply must continue with the rest of a
// patch after an operation fails.
func NewScreen(apply func(patch []byte) error) *Screen {
	s := &Screen{apply: apply}
	s.painter.recoverPanics = true
	return s
}

// Show draws the model and patches the page. It returns only the errors that the previous call did not have, so that a
// part that fails in every picture is reported once.
func (s *Screen) Show(m *app.Model) (newErrors []DrawError) {
	errs := s.drawAndApply(m)
	for _, err := range errs {
		if !slices.ContainsFunc(s.lastErrors, func(old DrawError) bool { return old.Part == err.Part }) {
			newErrors = append(newErrors, err)
		}
	}
	s.lastErrors = errs
	return newErrors
}

// drawAndApply draws the scene, computes the patch from the one on the page, and applies it.
func (s *Screen) drawAndApply(m *app.Model) (errs []DrawError) {
	defer func() {
		if cause := transaction.Recovered(recover()); cause != nil {
			// The page still shows the last picture, and the next patch starts from there.
			s.painter = Painter{recoverPanics: true}
			errs = append(errs, DrawError{partPage, cause})
		}
	}()
	next := s.painter.Draw(m)
	errs = s.painter.drawErrors()
	patch := vdom.Patch(s.shown, next)
	if len(patch) > len("[]") {
		if err := s.apply(patch); err != nil {
			// The state of the page is unknown, so rebuild it.
			errs = append(errs, DrawError{partPatch, err})
			_ = s.apply(vdom.ResetPatch(next)) // patch.js skips the operations that fail again.
		}
	}
	s.shown = next
	return errs
}

// Painter draws successive scenes, and reuses the groups that have not changed. The zero value is ready to use.
type Painter struct {
	builder  ui.Builder
	model    *app.Model
	revision int // the model's revision in the last picture

	// If recoverPanics is set, a part whose draw function panics keeps its last picture. Otherwise Draw panics.
	recoverPanics bool
	panics        [len(parts)]*transaction.Panic // the panic from drawing each part; nil if the part was drawn
}

// Draw draws the whole page. It reuses what has not changed since the last picture.
func (p *Painter) Draw(m *app.Model) vdom.Scene {
	b := &p.builder
	if p.model == m && p.revision == m.Revision() {
		b.BeginLaterPicture()
	} else {
		b.BeginPicture(lookOf(m))
	}
	for i, part := range parts {
		b.BeginPart()
		switch {
		case b.OnlyTimeChanged && !part.animated:
			b.KeepPart()
		case part.inPanel && !isPanelVisible(b.Look, m):
		case part.onStage && b.Look.ShowsDiagram(m):
		case b.Look.Parts.Has(part.needs):
			p.drawPart(b, i, m)
		}
	}
	p.model, p.revision = m, m.Revision()
	return b.EndPicture()
}

// drawPart draws one part of the page. If that panics and recoverPanics is set, the part keeps its last picture.
func (p *Painter) drawPart(b *ui.Builder, i int, m *app.Model) {
	if p.recoverPanics {
		defer func() {
			p.panics[i] = transaction.Recovered(recover())
			if p.panics[i] != nil {
				b.KeepPart()
			}
		}()
	}
	parts[i].draw(b, m)
}

// drawErrors returns an error for each part that still shows an earlier picture because drawing it panicked.
func (p *Painter) drawErrors() []DrawError {
	var list []DrawError
	for i, cause := range p.panics {
		if cause != nil {
			list = append(list, DrawError{parts[i].name, cause})
		}
	}
	return list
}

// Draw draws the whole page from scratch.
func Draw(m *app.Model) vdom.Scene { return (&Painter{}).Draw(m) }
