package challenge

import (
	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/app/browser"
)

// deadEnd is what the page knows about the dead end to which the player's moves lead. A search that is still running,
// one that has given up and an impossible challenge all look the same, so that none of them gives anything away.
type deadEnd struct {
	result     string // the challenge with these moves, as the worker got it; "" if they have not come to a dead end
	losingMove int    // the move after which the goals were out of reach; 0 if that is not known
}

// IsDeadEnd reports whether the page shows the player's own moves at a point where they can't go on.
func (s *Mode) IsDeadEnd() bool {
	isOver := len(s.Moves) == 0 && s.Shown().Verdict() != challenge.Solved
	return isOver && s.IsOwn() && s.Challenge.Quiz == nil
}

// LosingMove returns the number of the shown move after which the goals were out of reach, or 0 if none is known.
func (s *Mode) LosingMove() int {
	if !s.IsOwn() {
		return 0
	}
	return s.challenges.deadEnd.losingMove
}

// searchDeadEnd asks the worker for the losing move, if the player has just come to a dead end.
func (m *Model) searchDeadEnd() {
	s := m.Mode()
	if !s.IsDeadEnd() || m.deadEnd.result != "" {
		return
	}
	m.deadEnd.result = s.Shown().Result("")
	if solution := s.Challenge.Solution; solution != nil {
		m.deadEnd.result += script.Moves{Verb: "solution", Lines: solution}.String() + "\n"
	}
	m.window.Send(browser.FindLosingMove{Result: m.deadEnd.result})
}

// forgetDeadEnd drops what is known about the player's moves, and stops the worker if it is still searching.
func (m *Model) forgetDeadEnd() {
	if m.deadEnd.result != "" {
		m.deadEnd = deadEnd{}
		m.window.Send(browser.FindLosingMove{})
	}
}

// OnLosingMove takes the worker's answer about a result. It ignores one about other moves or another challenge.
func (m *Model) OnLosingMove(result string, move int) {
	if result == m.deadEnd.result {
		m.deadEnd.losingMove = move
	}
}
