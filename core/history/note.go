package history

import "glassraft/core"

// Annotated wraps an observer so that you can attach a value of your own, a note, to each event. Return an Annotated
// from the newObserver function that you pass to New, and read the notes with History.Note. History.Observer returns
// the wrapped Observer.
type Annotated struct {
	core.Observer

	// Annotate returns the note for the current event. It is called once for each new event, and not again in replays.
	// message is the message that the event acted on, or nil. Annotate must not change the history's position.
	Annotate func(h *History, message *core.Message) any
}

// Note returns an event's note, without a replay. It is nil at Start, and if the history's observer is not Annotated.
func (h *History) Note(id EventID) any { return h.node(id).note }
