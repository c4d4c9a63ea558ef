package ui

import (
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/vdom"
)

// Builder builds successive scenes. Every draw function adds its groups and elements to a Builder. The zero value is
// ready to use.
//
// A group is cached under its key together with a stamp: a comparable value that holds everything the group is drawn
// from. As long as the stamp stays the same, the cached group is reused and its draw function is not called.
type Builder struct {
	Look Look // what the current mode shows

	OnlyTimeChanged bool        // only the model's clock has changed since the previous scene
	Previous        vdom.Scene  // the current page part's groups in the previous scene
	Stamp           StampBuffer // scratch space in which callers of AddGroupWithTextStamp write their stamp

	dividedScene // the scene that is being built
	last         dividedScene
	current      *vdom.Group            // the group that is being drawn
	cache        map[string]*vdom.Group // the groups of the previous scene, by key
	shared       []any                  // see Shared
}

// AddGroup adds a group to the scene. It reuses the cached group if the stamp is unchanged and not nil. Otherwise it
// calls draw, which must first add an element with the group's key.
func (b *Builder) AddGroup(key string, stamp any, draw func()) {
	b.AddAnimatedGroup(key, stamp, nil, draw)
}

// AddAnimatedGroup is like AddGroup, but also sets attributes of the outermost element that can change without a
// redraw.
func (b *Builder) AddAnimatedGroup(key string, stamp any, animated []vdom.Attr, draw func()) {
	if old := b.cache[key]; old != nil && stamp != nil && old.Stamp == stamp {
		b.Reuse(old.WithAnimated(animated))
		return
	}
	b.drawGroup(key, stamp, animated, draw)
}

// AddGroupWithTextStamp is like AddGroup, for groups that are drawn from slices, which Go cannot compare. The caller
// must first reset b.Stamp and write the stamp to it.
func (b *Builder) AddGroupWithTextStamp(key string, draw func()) {
	if old := b.cache[key]; old != nil {
		if was, ok := old.Stamp.(string); ok && was == string(b.Stamp) {
			b.Reuse(old)
			return
		}
	}
	b.drawGroup(key, string(b.Stamp), nil, draw)
}

// Cached returns the cached group with the given key, or nil.
func (b *Builder) Cached(key string) *vdom.Group { return b.cache[key] }

// Reuse adds groups from an earlier scene, unchanged.
func (b *Builder) Reuse(groups ...*vdom.Group) { b.scene = append(b.scene, groups...) }

// drawGroup adds a new group, which draw fills. The first element must have the group's key.
func (b *Builder) drawGroup(key string, stamp any, animated []vdom.Attr, draw func()) {
	b.current = &vdom.Group{Animated: animated, Stamp: stamp}
	old := b.cache[key]
	if old != nil {
		b.current.Elements = make([]vdom.Element, 0, len(old.Elements)*9/8) // Leave room for a few more elements.
	}
	draw()
	if len(b.current.Elements) == 0 || b.current.Key() != key {
		panic("invariant: group " + key + " begins with its own element")
	}
	if old == nil || !vdom.SameElements(old.Elements, b.current.Elements) { // Otherwise the keys are known to be unique.
		vdom.DeduplicateKeys(b.current.Elements)
	}
	b.scene = append(b.scene, b.current)
	if b.OnlyTimeChanged {
		b.cache[key] = b.current // EndScene rebuilds the cache only when the model has changed.
	}
	b.current = nil
}

// SetRoot sets attributes of a root. An empty value removes the attribute.
func (b *Builder) SetRoot(key string, pairs ...string) {
	b.current = &vdom.Group{IsRoot: true}
	b.Add("", key, "", pairs...)
	b.scene = append(b.scene, b.current)
	b.current = nil
}

// Add adds an element to the current group; pairs are attribute names and values.
// It skips empty values, so callers can write conditions inline.
func (b *Builder) Add(parent, key, tag string, pairs ...string) string {
	return b.current.Add(parent, key, tag, pairs...)
}

// Text adds an element that contains only text.
func (b *Builder) Text(parent, key, tag string, text say.Text, pairs ...string) string {
	return b.current.AddText(parent, key, tag, text, pairs...)
}

// Control adds a form control with a value.
func (b *Builder) Control(parent, key, tag, value string, pairs ...string) string {
	b.Add(parent, key, tag, pairs...)
	b.LastElement().Value, b.LastElement().HasValue = value, true
	return key
}

// LastElement returns the element that was added last.
func (b *Builder) LastElement() *vdom.Element { return &b.current.Elements[len(b.current.Elements)-1] }

// StampBuffer encodes a stamp as text. It is reused, so that an unchanged group costs no allocation.
type StampBuffer []byte

func (s *StampBuffer) Reset() { *s = (*s)[:0] }

func (s *StampBuffer) AddText(texts ...string) {
	for _, text := range texts {
		*s = append(*s, text...)
	}
}

func (s *StampBuffer) AddNumbers(numbers ...uint64) {
	for _, n := range numbers {
		*s = append(strconv.AppendUint(*s, n, 36), ' ')
	}
}

func (s *StampBuffer) AddBools(flags ...bool) {
	for _, on := range flags {
		*s = append(append(*s, When(on, "+")...), '.')
	}
}
