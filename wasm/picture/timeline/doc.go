// Package timeline models the picture of a run over time: the visible part of the branch, the position of each event on the axis,
// the terms of the nodes, and where other branches begin.
//
// A View only reads the run. Model adds what the user does with it: zooming, scrubbing and going to another branch. Neither
// draws (wasm/picture/timeline/draw does).
//
// Read model.go, view.go (the visible part of the lanes), and then pieces.go (what there is to draw in them). strip.go has the
// axis of the strip in the footer, which draws the story instead.
//
//	v := timeline.View{}.ForRun(run, 0)
//	for _, piece := range v.Pieces() {
//		fmt.Println(piece.First, piece.Last, len(piece.Events))
//	}
package timeline
