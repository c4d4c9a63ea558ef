package challenge

import (
	"cmp"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/app/browser"
)

// deadEnd is the state of the worker's search for the losing move. The player can't tell whether the search is still
// running, has given up, or has found the challenge impossible, because that would reveal whether there is a solution.
type deadEnd struct {
	result        string // the script last sent to the worker: the challenge and the moves so far; "" if none
	moves         int    // the number of moves in result
	isPending     bool   // the worker has not answered yet
	losingMove    int    // the move after which the goals were out of reach; 0 if that is not known
	isReached     bool   // the player has reached the dead end; until then, losingMove is hidden
	workerMissing bool   // the worker's program isn't downloaded, and will be only if the player asks
}

// headStartMoves is how many moves are left in the budget when the search starts. It starts before the dead end because
// proving that an early move lost takes many seconds, and players don't wait that long. With so few moves left, the
// search ends quickly if the goals are still reachable.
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

// OffersSearch reports whether to show a button that starts the search for the losing move, because the search couldn't
// run automatically.
func (s *Mode) OffersSearch() bool { return s.IsDeadEnd() && s.challenges.deadEnd.workerMissing }

// searchDeadEnd asks the worker for the losing move, if the player is at a dead end or near the end of the budget. It
// doesn't interrupt a running search of a prefix of the moves, because a losing move in the prefix is also the losing
// move of the whole sequence.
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

// reviseDeadEnd is called when the player makes a new move. kept is the number of earlier moves that remain. The search
// is reset if its outcome depends on a move that was discarded.
func (m *Model) reviseDeadEnd(kept int) {
	m.deadEnd.isReached = false
	if cmp.Or(m.deadEnd.losingMove, m.deadEnd.moves) > kept {
		m.forgetDeadEnd()
	}
}

// forgetDeadEnd resets the search, and stops the worker if it is still searching.
func (m *Model) forgetDeadEnd() {
	if m.deadEnd.result != "" {
		m.window.Send(browser.FindLosingMove{})
	}
	m.deadEnd = deadEnd{}
}

// OnLosingMove handles the worker's answer. result is the script that was searched; an answer to an outdated request is
// ignored.
func (m *Model) OnLosingMove(result string, move int, workerMissing bool) {
	if result != m.deadEnd.result || !m.IsOpen() {
		return
	}
	m.deadEnd.losingMove, m.deadEnd.isPending, m.deadEnd.workerMissing = move, false, workerMissing
	m.searchDeadEnd() // The player may have moved since.
}
