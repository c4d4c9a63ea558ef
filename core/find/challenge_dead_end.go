package find

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/script"
)

// The work of a search for a losing move is counted in events, so that its answer is the same on every machine.
const (
	losingMoveWorkMax = 1_500_000 // enough for eleven moves with four choices each, if many of them lead to equal positions
	cloneWork         = 3
	digestWork        = 10
	recoveryWork      = 500
)

// errGaveUp ends a search that can't tell whether a position is solvable.
var errGaveUp = errors.New("the search gave up")

// LosingMove returns the number of the move after which a challenge's goals were out of reach, counted from 1. It has
// then found a solution from the position before that move, and has tried every sequence of moves after it.
//
// It returns 0 if the goals are still in reach, if they never were, or if the answer takes more than workMax, which is
// about a number of events; 0 means one and a half million. It returns an error if the moves can't be played.
func LosingMove(c *challenge.Challenge, moves []string, workMax int) (int, error) {
	if c.Quiz != nil || c.IsImpossible() {
		return 0, nil
	}
	g, err := newPositionGraph(c, cmp.Or(workMax, losingMoveWorkMax))
	if err != nil {
		return 0, err
	}
	played, err := g.play(moves)
	if err != nil {
		return 0, err
	}
	for count, p := range slices.Backward(played) {
		movesLeft := math.MaxInt
		if c.Budget > 0 {
			movesLeft = c.Budget - count
		}
		solvable, err := g.isSolvable(p, movesLeft)
		if err != nil || solvable && count == len(moves) {
			return 0, nil
		}
		if solvable {
			return count + 1, nil
		}
	}
	return 0, nil
}

// positionGraph holds the positions of a challenge that a search has seen, and the moves between them. The searches
// from all of the player's positions share it, so no position is expanded twice.
type positionGraph struct {
	*solver
	first      *challenge.Attempt
	positions  map[uint64]*position // by digest
	cachedRuns map[int]*position    // for each number of moves, the position whose run was needed last
	workLeft   int
	// dropsStaleVotes is true if a message of an old term can never have an effect again; see dropStaleVotes.
	dropsStaleVotes bool
	// ignoresLinks is true if no goal can tell two positions apart that differ only in their cut links.
	ignoresLinks bool
}

// position is a state of a challenge. Most hold only the events that lead to them, since a run takes far more memory.
type position struct {
	attempt *challenge.Attempt
	run     *moveRun  // never nil if before is nil
	before  *position // nil for a position of the player
	events  []core.Event

	isTried    bool        // its moves were tried, so wins is known
	wins       bool        // one of its moves meets the goals
	isExpanded bool        // next is known, too
	next       []*position // the positions after its moves, except those that break a goal
	// afterLinkMove has the position after each move that sets all links, by its text. Positions that differ only in their
	// links share it, because such a move takes them all to the same position.
	afterLinkMove map[string]*position
}

func newPositionGraph(c *challenge.Challenge, workMax int) (*positionGraph, error) {
	// The search counts the moves itself, because it may reach one position with different numbers of moves left.
	unlimited := *c
	unlimited.Budget = 0
	s, first, err := newSolver(&unlimited)
	if err != nil {
		return nil, err
	}
	s.start.skipsChecker = !needsHistory(first.attempt)
	countsMessages := func(goal script.Reach) bool { return goal.Condition.Mentions("in-flight") }
	dropsStale := !s.neverMerges && !slices.ContainsFunc(c.Goals, countsMessages) &&
		!slices.ContainsFunc(c.AllowedActions(), mayLowerTerm)
	seesLinks := func(goal script.Reach) bool { return goal.Condition.Mentions("cut", "in-flight") }
	return &positionGraph{
		solver:          s,
		first:           first.attempt,
		positions:       map[uint64]*position{},
		cachedRuns:      map[int]*position{},
		workLeft:        workMax,
		dropsStaleVotes: dropsStale,
		ignoresLinks:    !s.neverMerges && !slices.ContainsFunc(c.Goals, seesLinks),
	}, nil
}

// needsHistory reports whether a goal that is still open is about the past. A decided goal is never looked at again.
func needsHistory(a *challenge.Attempt) bool {
	return slices.ContainsFunc(a.Goals, func(goal challenge.Goal) bool { return !goal.Decided && isAboutHistory(goal.Reach) })
}

// isAboutHistory reports whether a goal depends on the checker or on requests, and not only on the nodes' state.
func isAboutHistory(goal script.Reach) bool {
	return goal.Condition.AboutRecovery() || goal.Condition.Mentions(
		"safe", "violated", "mistakes", "split-votes", "applied-in-doubt", "waiting", "outcome", "answer",
	)
}

// mayLowerTerm reports whether a move can take a node back to an earlier term. A node that is down stays so without it.
func mayLowerTerm(move script.Action) bool {
	do, _ := move.(script.Do)
	_, restarts := do.Event.(core.Restart)
	return restarts
}

// play returns the player's positions: the start, and the one after each move.
func (g *positionGraph) play(moves []string) ([]*position, error) {
	played := []*position{{attempt: g.first, run: g.start}}
	for i, text := range moves {
		run := played[i].run.clone()
		attempt, err := played[i].attempt.Play(run, text)
		if err != nil {
			return nil, err
		}
		run.skipsChecker = !needsHistory(attempt)
		played = append(played, &position{attempt: attempt, run: run})
	}
	return played, nil
}

// isSolvable reports whether at most movesLeft moves lead from a position of the player to the goals.
func (g *positionGraph) isSolvable(from *position, movesLeft int) (bool, error) {
	if verdict := from.attempt.Verdict(); verdict != challenge.Open {
		return verdict == challenge.Solved, nil
	}
	if g.followsSolution(from, movesLeft) {
		return true, nil
	}
	level, visited := []*position{from}, map[*position]bool{}
	for ; movesLeft > 0 && len(level) > 0; movesLeft-- {
		var next []*position
		for _, p := range level {
			if err := g.expand(p, movesLeft == 1); err != nil || p.wins {
				return p.wins, err
			}
			for _, successor := range p.next {
				if !visited[successor] {
					visited[successor] = true
					next = append(next, successor)
				}
			}
		}
		level = next
	}
	return false, nil
}

// followsSolution reports whether some rest of the challenge's own solution also works from a position of the player.
// That is far cheaper than a search.
func (g *positionGraph) followsSolution(from *position, movesLeft int) bool {
	solution := from.attempt.Challenge.Solution
	for length := min(len(solution), movesLeft); length > 0 && g.workLeft > 0; length-- {
		run := from.run.clone()
		attempt, _ := from.attempt.PlayAll(run, solution[len(solution)-length:]) // It stops at a move that doesn't fit.
		g.workLeft -= workOfMoves(from.attempt, attempt, run)
		if attempt.Verdict() == challenge.Solved {
			return true
		}
	}
	return false
}

// expand tries the moves of a position, unless it has done so before. Most positions are reached with one move left,
// and then it saves the time to hash their successors.
func (g *positionGraph) expand(p *position, isLastMove bool) error {
	if p.isExpanded || p.isTried && isLastMove {
		return nil
	}
	if g.workLeft <= 0 || p.attempt.Verdict() == challenge.OutOfMoves {
		return errGaveUp
	}
	p.isTried, p.isExpanded = true, !isLastMove
	from := g.runAt(p)
	for _, move := range p.attempt.Moves(from) {
		if !g.inFlightMatters && isSilentDrop(from.Cluster(), move) {
			continue
		}
		setsLinks := g.onlySetsLinks(p, move)
		if setsLinks && isLastMove { // It can't meet a goal.
			continue
		}
		if known := p.afterLinkMove[move.Text]; setsLinks && known != nil {
			p.next = append(p.next, known)
			continue
		}
		run := from.clone()
		attempt, err := p.attempt.Make(run, move)
		g.workLeft -= workOfMoves(p.attempt, cmp.Or(attempt, p.attempt), run)
		switch {
		case errors.Is(err, core.ErrNothingNew):
		case err != nil:
			return err
		case attempt.Verdict() == challenge.Solved:
			p.wins = true
			return nil
		case attempt.Verdict() != challenge.Broken && !isLastMove:
			after := g.positionAfter(p, attempt, run)
			p.next = append(p.next, after)
			if setsLinks {
				p.shareLinkMove(move, after)
			}
		}
	}
	return nil
}

// onlySetsLinks reports whether a move replaces all cuts, and changes nothing else that matters. The first move doesn't
// count, since it also finishes the work that the start has left.
func (g *positionGraph) onlySetsLinks(p *position, move challenge.Move) bool {
	do, _ := move.Action().(script.Do)
	heal, heals := do.Event.(core.Heal)
	_, partitions := do.Event.(core.Partition)
	setsAll := partitions || heals && heal == core.Heal{}
	isUnlimited := move.Left == 0
	return setsAll && isUnlimited && g.ignoresLinks && p.attempt.Count > 0
}

// shareLinkMove notes where a move that only sets the links leads, for p and for the position after it.
func (p *position) shareLinkMove(move challenge.Move, after *position) {
	if p.afterLinkMove == nil {
		p.afterLinkMove = map[string]*position{}
	}
	p.afterLinkMove[move.Text] = after
	if after.afterLinkMove == nil {
		after.afterLinkMove = p.afterLinkMove
	}
}

// workOfMoves returns the cost of the moves between two attempts, which were made on a new clone of a run.
func workOfMoves(before, after *challenge.Attempt, run *moveRun) int {
	return cloneWork + len(run.events) + recoveryWork*(after.RecoveryChecks-before.RecoveryChecks)
}

// positionAfter returns the position to which a move has led, and adds it to the graph if it is new.
func (g *positionGraph) positionAfter(before *position, attempt *challenge.Attempt, run *moveRun) *position {
	if g.dropsStaleVotes {
		dropStaleVotes(run)
	}
	g.workLeft -= digestWork
	run.skipsChecker = !needsHistory(attempt)
	digest := g.digest(run, attempt)
	if g.positions[digest] == nil {
		g.positions[digest] = &position{attempt: attempt, before: before, events: run.events}
	}
	return g.positions[digest]
}

// dropStaleVotes drops the vote requests and responses whose receiver is in a later term, and will ignore them.
// Otherwise each order of a player's timeouts would be a position of its own.
func dropStaleVotes(run *moveRun) {
	for _, m := range slices.Clone(run.Cluster().InFlight()) {
		isVote := m.Raft.GetType() == raftpb.MsgVote || m.Raft.GetType() == raftpb.MsgVoteResp
		receiver, err := run.Cluster().Node(m.To())
		if isVote && err == nil && core.Term(m.Raft.GetTerm()) < receiver.State().Term {
			run.redo(core.Drop{Msg: m.ID})
		}
	}
}

// runAt returns the run of a position. A search expands siblings one after the other, so the runs on the way to the
// last position are kept.
func (g *positionGraph) runAt(p *position) *moveRun {
	if p.run != nil {
		return p.run
	}
	p.run = g.runAt(p.before).clone()
	p.run.redo(p.events...)
	p.run.skipsChecker = !needsHistory(p.attempt)
	g.workLeft -= cloneWork + len(p.events)
	if last := g.cachedRuns[p.attempt.Count]; last != nil {
		last.run = nil
	}
	g.cachedRuns[p.attempt.Count] = p
	return p.run
}
