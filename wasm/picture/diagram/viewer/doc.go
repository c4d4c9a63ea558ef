// Package viewer holds the state and the actions of the diagram (the Messages view): opening, scrolling and saving it,
// and selecting an arrow. It also switches between the Nodes, Storage and Messages views. Package diagram computes the
// shapes, and wasm/picture/diagram/draw puts them on the page. Read model.go, then arrows.go.
//
//	m.Scroll(-120, 0)
//	shapes := m.Shapes()
package viewer
