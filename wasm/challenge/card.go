package challenge

import "glassraft/wasm/card"

// CardScope implements card.Scoper: the card is about the move that is shown. A quiz asks for what a card would tell.
func (s *Mode) CardScope() card.Scope {
	l := s.shown()
	if s.Challenge.Quiz != nil || l.at == 0 {
		return card.Scope{}
	}
	return card.Scope{Kind: card.OfMove, From: l.steps[l.at-1].event, WithLogs: s.Topics.Logs}
}
