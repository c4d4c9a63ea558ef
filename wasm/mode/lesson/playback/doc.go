// Package playback plays back a stretch of a run that has already happened, in a few seconds that
// a viewer can follow. The events are known in advance, so the playback can give more time to votes
// and entries, and less to quiet stretches. It rests for up to a second at the events that RestAt names.
//
// A Model knows what to show at each moment: the event, the virtual time, and how far messages
// have travelled. It does not move the history (package lesson does), draw (wasm/picture/stage/draw does) or explain
// anything (the lesson does).
//
// Read playback.go (what is shown when), then plan.go (how long each event takes).
//
//	for p := playback.New(run, before, after); !p.Ended(); p.Advance(elapsedMs) {
//		show(p.Event(), p.Clock())
//	}
package playback
