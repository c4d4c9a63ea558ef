// Package timeline models the strip in the footer: the position of each event on its axis, and where other branches begin.
//
// A View only reads the run. Model adds the user's actions: dragging the cursor along the strip (scrubbing), and going
// to a story item or to another branch. In a presentation, it also records what the audience has seen, and hides the
// rest. Package timeline/draw does the drawing.
//
// The glossary in wasm/doc.go defines run, branch, stop, story and strip. An event's index is its number on the current
// branch, counted from 1. Its position is its coordinate on the axis (see View).
//
// Read model.go, and then view.go. For example, this lists a run's forks:
//
//	v := timeline.View{}.ForRun(run)
//	for _, fork := range v.Forks() {
//		fmt.Println(fork.Index, fork.Events)
//	}
package timeline
