package scene

import (
	"fmt"
	"slices"

	"glassraft/wasm/app"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// Screen keeps the page up to date with a model, and recovers from errors. A page part that cannot be drawn keeps its
// previous content, and after a failed patch the whole page is rebuilt.
type Screen struct {
	apply      func(patch []byte) error
	painter    Painter
	shown      vdom.Scene // the scene that is on the page
	lastErrors []DrawError
}

// DrawError reports that a part of the page could not be drawn.
type DrawError struct {
	Part string // PartDialog or another name in parts, or one of the constants below
	Err  error  // a *transaction.Panic, or the error from patch.js
}

const (
	partPage  = "page"  // the whole page could not be drawn
	partPatch = "patch" // patch.js rejected an operation in a patch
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

// Show draws the model and patches the page. It omits errors for page parts that also failed in the previous call, so
// that a persistent failure is reported only once.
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

// drawAndApply draws a new scene, computes the patch from the scene that is on the page, and applies the patch.
func (s *Screen) drawAndApply(m *app.Model) (errs []DrawError) {
	defer func() {
		if cause := transaction.Recovered(recover()); cause != nil {
			// The page still shows the previous scene, so the next patch can start from s.shown.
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
	revision int // the model's revision when the previous scene was drawn

	// If recoverPanics is set, a page part that panics keeps its previous content. Otherwise Draw panics.
	recoverPanics bool
	panics        [len(parts)]*transaction.Panic // the panic from drawing each part; nil if the part was drawn
}

// Draw draws the whole page. It reuses the groups that have not changed since the previous call.
func (p *Painter) Draw(m *app.Model) vdom.Scene {
	b := &p.builder
	if p.model == m && p.revision == m.Revision() {
		b.BeginLaterScene()
	} else {
		b.BeginScene(lookOf(m))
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
	return b.EndScene()
}

// drawPart draws parts[i]. If it panics and recoverPanics is set, the page part keeps its previous content.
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

// drawErrors returns an error for each page part that panicked when it was last drawn.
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
