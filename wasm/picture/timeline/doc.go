// Package timeline models the strip in the footer: the position of each event on its axis, and where other branches begin.
//
// A View only reads the run. Model adds what the user does with it: scrubbing and going to another branch. Neither
// draws (wasm/picture/timeline/draw does).
//
// Read model.go, and then view.go.
//
//	v := timeline.View{}.ForRun(run)
//	for _, fork := range v.Forks() {
//		fmt.Println(fork.Index, fork.Events)
//	}
package timeline
