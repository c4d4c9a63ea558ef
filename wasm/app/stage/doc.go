// Package stage places the nodes: on a ring that leaves room for their labels, or where the user
// moved them. It also knows which part of the stage is visible.
//
// It is pure geometry and does not draw (wasm/scene does).
//
// Read stage.go, then ring.go (how large the nodes can be) and zoom.go.
//
//	var m stage.Model
//	m.SetNodeCount(5)
//	fmt.Println(m.Position(1)) // at the top, in the middle
package stage
