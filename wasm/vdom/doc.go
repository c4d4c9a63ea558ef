// Package vdom describes a part of the page as elements with keys, and computes the patch from one description to the next.
//
// It doesn't know what the elements show, and it doesn't touch the browser: web/src/patch.js applies the patch. wasm/scene draws
// the page with it, and wasm/source/panel the tab Source.
//
// Read shape.go, then diff.go.
package vdom
