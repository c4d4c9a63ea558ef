package card

import (
	"glassraft/core"
	"glassraft/core/history"
)

// Scope says which events the stops and the card are about, and how the card is chosen.
type Scope struct {
	Kind     ScopeKind
	From, To history.EventID // the events after From count, up to and including To
	WithLogs bool            // the picture has the logs

	// These are for OfStep.
	Node      core.NodeID // the node whose decision the lesson asks for, even if it was before From; 0 leaves the choice to the stops
	Topic     string      // the kind of decision that it asks for, as in script.Card; "" for any
	Check     int         // as in script.Card
	LooksBack bool        // the step has no events, and names a card among those of an earlier one
	NoCard    bool
	NoMarks   bool // at its end, the step has no arrows or frames
	NoStops   bool // the page shows neither them nor the card
}

// ScopeKind is a way to choose a card.
type ScopeKind uint8

const (
	None    ScopeKind = iota
	OfEvent           // the card of the session's description, or else the current event's decision
	OfStep            // the card that the lesson asks for, or else that of the newest stop that has one
	OfMove            // the card of the current stop, as in free play
)

// Scoper is a session.Mode that says what its stops and its card are about. Any other mode shows the card of the current event.
type Scoper interface{ CardScope() Scope }

// start returns the event after which the scope's events count. After "again", From is on another branch, and all events count.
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
