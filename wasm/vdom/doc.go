// Package vdom is a small virtual DOM. A Scene describes the page's elements, and Patch computes the operations that
// turn one scene into the next.
//
// The package doesn't know what the elements show, and never calls the browser: web/src/patch.js applies the patch.
// wasm/scene uses it to draw the page, and wasm/source/panel to draw the Source tab.
//
// Every element has a unique key, which identifies it from one scene to the next. Elements are stored in flat lists,
// and refer to their parents by key. At the top of the tree are the roots: the elements of index.html that have a
// data-root attribute, whose value is their key. A patch fills the roots in, but never creates, moves or removes them.
//
// Read shape.go, then diff.go.
package vdom
