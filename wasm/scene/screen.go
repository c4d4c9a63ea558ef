package scene

import (
	"fmt"
	"slices"

	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/transaction"
)

// Screen keeps the page in step with a model, and survives faults. A part that cannot be
// drawn stays as it was, and after a failed patch the whole page is filled again.
type Screen struct {
	apply   func(patch []byte) error
	painter Painter
	shown   Scene // what the page shows
	failing []DrawError
}

// DrawError says why a part of the page could not be drawn.
type DrawError struct {
	Part string // PartDialog or another name in parts, or one of the constants below
	Err  error  // an *transaction.Panic, or the page's error
}

const (
	partPage  = "page"  // nothing could be drawn
	partPatch = "patch" // the page refused an operation of a patch
)

func (f DrawError) Error() string { return fmt.Sprintf("%s is not drawn: %v", f.Part, f.Err) }

func (f DrawError) Unwrap() error { return f.Err }

// NewScreen returns a Screen for the page as index.html has it. apply must apply a patch
// as patch.js does: an error does not stop it from applying the rest of the patch.
func NewScreen(apply func(patch []byte) error) *Screen {
	s := &Screen{apply: apply}
	s.painter.recoverPanics = true
	return s
}

// Show draws the model on the page. It returns the faults that the previous call did not
// have, so that a part that fails in every picture is reported once.
func (s *Screen) Show(m *app.Model) (fresh []DrawError) {
	faults := s.drawAndApply(m)
	for _, f := range faults {
		if !slices.ContainsFunc(s.failing, func(old DrawError) bool { return old.Part == f.Part }) {
			fresh = append(fresh, f)
		}
	}
	s.failing = faults
	return fresh
}

func (s *Screen) drawAndApply(m *app.Model) (faults []DrawError) {
	defer func() {
		if fault := transaction.Recovered(recover()); fault != nil {
			// The page still shows the last picture, and the next patch starts from there.
			s.painter = Painter{recoverPanics: true}
			faults = append(faults, DrawError{partPage, fault})
		}
	}()
	now := s.painter.Draw(m)
	faults = s.painter.drawErrors()
	patch := Patch(s.shown, now)
	if len(patch) > len("[]") {
		if err := s.apply(patch); err != nil {
			// What the page shows is unknown.
			faults = append(faults, DrawError{partPatch, err})
			_ = s.apply(resetPatch(now)) // It skips what the page refuses.
		}
	}
	s.shown = now
	return faults
}

// Painter draws one picture after another, and reuses the groups that have not changed.
type Painter struct {
	model    *app.Model
	revision int // the model's revision in the last picture

	cache      map[string]*Group // by key
	scene      Scene             // the last picture
	partStarts []int             // the index in scene at which each part begins, and the end of the last one
	layout     layout
	messages   []*view.Message // the messages that the last picture shows

	// recoverPanics leaves a part as it was if drawing it panics. Without it, Draw panics.
	recoverPanics bool
	panics        [len(parts)]*transaction.Panic // why each part could not be drawn; nil if it could
}

// Draw draws the whole page. It reuses what has not changed since the last picture.
func (p *Painter) Draw(m *app.Model) Scene {
	b := &builder{
		cache: p.cache, onlyTimeChanged: p.model == m && p.revision == m.Revision(),
		scene: make(Scene, 0, len(p.scene)+16), layout: p.layout, messages: p.messages,
	}
	if !b.onlyTimeChanged {
		b.layout, b.messages = newLayout(m), nil
	}
	if p.partStarts == nil {
		p.partStarts = make([]int, len(parts)+1)
	}
	for i, part := range parts {
		b.previous = p.scene[min(p.partStarts[i], len(p.scene)):min(p.partStarts[i+1], len(p.scene))]
		p.partStarts[i] = len(b.scene)
		switch {
		case b.onlyTimeChanged && !part.has(animated):
			b.reuse(b.previous...)
		case part.has(hiddenInIntro) && m.Intro.IsOpen(): // hidden
		default:
			p.drawPart(b, i, m)
		}
	}
	if !sameGroups(p.scene, b.scene) { // Otherwise its keys are as unique as those of the last picture.
		deduplicateGroupKeys(b.scene)
	}
	p.partStarts[len(parts)] = len(b.scene)
	p.model, p.revision, p.scene, p.layout, p.messages = m, m.Revision(), b.scene, b.layout, b.messages
	if !b.onlyTimeChanged {
		p.cache = make(map[string]*Group, len(b.scene))
		for _, g := range b.scene {
			p.cache[g.Key()] = g
		}
	}
	return b.scene
}

// drawPart draws one part of the page. If that fails and p.contain is set, the part's last
// picture stays.
func (p *Painter) drawPart(b *builder, i int, m *app.Model) {
	if p.recoverPanics {
		began := len(b.scene)
		defer func() {
			p.panics[i] = transaction.Recovered(recover())
			if p.panics[i] != nil {
				b.current, b.scene = nil, append(b.scene[:began], b.previous...)
			}
		}()
	}
	parts[i].draw(b, m)
}

// drawErrors lists the parts that still show an earlier picture because drawing them failed.
func (p *Painter) drawErrors() []DrawError {
	var list []DrawError
	for i, cause := range p.panics {
		if cause != nil {
			list = append(list, DrawError{parts[i].name, cause})
		}
	}
	return list
}

// Draw draws the whole page without an earlier picture.
func Draw(m *app.Model) Scene { return (&Painter{}).Draw(m) }

// parts draw the page, in the order of a Scene.
var parts = [...]struct {
	name string
	partFlags
	draw func(*builder, *app.Model)
}{
	{"page", 0, setPageAttributes},
	{"navigation", hiddenInIntro, drawNavigation},
	{"safety", hiddenInIntro, drawSafetyBadge},
	{"toolbar", hiddenInIntro, drawToolbar},
	{"clock", animated | hiddenInIntro, drawClock},
	{"event counter", hiddenInIntro, drawEventCounter},
	{"menus", hiddenInIntro, drawMenus},
	{"inert", 0, setMainInert},
	{"banner", 0, drawBanner},
	{"notice", 0, drawNotice},
	{"searching", 0, drawSearchProgress},
	{"error", 0, drawErrorToast},
	{"headline", 0, drawHeadline},
	{"stage", 0, drawStage},
	{"nodes", animated, drawNodes},
	{"messages", animated, drawMessages},
	{"overlay", 0, drawStageOverlay},
	{"context", hiddenInIntro, drawContextBar},
	{"logs", hiddenInIntro, drawLogTable},
	{"why", hiddenInIntro, drawWhyPanel},
	{"tabs", hiddenInIntro, drawTabs},
	{"clients", hiddenInIntro, drawRequests},
	{"next", animated | hiddenInIntro, drawNextEvents},
	{"inspector", animated | hiddenInIntro, drawInspector},
	{"report", hiddenInIntro, drawReport},
	{"lesson", 0, drawLesson},
	{"script", hiddenInIntro, drawScriptPanel},
	{"timeline", animated | hiddenInIntro, drawTimeline},
	{PartDialog, 0, drawDialog},
}

// PartDialog is the name of the part that draws the open dialog.
const PartDialog = "dialog"

// partFlags says when a part is drawn.
type partFlags uint8

const (
	animated      partFlags = 1 << iota // for every picture; other parts only when the model's Revision has changed
	hiddenInIntro                       // not in the first minute, which hides it: the page starts faster without it
)

func (h partFlags) has(other partFlags) bool { return h&other != 0 }
