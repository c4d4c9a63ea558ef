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
	Text         string      // the lesson's text, which names nodes
	Node         core.NodeID // the node whose decision the lesson asks for, even if it was before From; 0 leaves the choice to the text
	Topic        string      // the kind of decision that it asks for, as in script.Card; "" for any
	WithTimeouts bool        // a candidate's first moment is a stop, even if its election is decided later
	NoCard       bool        // the step has stops, but no cards
}

// ScopeKind is a way to choose a card.
type ScopeKind uint8

const (
	None    ScopeKind = iota
	OfEvent           // the card of the session's subject, or else the current event's decision
	OfStep            // the newest decision by the first node that the text names
	OfMove            // the card of the current stop, as in free play
)

// Scoper is a session.Mode that says what its stops and its card are about. Any other mode shows the card of the current event.
type Scoper interface{ CardScope() Scope }

// needsNoMoreThan reports whether the decisions that were collected for another scope are enough for this one.
func (s Scope) needsNoMoreThan(other Scope) bool {
	hasSameEvents := s.Kind == other.Kind && s.From == other.From && s.To == other.To
	asksTheSame := s.Node == other.Node && s.Topic == other.Topic
	return hasSameEvents && (s.Node == 0 || asksTheSame)
}

// eventsBefore returns the number of events on the way to To that don't count.
// After "again", From is on another branch, and all events count.
func (s Scope) eventsBefore(h *history.History) int {
	id := s.To
	for h.Depth(id) > h.Depth(s.From) {
		id = h.Parent(id)
	}
	if id != s.From {
		return 0
	}
	return h.Depth(id)
}
