package ui

import "glassraft/wasm/vdom"

// dividedScene is a scene that is divided into the parts of the page.
type dividedScene struct {
	scene      vdom.Scene
	partStarts []int // the index in scene at which each part begins and, once the picture has ended, the end of the last one
}

// BeginPicture starts the picture of a model that has changed.
func (b *Builder) BeginPicture(look Look) {
	b.BeginLaterPicture()
	b.Look, b.OnlyTimeChanged, b.shared = look, false, nil
}

// BeginLaterPicture starts a picture of the same model as the last one, at another time.
func (b *Builder) BeginLaterPicture() {
	b.OnlyTimeChanged, b.last = true, b.dividedScene
	b.dividedScene = dividedScene{make(vdom.Scene, 0, len(b.last.scene)+16), make([]int, 0, len(b.last.partStarts))}
}

// BeginPart starts the next part of the page. Every picture must have the same parts, even if they stay empty.
func (b *Builder) BeginPart() {
	part, starts := len(b.partStarts), b.last.partStarts
	b.partStarts, b.Previous = append(b.partStarts, len(b.scene)), nil
	if part+1 < len(starts) {
		b.Previous = b.last.scene[starts[part]:starts[part+1]]
	}
}

// KeepPart gives the current part the groups that it had in the last picture, in place of those that it has drawn so far.
func (b *Builder) KeepPart() {
	start := b.partStarts[len(b.partStarts)-1]
	b.current, b.scene = nil, append(b.scene[:start], b.Previous...)
}

// EndPicture returns the finished picture.
func (b *Builder) EndPicture() vdom.Scene {
	if !vdom.SameGroups(b.last.scene, b.scene) { // Otherwise the keys are known to be unique.
		vdom.DeduplicateGroupKeys(b.scene)
	}
	b.partStarts = append(b.partStarts, len(b.scene))
	if !b.OnlyTimeChanged {
		b.cache = make(map[string]*vdom.Group, len(b.scene))
		for _, g := range b.scene {
			b.cache[g.Key()] = g
		}
	}
	return b.scene
}

// Shared returns the value of type T that several parts draw from, such as the layout of the stage. The first caller creates it,
// and it lasts for as long as only the time changes.
func Shared[T any](b *Builder, create func() *T) *T {
	for _, value := range b.shared {
		if found, ok := value.(*T); ok {
			return found
		}
	}
	value := create()
	b.shared = append(b.shared, value)
	return value
}
