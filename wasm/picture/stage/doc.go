// Package stage arranges the picture: its scale, the places of the ring and the table, the nodes on the ring or where the user
// moved them, and the walls of a divided network. It also knows which part of the picture is visible, and whether a change may
// be animated.
//
// It is geometry and does not draw (wasm/picture/stage/draw does).
//
// Read stage.go, then arrangement.go (the layout rule), ring.go (how large the nodes can be), rows.go (the ring, unrolled),
// seats.go (who sits where), walls.go, band.go and motion.go.
//
//	var m stage.Model
//	m.Show(frame, effects)
//	fmt.Println(m.Plan().Nodes[0]) // at the top of the ring
package stage
