package challenge

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/history"
	"glassraft/core/view"
)

// watchedRun is a challenge.Run that calls watch after each event.
type watchedRun struct {
	history.Acting
	watch func(*history.History) error
}

func (r watchedRun) Do(e core.Event) (core.Effects, error) {
	effects, err := r.Acting.Do(e)
	return effects, cmp.Or(err, r.watch(r.History))
}

// recorder is a challenge.Run that records the events of moves, so that the list can say what each move did.
type recorder struct {
	history.Acting
	first  int // the number of events before the recorded ones
	frame  *view.Frame
	events []recordedEvent
}

// recordedEvent is an event with the frames around it.
type recordedEvent struct {
	event         core.Event
	before, after *view.Frame
	effects       core.Effects
	decision      *view.Decision // nil if no node decided anything
}

// newRecorder returns a recorder that starts at the current position of h.
func newRecorder(h *history.History, actor history.Actor) *recorder {
	return &recorder{History: h, Actor: actor, first: h.Cluster().Events(), frame: view.Capture(h.Cluster())}
}

// Do implements challenge.Run.
func (r *recorder) Do(e core.Event) (core.Effects, error) {
	effects, err := r.Acting.Do(e)
	if err != nil {
		return nil, err
	}
	before := r.frame
	r.frame = view.CaptureAfter(before, r.Cluster())
	decision := view.Decide(e, effects, before, r.frame)
	r.events = append(r.events, recordedEvent{e, before, r.frame, slices.Clone(effects), decision})
	return effects, nil
}

// eventsOf returns the events of an attempt's last move, which must be among the recorded ones.
func (r *recorder) eventsOf(a *challenge.Attempt) []recordedEvent {
	if a.Before == nil || a.Events == a.Before.Events {
		return nil
	}
	return r.events[a.Before.Events-r.first : a.Events-r.first]
}
