package card

import (
	"glassraft/core"
	"glassraft/core/history"
)

// Scope says which events the stops and the card are about, and how the card is chosen.
type Scope struct {
	Kind     ScopeKind
	From, To history.EventID // the scope has the events after From, up to and including To
	WithLogs bool            // the picture shows the logs

	// These are for OfStep.
	Node      core.NodeID // the node of the asked card, whose decision may precede From; 0 if none is asked
	Topic     string      // the kind of the asked card, as in script.Card; "" for any
	Check     int         // the check to point out, as in script.Card
	LooksBack bool        // the step has no events, so its "card" command refers to an earlier step's events
	NoCard    bool
	NoMarks   bool // at the step's end, no messages or entries are highlighted
	NoStops   bool // the page shows neither the stops nor the card

	IsOption bool            // the events are those of a try's option
	Decisive history.EventID // the event that made the option's condition true; history.Start if none did
}

// ScopeKind is a way to choose a card.
type ScopeKind uint8

const (
	None    ScopeKind = iota
	OfEvent           // the card of the session's description, or else the current event's decision
	OfStep            // the card that the lesson asks for, or else that of the last stop
	OfMove            // the card of the current stop, as in free play
)

// Scoper is a session.Mode that says what its stops and its card are about. Any other mode shows the card of the current event.
type Scoper interface{ CardScope() Scope }

// start returns the event just before the scope's first event, which is normally From. After the "again" command, which
// replays the run on a new branch, From is not on To's branch, and start returns history.Start.
func (s Scope) start(h *history.History) history.EventID {
	id := s.To
	for h.Depth(id) > h.Depth(s.From) {
		id = h.Parent(id)
	}
	if id != s.From {
		return history.Start
	}
	return id
}
