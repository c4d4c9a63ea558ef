package scene

import (
	"slices"

	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/transaction"
)

// Painter draws one picture after another, and reuses the groups that have not changed.
type Painter struct {
	model    *app.Model
	revision int // the model's revision in the last picture

	drawn  map[string]*Group // by key
	scene  Scene             // the last picture
	begins []int             // the index in scene at which each part begins, and the end of the last one
	layout layout
	flying []*view.Message // the messages that the last picture shows

	// contain leaves a part as it was if drawing it panics. Without it, Draw panics.
	contain bool
	causes  [len(parts)]*transaction.Panic // why each part could not be drawn; nil if it could
}

// habit says when a part is drawn.
type habit uint8

const (
	moves habit = 1 << iota // for every picture; other parts only when the model's Revision has changed
	late                    // not in the first minute, which hides it: the page starts faster without it
)

func (h habit) is(other habit) bool { return h&other != 0 }

// parts draw the page, in the order of a Scene.
var parts = [...]struct {
	name string
	habit
	draw func(*builder, *app.Model)
}{
	{"page", 0, (*builder).page},
	{"places", late, (*builder).places},
	{"safety", late, (*builder).promises},
	{"toolbar", late, (*builder).toolbar},
	{"clockTime", moves | late, (*builder).clockTime},
	{"clock", late, (*builder).clock},
	{"menus", late, (*builder).menus},
	{"behind", 0, (*builder).behind},
	{"banner", 0, (*builder).banner},
	{"notice", 0, (*builder).notice},
	{"searching", 0, (*builder).searching},
	{"error", 0, (*builder).toast},
	{"headline", 0, (*builder).headline},
	{"stage", 0, (*builder).stage},
	{"nodes", moves, (*builder).nodes},
	{"messages", moves, (*builder).messages},
	{"over", 0, (*builder).over},
	{"context", late, (*builder).context},
	{"logs", late, (*builder).logs},
	{"why", late, (*builder).why},
	{"tabs", late, (*builder).tabs},
	{"clients", late, (*builder).requests},
	{"next", moves | late, (*builder).next},
	{"inspector", moves | late, (*builder).inspector},
	{"report", late, (*builder).report},
	{"lesson", 0, (*builder).lesson},
	{"script", late, (*builder).script},
	{"timeline", moves | late, (*builder).timeline},
	{PartDialog, 0, (*builder).dialog},
}

// PartDialog is the name of the part that draws the open dialog.
const PartDialog = "dialog"

// Draw draws the whole page. It reuses what has not changed since the last picture.
func (p *Painter) Draw(m *app.Model) Scene {
	b := &builder{
		before: p.drawn, still: p.model == m && p.revision == m.Revision(),
		scene: make(Scene, 0, len(p.scene)+16), layout: p.layout, flying: p.flying,
	}
	if !b.still {
		b.layout, b.flying = newLayout(m), nil
	}
	if p.begins == nil {
		p.begins = make([]int, len(parts)+1)
	}
	for i, part := range parts {
		b.last = p.scene[min(p.begins[i], len(p.scene)):min(p.begins[i+1], len(p.scene))]
		p.begins[i] = len(b.scene)
		switch {
		case b.still && !part.is(moves):
			b.scene = append(b.scene, b.last...)
		case part.is(late) && m.Intro.IsOpen(): // hidden
		default:
			p.draw(b, i, m)
		}
	}
	if !aligned(p.scene, b.scene) { // Otherwise its keys are as unique as those of the last picture.
		distinctGroups(b.scene)
	}
	p.begins[len(parts)] = len(b.scene)
	p.model, p.revision, p.scene, p.layout, p.flying = m, m.Revision(), b.scene, b.layout, b.flying
	if !b.still {
		p.drawn = make(map[string]*Group, len(b.scene))
		for _, g := range b.scene {
			p.drawn[g.Key()] = g
		}
	}
	return b.scene
}

// draw draws one part of the page. If that fails and p.contain is set, the part's last
// picture stays.
func (p *Painter) draw(b *builder, i int, m *app.Model) {
	if p.contain {
		began := len(b.scene)
		defer func() {
			p.causes[i] = transaction.Recovered(recover())
			if p.causes[i] != nil {
				b.group, b.scene = nil, append(b.scene[:began], b.last...)
			}
		}()
	}
	parts[i].draw(b, m)
}

// faults lists the parts that still show an earlier picture because drawing them failed.
func (p *Painter) faults() []Fault {
	var list []Fault
	for i, cause := range p.causes {
		if cause != nil {
			list = append(list, Fault{parts[i].name, cause})
		}
	}
	return list
}

// Draw draws the whole page without an earlier picture.
func Draw(m *app.Model) Scene { return (&Painter{}).Draw(m) }

// builder collects groups, and the elements of the group that is being drawn.
type builder struct {
	before map[string]*Group // the groups of the last picture, by key
	still  bool              // only the shown moment differs from the last picture
	last   Scene             // the last picture of the current part
	layout layout
	flying []*view.Message
	scene  Scene
	group  *Group
	stamp  []byte // see written
}

// in adds a group: the one from the last picture if its stamp is equal, otherwise a new
// one that draw fills. A nil stamp is never equal.
func (b *builder) in(key string, stamp any, draw func()) {
	if old := b.before[key]; old != nil && stamp != nil && old.stamp == stamp {
		b.scene = append(b.scene, old)
		return
	}
	b.begin(key, stamp, nil, draw)
}

// moving is like in, but the group has attributes (Group.Moves) that may change while
// the stamp stays equal. An equal stamp costs no allocation.
func moving[S comparable](b *builder, key string, stamp S, moves []Attr, draw func()) {
	if old := b.drawnBefore(key); old != nil {
		if was, ok := old.stamp.(S); ok && was == stamp {
			b.again(old, moves)
			return
		}
	}
	b.begin(key, stamp, moves, draw)
}

// These two methods hold the part of moving that does not depend on the stamp's type, so
// that the program contains it only once.

//go:noinline
func (b *builder) drawnBefore(key string) *Group { return b.before[key] }

//go:noinline
func (b *builder) again(old *Group, moves []Attr) { b.scene = append(b.scene, old.moved(moves)) }

// written is like in. Its stamp is the text in b.stamp.
func (b *builder) written(key string, draw func()) {
	if old := b.before[key]; old != nil {
		if was, ok := old.stamp.(string); ok && was == string(b.stamp) {
			b.scene = append(b.scene, old)
			return
		}
	}
	b.begin(key, string(b.stamp), nil, draw)
}

// begin draws a new group and adds it.
func (b *builder) begin(key string, stamp any, moves []Attr, draw func()) {
	b.group = &Group{Moves: moves, stamp: stamp}
	old := b.before[key]
	if old != nil {
		b.group.Elements = make([]Element, 0, len(old.Elements)*9/8) // with room for a few more
	}
	draw()
	if len(b.group.Elements) == 0 || b.group.Key() != key {
		panic("invariant: group " + key + " begins with its own element")
	}
	if old == nil || !alike(old.Elements, b.group.Elements) { // Otherwise its keys are as unique as before.
		distinct(b.group.Elements)
	}
	b.scene = append(b.scene, b.group)
	if b.still {
		b.before[key] = b.group // Painter.Draw updates this map only after a picture that is not still.
	}
	b.group = nil
}

// moved returns the group with other Moves.
func (g *Group) moved(moves []Attr) *Group {
	if slices.Equal(g.Moves, moves) {
		return g
	}
	return &Group{Elements: g.Elements, Moves: moves, stamp: g.stamp}
}
