package find

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/script"
)

// ChallengeBounds limit a search for a challenge's solution.
type ChallengeBounds struct {
	Moves   int // the maximum length of a sequence; 0 means that only the challenge's budget of moves limits it
	States  int // stop soon after this many states; 0 means ChallengeStatesMax
	Workers int // the highest number of cores to use; 0 means all
}

// ChallengeSearch is the result of Solve.
type ChallengeSearch struct {
	States int  // the number of distinct states, including the start
	Depth  int  // every sequence of up to this many moves was tried
	All    bool // the search is complete: there is no solution within the challenge's budget of moves
	Closed bool // All is true, and further moves reach no new state, so a larger budget wouldn't help
	// Solution is a shortest sequence of moves that meets the goals, or nil if there is none with up to Depth moves.
	Solution []string
	// Skipped is the error of the first move that failed, for example at the limit of events, or nil. The search can't look
	// beyond such a move, so it is then never complete, and a shorter solution may exist.
	Skipped error
}

// ChallengeStatesMax is the default of ChallengeBounds.States. That many states take a few gigabytes.
const ChallengeStatesMax = 3_000_000

const batchStates = 256 // the number of states that are expanded in parallel between two checks of the bounds

// Solve tries every sequence of a challenge's moves. Like Small.Explore, it is a breadth-first search that expands
// equal states only once. It ends when it finds a solution, reaches a bound, or ctx is cancelled. progress is called
// after each depth, and may be nil.
//
// States are compared by a 64-bit hash that ignores timers, disk backups and random message loss. If a challenge
// depends on any of these, as the condition "recovers" does, no two states count as equal, and the search is far
// slower.
func Solve(
	ctx context.Context, c *challenge.Challenge, bounds ChallengeBounds, progress func(ChallengeSearch),
) (ChallengeSearch, error) {
	if err := cmp.Or(atLeast("moves", bounds.Moves, 0), atLeast("states", bounds.States, 0)); err != nil {
		return ChallengeSearch{}, err
	}
	if c == nil {
		return ChallengeSearch{}, errors.New("the challenge is nil")
	}
	if c.Quiz != nil {
		return ChallengeSearch{}, errors.New("a be-a-node challenge has no solution to search for, because etcd/raft gives the answers")
	}
	s, first, err := newSolver(c)
	if err != nil {
		return ChallengeSearch{}, err
	}
	s.workers = workerCount(bounds.Workers)
	return s.search(ctx, first, bounds, progress), nil
}

// search is the breadth-first search of Solve.
func (s *solver) search(
	ctx context.Context, first *moveState, bounds ChallengeBounds, progress func(ChallengeSearch),
) ChallengeSearch {
	result := ChallengeSearch{States: 1}
	if first.attempt.Goals.Met() {
		result.Solution = []string{}
		return result
	}
	visited, level := map[uint64]struct{}{first.digest: {}}, []*moveState{first}
	for len(level) > 0 && (bounds.Moves == 0 || result.Depth < bounds.Moves) {
		var next []*moveState
		outOfMoves := false
		for batch := range slices.Chunk(level, batchStates) {
			if len(visited) > cmp.Or(bounds.States, ChallengeStatesMax) {
				return result
			}
			for _, state := range s.expandAll(ctx, batch) {
				if state.err != nil {
					result.Skipped = cmp.Or(result.Skipped, state.err)
					continue
				}
				if _, known := visited[state.digest]; known {
					continue
				}
				visited[state.digest] = struct{}{}
				switch state.attempt.Verdict() {
				case challenge.Open:
					next = append(next, state)
				case challenge.OutOfMoves:
					outOfMoves = true
				case challenge.Solved:
					result.States, result.Solution = len(visited), state.attempt.Texts()
					result.Depth++
					return result
				}
			}
			if ctx.Err() != nil {
				return result
			}
		}
		level = next
		result.States = len(visited)
		result.Depth++
		result.All = len(next) == 0 && result.Skipped == nil
		result.Closed = result.All && !outOfMoves
		if progress != nil {
			progress(result)
		}
	}
	return result
}

// moveState is a state of the search. It holds events instead of a cluster, which would take far more memory.
type moveState struct {
	attempt *challenge.Attempt
	before  *moveState   // nil at the start
	events  []core.Event // the events of the move that led here
	digest  uint64
	err     error // why the last move failed; then nothing else is set
}

// expandAll returns the successors of some states, in a fixed order.
func (s *solver) expandAll(ctx context.Context, states []*moveState) []*moveState {
	// Cloning modifies the original, so each worker needs its own copy of the starting run.
	starts := make([]*moveRun, min(s.workers, len(states)))
	for worker := range starts {
		starts[worker] = s.start.clone()
	}
	return slices.Concat(expandInParallel(ctx, len(starts), len(states), func(worker, i int) []*moveState {
		return s.expand(starts[worker].clone(), states[i])
	})...)
}

// expand returns the successors of a state. run is at the start of the challenge.
func (s *solver) expand(run *moveRun, from *moveState) []*moveState {
	run.advanceTo(from)
	var list []*moveState
	for _, move := range from.attempt.Moves(run) {
		if !s.inFlightMatters && isSilentDrop(run.Cluster(), move) {
			continue
		}
		r := run.clone()
		next, err := from.attempt.Make(r, move)
		switch {
		case err == nil:
			list = append(list, &moveState{attempt: next, before: from, events: r.events, digest: s.digest(r, next)})
		case !errors.Is(err, core.ErrNothingNew): // a move that changes nothing hides no state
			list = append(list, &moveState{err: err})
		}
	}
	return list
}

// isSilentDrop reports whether a move drops a message whose loss is not reported to any node or client. A search can
// usually skip such a move, because it is equivalent to never delivering the message.
func isSilentDrop(c *core.Cluster, move challenge.Move) bool {
	do, _ := move.Action().(script.Do)
	drop, drops := do.Event.(core.Drop)
	if !drops {
		return false
	}
	m, err := c.Message(drop.Msg)
	if err != nil {
		return false
	}
	_, isRead := m.ReadOf()
	return !isRead && m.Raft.GetType() != raftpb.MsgSnap && m.Raft.GetType() != raftpb.MsgProp
}
