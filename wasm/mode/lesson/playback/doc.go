// Package playback schedules the animation of events that have already run, so that it takes a few seconds and a viewer
// can follow it. The events are known in advance, so it can give more time to votes and entries, and less to quiet
// periods.
//
// A Model only computes what to show at each moment: the event, the virtual time, and how far messages have travelled.
// Package lesson moves the history accordingly.
//
//	for p := playback.New(run, before, after); !p.Ended(); p.Advance(elapsedMs) {
//		show(p.Event(), p.Clock())
//	}
//
// Read playback.go (what is shown when), then plan.go (how long each event takes).
//
// # Terms
//
//	virtual time   the simulated cluster's clock
//	playback time  real milliseconds since the playback began, not counting rests
//	rest           a pause of up to a second at one of the events passed to RestAt
//	turning point  a major event, such as a role change or a crash (see history.Mark.IsTurningPoint)
package playback
