package challenge

import (
	"cmp"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/app/browser"
)

// deadEnd is what the page knows about the dead end to which the player's moves lead. A search that is still running,
// one that has given up and an impossible challenge all look the same, so that none of them gives anything away.
type deadEnd struct {
	result        string // the challenge with the player's first moves, as the worker got it last; "" if it has got none
	moves         int    // the number of those moves
	isPending     bool   // the worker has not answered yet
	losingMove    int    // the move after which the goals were out of reach; 0 if that is not known
	isReached     bool   // the player has come to the dead end; until then, the page keeps losingMove to itself
	workerMissing bool   // the worker's program is missing, and only the player can have it downloaded
}

// headStartMoves is the number of moves before the end of the budget at which the search begins. Proving that an early
// move lost takes many seconds, and players don't wait that long at a dead end. With so few moves left, the search ends
// quickly if the goals are still in reach.
const headStartMoves = 4

// IsDeadEnd reports whether the page shows the player's own moves at a point where they can't go on.
func (s *Mode) IsDeadEnd() bool {
	isOver := len(s.Moves) == 0 && s.Shown().Verdict() != challenge.Solved
	return isOver && s.IsOwn() && s.Challenge.Quiz == nil
}

// LosingMove returns the number of the shown move after which the goals were out of reach, or 0 if none is known.
func (s *Mode) LosingMove() int {
	if !s.IsOwn() || !s.challenges.deadEnd.isReached {
		return 0
	}
	return s.challenges.deadEnd.losingMove
}

// OffersSearch reports whether the player has to ask for the search for the losing move.
func (s *Mode) OffersSearch() bool { return s.IsDeadEnd() && s.challenges.deadEnd.workerMissing }

// searchDeadEnd asks the worker for the losing move, if the player is at a dead end or near the end of the budget. A
// search for fewer of the same moves goes on instead: if it finds a losing move, that is also the one of all moves.
func (m *Model) searchDeadEnd() {
	s, d := m.Mode(), &m.deadEnd
	a, budget := s.Shown(), s.Challenge.Budget
	d.isReached = d.isReached || s.IsDeadEnd()
	isNearEnd := len(s.Moves) > 0 && a.Count > 0 && budget > 0 && budget-a.Count <= headStartMoves
	isDue := s.IsDeadEnd() || isNearEnd && s.Challenge.Quiz == nil
	isCovered := d.isPending || d.losingMove > 0 || a.Count <= d.moves
	if !isDue || isCovered {
		return
	}
	m.startSearch(false)
}

func (m *Model) startSearch(isAsked bool) {
	s, d := m.Mode(), &m.deadEnd
	a := s.Shown()
	d.result, d.moves, d.isPending, d.workerMissing = a.Result(""), a.Count, true, false
	if solution := s.Challenge.Solution; solution != nil {
		d.result += script.Moves{Verb: "solution", Lines: solution}.String() + "\n"
	}
	m.window.Send(browser.FindLosingMove{Result: d.result, IsAsked: isAsked})
}

// reviseDeadEnd keeps what still holds when the player makes a new move after a number of the old ones.
func (m *Model) reviseDeadEnd(kept int) {
	m.deadEnd.isReached = false
	if cmp.Or(m.deadEnd.losingMove, m.deadEnd.moves) > kept {
		m.forgetDeadEnd()
	}
}

// forgetDeadEnd drops what is known about the player's moves, and stops the worker if it is still searching.
func (m *Model) forgetDeadEnd() {
	if m.deadEnd.result != "" {
		m.window.Send(browser.FindLosingMove{})
	}
	m.deadEnd = deadEnd{}
}

// OnLosingMove takes the worker's answer about a result. It ignores one about other moves or another challenge.
func (m *Model) OnLosingMove(result string, move int, workerMissing bool) {
	if result != m.deadEnd.result || !m.IsOpen() {
		return
	}
	m.deadEnd.losingMove, m.deadEnd.isPending, m.deadEnd.workerMissing = move, false, workerMissing
	m.searchDeadEnd() // The player may have moved since.
}
