// Package stage places the nodes, on a ring or where the user moved them, and with them the client and the walls of a
// divided network. It also knows which part of the stage is visible, and whether a change may be animated.
//
// It is geometry and does not draw (wasm/stage/draw does).
//
// Read stage.go, then ring.go (how large the nodes can be), seats.go (who sits where), walls.go, band.go, motion.go
// and rows.go (the layout on a phone).
//
//	var m stage.Model
//	m.Show(frame, effects)
//	fmt.Println(m.Plan().Nodes[0]) // at the top of the ring
package stage
