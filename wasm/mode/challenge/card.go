package challenge

import (
	"slices"

	"glassraft/core"
	"glassraft/wasm/picture/card"
)

// CardScope implements card.Scoper: the stops and the card are about the move that is shown. A quiz asks for what a card would tell.
func (s *Mode) CardScope() card.Scope {
	l := s.shown()
	if s.Challenge.Quiz != nil || l.at == 0 {
		return card.Scope{}
	}
	return card.Scope{Kind: card.OfMove, From: l.steps[l.at-1].event, To: l.steps[l.at].event, WithLogs: s.Topics.Logs}
}

// LogEndSince returns the number of the shown move since which a node's log ends as it does, or 0 if it has from the start.
func (s *Mode) LogEndSince(id core.NodeID) int {
	l := s.shown()
	for _, step := range slices.Backward(l.steps[:l.at+1]) {
		if slices.Contains(step.newLogEnds, id) {
			return step.Count
		}
	}
	return 0
}

// newLogEnds returns the nodes whose last entry is another one after some events.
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
