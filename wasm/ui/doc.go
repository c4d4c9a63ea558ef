// Package ui has what all of the page's drawing uses: the Builder that adds elements to a picture, buttons, the frame of a
// dialog, and helpers for words and paths. It draws no feature: each has its own folder draw, and wasm/scene puts them together.
//
// A Look is what a mode shows. Shared drawing reads the builder's Look, and never asks which mode is open.
//
// Read builder.go (how elements are added, and when they are reused), look.go and roots.go (the regions of index.html).
//
//	list := b.Add(ui.RootChallengePanel, "hints", "ul", "class", "hints")
//	b.Text(list, "hints.first", "li", say.Fill("Try {node}.", id))
package ui
