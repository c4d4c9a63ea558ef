package find

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"runtime"
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/internal/raftstate"
)

// ChallengeBounds limit a search for a challenge's solution.
type ChallengeBounds struct {
	Moves   int // the length of a sequence; 0 leaves that to the challenge's budget
	States  int // the search stops soon after it has seen this many; 0 means three million, which take a few gigabytes
	Workers int // the highest number of cores to use; 0 means all
}

// ChallengeSearch is the result of Solve.
type ChallengeSearch struct {
	States int  // the number of distinct states, including the start
	Depth  int  // every sequence of up to this many moves was tried
	All    bool // the search is complete: there is no solution within the budget
	Closed bool // in addition, more moves reach no new state, so no budget would be enough
	// Solution is a shortest sequence of moves that meets the goals, or nil if none has up to Depth moves.
	Solution []string
	// Skipped is the error of the first move that failed, for example at the limit of events, or nil. The search can't look
	// beyond such a move, so it is then never complete, and a shorter solution may exist.
	Skipped error
}

const (
	challengeStatesMax = 3_000_000
	batchStates        = 256 // are expanded in parallel, between two checks of the bounds
)

// Solve tries every sequence of a challenge's moves. Like Small.Explore, it is a breadth-first search that expands equal states
// only once. It ends when it finds a solution, reaches a bound, or ctx is cancelled. progress is called after each depth, and may
// be nil.
func Solve(ctx context.Context, c *challenge.Challenge, bounds ChallengeBounds, progress func(ChallengeSearch)) (ChallengeSearch, error) {
	if err := cmp.Or(atLeast("moves", bounds.Moves, 0), atLeast("states", bounds.States, 0)); err != nil {
		return ChallengeSearch{}, err
	}
	if c == nil {
		return ChallengeSearch{}, errors.New("the challenge is nil")
	}
	if c.Quiz != nil {
		return ChallengeSearch{}, errors.New("be-a-node leaves nothing to search for: the library gives the answers")
	}
	s, first, err := newSolver(c)
	if err != nil {
		return ChallengeSearch{}, err
	}
	s.workers = min(cmp.Or(max(bounds.Workers, 0), runtime.GOMAXPROCS(0)), runtime.GOMAXPROCS(0))
	result := ChallengeSearch{States: 1}
	if first.attempt.Goals.Met() {
		result.Solution = []string{}
		return result, nil
	}
	visited, level := map[uint64]struct{}{first.digest: {}}, []*moveState{first}
	for len(level) > 0 && (bounds.Moves == 0 || result.Depth < bounds.Moves) {
		var next []*moveState
		spent := false
		for batch := range slices.Chunk(level, batchStates) {
			if len(visited) > cmp.Or(bounds.States, challengeStatesMax) {
				return result, nil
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
					spent = true
				case challenge.Solved:
					return ChallengeSearch{States: len(visited), Depth: result.Depth + 1, Solution: state.attempt.Texts(), Skipped: result.Skipped}, nil
				}
			}
			if ctx.Err() != nil {
				return result, nil
			}
		}
		level = next
		all := len(next) == 0 && result.Skipped == nil
		result = ChallengeSearch{States: len(visited), Depth: result.Depth + 1, All: all, Closed: all && !spent, Skipped: result.Skipped}
		if progress != nil {
			progress(result)
		}
	}
	return result, nil
}

// moveState is a state of the search. It holds events instead of a cluster, which would take far more memory.
type moveState struct {
	attempt *challenge.Attempt
	before  *moveState   // nil at the start
	events  []core.Event // those of the last move
	digest  uint64
	err     error // why the last move failed; then nothing else is set
}

// solver knows which states of a challenge count as equal. If two that differ did, it could miss a solution. So in doubt, they don't.
type solver struct {
	start   *moveRun
	workers int
	// exact is true if the challenge depends on something that Cluster.Digest leaves out: timers, counters, copies of disks, or the
	// random choices of links. Then no two states count as equal.
	exact bool
	// deliversAll is true if a move delivers messages that the player did not choose. Then their order matters, and dropping
	// a message differs from never delivering it.
	deliversAll bool
}

func newSolver(c *challenge.Challenge) (*solver, *moveState, error) {
	run, err := newRun(c.Config(), nil)
	if err != nil {
		return nil, nil, err
	}
	s := &solver{start: &moveRun{run: hashedRun{Run: run, seenFacts: map[uint64]struct{}{}, withoutLimits: true}}}
	first, err := c.Start(s.start)
	if err != nil {
		return nil, nil, err
	}
	s.exact = isRandom(c.Config().Link) || slices.ContainsFunc(s.start.events, func(e core.Event) bool {
		set, is := e.(core.SetLink)
		return is && isRandom(set.Link)
	})
	// A leader's heartbeats also advance its election timer, which ends a transfer of leadership.
	var beats, transfers bool
	for _, n := range run.Cluster.Nodes() {
		s.exact = s.exact || n.Options().CheckQuorum
	}
	for _, e := range s.start.events {
		transfers = transfers || e.Kind() == core.KindTransferLeader
	}
	for _, allow := range c.Allowed {
		switch verb, _, _ := strings.Cut(allow.Pattern, " "); verb {
		case "run":
			s.exact, s.deliversAll = true, true
		case "wait", "tick", "tick-election", "client", "copy-disk", "link":
			s.exact = true
		case "tick-heartbeat":
			beats = true
		case "transfer-leadership":
			transfers = true
		case "stabilize":
			s.deliversAll = true
		}
		s.exact = s.exact || slices.ContainsFunc(strings.Fields(allow.Pattern), func(word string) bool {
			return strings.HasPrefix(word, "checkquorum=")
		})
	}
	s.exact = s.exact || beats && transfers
	for _, goal := range c.Goals {
		s.exact = s.exact || goal.Condition.Mentions("time", "events", "split-votes", "mistakes", "applied-in-doubt")
		s.deliversAll = s.deliversAll || goal.Condition.Mentions("in-flight", "events")
	}
	return s, &moveState{attempt: first, digest: s.digest(s.start, first)}, nil
}

func isRandom(l core.Link) bool { return l.Loss > 0 || l.Duplicate > 0 }

// expandAll returns the successors of some states, in a fixed order.
func (s *solver) expandAll(ctx context.Context, states []*moveState) []*moveState {
	// Cloning modifies the original, so each worker needs a start of its own.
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
		if !s.deliversAll && isSilentDrop(run.Cluster(), move) {
			continue
		}
		r := run.clone()
		switch next, err := from.attempt.Make(r, move); {
		case err == nil:
			list = append(list, &moveState{attempt: next, before: from, events: r.events, digest: s.digest(r, next)})
		case !errors.Is(err, core.ErrNothingNew): // a move that changes nothing hides no state
			list = append(list, &moveState{err: err})
		}
	}
	return list
}

// isSilentDrop reports whether a move drops a message whose loss no node or client is told of.
func isSilentDrop(c *core.Cluster, move challenge.Move) bool {
	m, err := c.Message(move.Message)
	if err != nil || !strings.HasPrefix(move.Text, "drop ") {
		return false
	}
	_, isRead := m.ReadOf()
	return !isRead && m.Raft.GetType() != raftpb.MsgSnap && m.Raft.GetType() != raftpb.MsgProp
}

// digest returns a hash of all that decides which moves are possible and which goals they meet.
func (s *solver) digest(r *moveRun, a *challenge.Attempt) uint64 {
	if s.exact {
		return uint64(raftstate.Hash(0).AddValue(a.Texts()))
	}
	h := r.requests.AddUint(r.run.digest()).AddValue(a.Uses())
	for _, g := range a.Goals {
		h = h.AddBool(g.Decided)
	}
	for _, n := range r.Cluster().Nodes() {
		h = h.AddValue(n.DownReason())
		for handle := range n.Waiting() {
			h = h.AddValue(handle)
		}
	}
	if s.deliversAll {
		for _, m := range r.Cluster().InFlight() {
			h = h.AddValue(m.Raft)
		}
	}
	return uint64(h)
}

// moveRun is a challenge.Run that records its events.
type moveRun struct {
	run      hashedRun
	events   []core.Event   // since it was cloned
	requests raftstate.Hash // the requests and their results in order, on which linearizability depends
}

func (r *moveRun) clone() *moveRun {
	copied := &moveRun{run: r.run, requests: r.requests}
	copied.run.Run, copied.run.seenFacts = r.run.clone(), maps.Clone(r.run.seenFacts)
	return copied
}

// advanceTo does the events from the start of the challenge to a state.
func (r *moveRun) advanceTo(state *moveState) {
	if state.before == nil {
		return
	}
	r.advanceTo(state.before)
	for _, e := range state.events {
		if _, err := r.Do(e); err != nil {
			panic("invariant: a run can be done again: " + err.Error())
		}
	}
}

func (r *moveRun) Cluster() *core.Cluster  { return r.run.Cluster }
func (r *moveRun) Observer() core.Observer { return r.run.Checker }

func (r *moveRun) Do(e core.Event) (core.Effects, error) {
	if err := r.run.do(e); err != nil {
		return nil, err
	}
	r.events = append(r.events, e)
	switch e.(type) {
	case core.Propose, core.Read, core.ProposeConfChange:
		r.requests = r.requests.AddValue(e.String())
	}
	for _, fx := range r.run.Effects {
		switch fx := fx.(type) {
		case core.RequestDone:
			r.requests = r.requests.AddValue(fx.Handle).AddValue(fx.Result.Outcome).AddValue(fx.Result.Response)
		case core.EntriesAppended:
			// The checker compares an entry with all that were ever written at its index, also with those that are gone.
			for _, entry := range fx.Entries {
				r.run.addFact(tagWritten, entry.GetIndex(), uint64(raftstate.Hash(0).AddUint(entry.GetTerm()).AddBytes(entry.GetData())))
			}
		}
	}
	return r.run.Effects, nil
}
