package challenge

import (
	"slices"

	"glassraft/core"
	"glassraft/wasm/picture/card"
)

// CardScope implements card.Scoper. It limits the stops and the card to the shown move. A quiz has no card, because the
// card would reveal the answers.
func (s *Mode) CardScope() card.Scope {
	l := s.shown()
	if s.Challenge.Quiz != nil || l.at == 0 {
		return card.Scope{}
	}
	return card.Scope{Kind: card.OfMove, From: l.steps[l.at-1].event, To: l.steps[l.at].event, WithLogs: s.Topics.Logs}
}

// LogEndSince returns the number of the latest move, up to the shown one, that changed a node's last log entry. It
// returns 0 if no move did.
func (s *Mode) LogEndSince(id core.NodeID) int {
	l := s.shown()
	for _, step := range slices.Backward(l.steps[:l.at+1]) {
		if slices.Contains(step.newLogEnds, id) {
			return step.Count
		}
	}
	return 0
}

// newLogEnds returns the nodes whose last log entry is different after the events.
func newLogEnds(events []recordedEvent) (nodes []core.NodeID) {
	if len(events) == 0 {
		return nil
	}
	for _, now := range events[len(events)-1].after.Nodes {
		if was, exists := events[0].before.Node(now.ID); !exists || was.Log.Last() != now.Log.Last() {
			nodes = append(nodes, now.ID)
		}
	}
	return nodes
}
