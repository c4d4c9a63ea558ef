// Package film plays back a stretch of a run that has already happened, in a few seconds that
// a viewer can follow. The events are known in advance, so the film can give more time to votes
// and entries, and less to quiet stretches.
//
// A Model knows what to show at each moment: the event, the virtual time, and how far messages
// have travelled. It does not move the history (wasm/app does), draw (wasm/scene does) or explain
// anything (the lesson does).
//
// Read film.go (what is shown when), then plan.go (how long each event takes).
//
//	for f := playback.New(run, before, after); !f.Ended(); f.Pass(elapsedMs) {
//		show(f.Event(), f.Clock())
//	}
package playback
