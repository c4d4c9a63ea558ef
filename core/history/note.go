package history

import "glassraft/core"

// Annotated is an observer for New that makes the history keep a note of the caller's with each event. History.Observer
// returns the Observer inside it.
type Annotated struct {
	core.Observer

	// Annotate returns the note for the current event, when that is first done. message is the one that the event was about, or
	// nil. It must not move the history.
	Annotate func(h *History, message *core.Message) any
}

// Note returns an event's note, without a replay. It is nil at Start, and if the history's observer is not Annotated.
func (h *History) Note(id EventID) any { return h.node(id).note }
