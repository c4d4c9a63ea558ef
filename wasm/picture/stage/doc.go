// Package stage computes the layout of the cluster view: its scale, and the positions of the nodes, the log table, the
// walls and the bands. It also tracks the zoom, and whether a change may be animated. Package
// wasm/picture/stage/draw does the drawing.
//
//	var m stage.Model
//	m.Show(frame, effects)
//	fmt.Println(m.Plan().Nodes[0]) // the centre of S1, at the top of the ring
//
// Read stage.go first. Then arrangement.go chooses the scale and places the table, ring.go or rows.go places the seats,
// seats.go assigns the nodes to them, and walls.go builds the resulting Plan.
//
// # Terms
//
// The glossary in wasm/doc.go defines picture, stage, ring, table, wall, band, halo and pill. In this package:
//
//   - unit: the measure of lengths, unless a comment says otherwise. One unit is Plan.Scale CSS pixels.
//   - natural size: the size in units that something has when there is enough space.
//   - ring's box: the rectangle reserved for the ring. Its upper left corner is the origin.
//   - seat: one of the positions for nodes on the ring.
//   - rows: the layout for small pictures, in which each node is to the left of its row of the table.
//   - group: the nodes on one side of a network partition (not a group of a scene).
//   - latecomer: a node that was added during a partition. Its own links aren't cut, so it can reach every group.
//   - request strip: the list of client requests along the top of the picture (not the timeline).
//   - count: a band around the nodes whose votes or acknowledgements a node has collected towards a quorum.
//   - history band: a band around the nodes that did something earlier, such as storing an entry.
//   - caption: the text that describes a band, such as "votes for S1" (not the caption of a stop).
//   - projected: enlarged for showing on a projector.
package stage
