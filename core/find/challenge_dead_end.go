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

// LosingMove limits its work instead of its time, so that its result is the same on every computer. Work is measured in
// events. These are the default limit, and the costs of cloning a run, hashing it and checking its recovery.
const (
	losingMoveWorkMax = 1_500_000 // enough for eleven moves with four choices each, if many of them lead to equal positions
	cloneWork         = 3
	digestWork        = 10
	recoveryWork      = 500
)

// errGaveUp ends a search that can't tell whether a position is solvable.
var errGaveUp = errors.New("the search gave up")

// LosingMove returns the number of the move that made a challenge unsolvable, counted from 1. It names a move only if
// it has found a solution from the position before the move, and has tried every sequence after the move that fits the
// challenge's budget.
//
// It returns 0 if the challenge is still solvable, if it never was, or if the search needs more work than workMax. Work
// is roughly the number of simulated events, and a check of "recovers" counts as 500. A workMax of 0 means 1.5 million.
// LosingMove tries the challenge's own solution first, so a challenge that was shared without its solution can need
// more work. It returns an error if the moves can't be played.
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

// positionGraph holds the positions of a challenge that a search has seen, and the moves between them. LosingMove
// searches from each position that the player went through. These searches share the graph, so no position is expanded
// twice.
type positionGraph struct {
	*solver
	first      *challenge.Attempt
	positions  map[uint64]*position // by digest
	cachedRuns map[int]*position    // for each number of moves, the position whose run runAt has cached
	workLeft   int
	// dropsStaleVotes is true if it is safe to call dropStaleVotes: a message from an old term can never matter again.
	dropsStaleVotes bool
	// ignoresLinks is true if no goal can tell two positions apart that differ only in their cut links.
	ignoresLinks bool
}

// position is a state of a challenge. Most positions store only the events that lead to them, because a run takes far
// more memory.
type position struct {
	attempt *challenge.Attempt
	run     *moveRun  // never nil if before is nil
	before  *position // the predecessor; nil for a position that the player went through
	events  []core.Event

	isTried    bool        // its moves were tried, so wins is known
	wins       bool        // one of its moves meets the goals
	isExpanded bool        // its successors were computed too, so next is known
	next       []*position // the successors, except those that violate a goal
	// afterLinkMove maps the text of a move that resets all links (a partition or a full heal) to the resulting
	// position. Positions that differ only in their cut links share this map, because such a move takes them all to the
	// same position.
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

// needsHistory reports whether an undecided goal depends on the run's history. Decided goals are not evaluated again.
func needsHistory(a *challenge.Attempt) bool {
	return slices.ContainsFunc(a.Goals, func(goal challenge.Goal) bool { return !goal.Decided && isAboutHistory(goal.Reach) })
}

// isAboutHistory reports whether a goal depends on the checker or on requests, and not only on the nodes' state.
func isAboutHistory(goal script.Reach) bool {
	return goal.Condition.AboutRecovery() || goal.Condition.Mentions(
		"safe", "violated", "mistakes", "split-votes", "applied-in-doubt", "waiting", "outcome", "answer",
	)
}

// mayLowerTerm reports whether a move can take a node back to an earlier term. That requires a restart, because a node
// that has lost its term stays down until then.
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

// isSolvable reports whether the goals can be met within movesLeft moves from one of the player's positions.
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

// followsSolution reports whether some suffix of the challenge's own solution wins from one of the player's positions.
// That is far cheaper than a search.
func (g *positionGraph) followsSolution(from *position, movesLeft int) bool {
	solution := from.attempt.Challenge.Solution
	for length := min(len(solution), movesLeft); length > 0 && g.workLeft > 0; length-- {
		run := from.run.clone()
		attempt, _ := from.attempt.PlayAll(run, solution[len(solution)-length:]) // It stops at an illegal move.
		g.workLeft -= workOfMoves(from.attempt, attempt, run)
		if attempt.Verdict() == challenge.Solved {
			return true
		}
	}
	return false
}

// expand tries the moves of a position, unless it has done so before. If isLastMove is set, it only checks whether a
// move wins, and doesn't hash or store the successors. That saves much time, because most positions are reached with
// one move left.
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
		if setsLinks && isLastMove { // Changing links alone can't meet a goal.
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

// onlySetsLinks reports whether a move resets all links, and changes nothing else that matters. This is never true of
// the first move, which also finishes any work that the challenge's setup left pending.
func (g *positionGraph) onlySetsLinks(p *position, move challenge.Move) bool {
	do, _ := move.Action().(script.Do)
	heal, heals := do.Event.(core.Heal)
	_, partitions := do.Event.(core.Partition)
	setsAll := partitions || heals && heal == core.Heal{}
	isUnlimited := move.Left == 0
	return setsAll && isUnlimited && g.ignoresLinks && p.attempt.Count > 0
}

// shareLinkMove records the result of a move that only resets the links. The resulting position differs from p only in
// its links, so it can share p's map.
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

// runAt returns the run of a position, and rebuilds it from its predecessor's run if necessary. It caches one run for
// each number of moves. That works well because a search expands siblings one after the other.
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
