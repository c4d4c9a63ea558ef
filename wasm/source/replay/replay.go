package replay

import (
	"errors"
	"fmt"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
)

// ErrDiffers is returned if an event has a different outcome with the traced copy than with the unmodified library.
var ErrDiffers = errors.New("the traced copy of etcd/raft behaved differently from the unmodified library")

// Event is an event together with a recording of what the library did in it.
type Event struct {
	ID      history.EventID
	Event   core.Event
	Effects core.Effects
	// Before and After are the cluster before and after the event. They are copies, so moving in the history doesn't
	// affect them.
	Before, After *core.Cluster
	Calls         []*calls.Call // the driver's calls of the library, in order
	Complete      bool          // false if the recorder reached probe.StepsMax, so that the last calls are missing
}

// Record replays and records an event. As a side effect, it moves h to the event's parent. want is the fingerprint that
// the unmodified library produced after the event.
func Record(h *history.History, id history.EventID, want core.Fingerprint) (*Event, error) {
	if h.Event(id) == nil {
		return nil, history.ErrNoSuchEvent
	}
	parent := h.Parent(id)
	if err := h.Seek(parent); err != nil {
		return nil, err
	}
	e := &Event{ID: id, Event: h.Event(id)}
	var err error
	if e.Before, err = h.Cluster().Clone(); err != nil {
		return nil, err
	}
	if e.After, err = h.Cluster().Clone(); err != nil {
		return nil, err
	}
	steps, complete := probe.Record(func() { e.Effects, err = e.After.Do(e.Event) })
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDiffers, err)
	}
	if h.Fingerprint(parent).Add(e.After.Now(), e.Effects) != want {
		return nil, ErrDiffers
	}
	e.Calls, e.Complete = calls.Build(steps), complete
	return e, nil
}
