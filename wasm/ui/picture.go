package ui

import "glassraft/wasm/vdom"

// dividedScene is a scene that records which groups belong to which page part.
type dividedScene struct {
	scene      vdom.Scene
	partStarts []int // the index in scene at which each page part begins; EndScene appends len(scene)
}

// BeginScene starts a new scene after the model has changed.
func (b *Builder) BeginScene(look Look) {
	b.BeginLaterScene()
	b.Look, b.OnlyTimeChanged, b.shared = look, false, nil
}

// BeginLaterScene starts a new scene when only the model's clock has changed.
func (b *Builder) BeginLaterScene() {
	b.OnlyTimeChanged, b.last = true, b.dividedScene
	b.dividedScene = dividedScene{make(vdom.Scene, 0, len(b.last.scene)+16), make([]int, 0, len(b.last.partStarts))}
}

// BeginPart starts the next page part. Every scene must have the same page parts in the same order, even empty ones.
func (b *Builder) BeginPart() {
	part, starts := len(b.partStarts), b.last.partStarts
	b.partStarts, b.Previous = append(b.partStarts, len(b.scene)), nil
	if part+1 < len(starts) {
		b.Previous = b.last.scene[starts[part]:starts[part+1]]
	}
}

// KeepPart discards what the current page part has drawn so far, and reuses its groups from the previous scene.
func (b *Builder) KeepPart() {
	start := b.partStarts[len(b.partStarts)-1]
	b.current, b.scene = nil, append(b.scene[:start], b.Previous...)
}

// EndScene returns the finished scene.
func (b *Builder) EndScene() vdom.Scene {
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

// Shared returns a value that several page parts need, such as the layout of the stage. There is one value for each
// type T. The first caller creates it, and it is cached until the next BeginScene.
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
