package find

import (
	"context"
	"fmt"
	"hash/fnv"
	"runtime"
	"slices"
	"strings"
	"sync"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/challenge"
)

// Searched is the result of Solve.
type Searched struct {
	States int  // the number of distinct states, including the start
	Depth  int  // every sequence of up to this many moves was tried
	All    bool // the search is complete: the budget is spent, or more moves reach no new state
	// Solution is a shortest sequence of moves that meets the goals, or nil if none has up to Depth moves.
	Solution []string
}

// challengeStatesMax limits the states of Solve, which each take about a kilobyte.
const challengeStatesMax = 3_000_000

// Solve tries every sequence of a challenge's moves, up to depthMax moves or its budget. Like Small.Explore, it is a
// breadth-first search that expands equal states only once. It ends when it finds a solution or ctx is cancelled. progress is
// called after each depth, and may be nil. It returns core.ErrLimit if there are too many states to remember.
func Solve(ctx context.Context, c *challenge.Challenge, depthMax int, progress func(Searched)) (Searched, error) {
	start := &moveRun{challenge: c}
	if err := start.replay(); err != nil {
		return Searched{}, err
	}
	first, err := c.Start(start)
	if err != nil {
		return Searched{}, err
	}
	s := newSolver(c, start.Cluster())
	result := Searched{States: 1}
	if first.Goals.Met() {
		result.Solution = []string{}
	}
	visited, level := map[uint64]struct{}{}, []moveState{{attempt: first, events: start.events}}
	for result.Solution == nil && !result.All && result.Depth < depthMax {
		var next []moveState
		for batch := range slices.Chunk(level, 4096) {
			for _, state := range s.expandAll(ctx, batch) {
				if _, known := visited[state.digest]; known {
					continue
				}
				visited[state.digest] = struct{}{}
				switch verdict := state.attempt.Verdict(); {
				case verdict == challenge.Open:
					next = append(next, state)
				case verdict == challenge.Solved && result.Solution == nil:
					result.Solution = state.attempt.Texts()
				}
			}
			switch {
			case ctx.Err() != nil:
				return result, nil
			case result.Solution == nil && len(visited) > challengeStatesMax:
				return result, fmt.Errorf("%w: more than %d states within %d moves", core.ErrLimit, challengeStatesMax, result.Depth+1)
			}
			if result.Solution != nil {
				break
			}
		}
		level, result.States, result.Depth = next, len(visited)+1, result.Depth+1
		result.All = len(next) == 0 && result.Solution == nil
		if progress != nil {
			progress(result)
		}
	}
	return result, nil
}

// moveState is a state of the search: an attempt and the events of its run.
type moveState struct {
	attempt *challenge.Attempt
	events  []core.Event
	digest  uint64
}

type solver struct {
	challenge *challenge.Challenge
	// Cluster.Digest leaves out timers, copies of disks and the order of messages. If a challenge depends on the first two,
	// no two states count as equal.
	timed bool
	// deliversAll is true if a move delivers messages that the player did not choose. Then their order matters, and dropping
	// a message differs from never delivering it.
	deliversAll bool
}

func newSolver(c *challenge.Challenge, start *core.Cluster) solver {
	s := solver{challenge: c}
	checksQuorum := slices.ContainsFunc(start.Nodes(), func(n *core.Node) bool { return n.Options().CheckQuorum })
	for _, allow := range c.Allowed {
		switch verb, _, _ := strings.Cut(allow.Pattern, " "); verb {
		case "run":
			s.timed, s.deliversAll = true, true
		case "wait", "tick", "tick-election", "client", "copy-disk", "link":
			s.timed = true
		case "tick-heartbeat":
			s.timed = s.timed || checksQuorum
		case "stabilize":
			s.deliversAll = true
		}
	}
	for _, goal := range c.Goals {
		text := goal.Condition.String()
		s.timed = s.timed || strings.Contains(text, "time") || strings.Contains(text, "events")
		s.deliversAll = s.deliversAll || strings.Contains(text, "in-flight") || strings.Contains(text, "events")
	}
	return s
}

// expandAll returns the successors of some states, in a fixed order.
func (s solver) expandAll(ctx context.Context, states []moveState) []moveState {
	results := make([][]moveState, len(states))
	var workers sync.WaitGroup
	count := runtime.GOMAXPROCS(0)
	for worker := range count {
		workers.Go(func() {
			for i := worker; i < len(states) && ctx.Err() == nil; i += count {
				results[i] = s.expand(states[i])
			}
		})
	}
	workers.Wait()
	return slices.Concat(results...)
}

func (s solver) expand(from moveState) []moveState {
	fresh := func() *moveRun {
		r := &moveRun{challenge: s.challenge}
		if err := r.replay(from.events...); err != nil {
			panic("invariant: a run can be done again: " + err.Error())
		}
		return r
	}
	var list []moveState
	first := fresh()
	for _, move := range from.attempt.Moves(first) {
		if !s.deliversAll && isSilentDrop(first.Cluster(), move) {
			continue
		}
		r := fresh()
		if next, err := from.attempt.Play(r, move.Text); err == nil {
			list = append(list, moveState{next, r.events, s.digest(r, next)})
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

func (s solver) digest(r *moveRun, a *challenge.Attempt) uint64 {
	h := fnv.New64a()
	fmt.Fprint(h, r.run.digest(), r.requests, a.Uses())
	for _, g := range a.Goals {
		fmt.Fprint(h, g.Decided)
	}
	if s.timed {
		fmt.Fprint(h, a.Texts())
	} else if s.deliversAll {
		for _, m := range r.Cluster().InFlight() {
			fmt.Fprint(h, m.Describe())
		}
	}
	return h.Sum64()
}

// moveRun is a challenge.Run that records its events.
type moveRun struct {
	challenge *challenge.Challenge
	run       *hashedRun
	events    []core.Event
	requests  string // the requests and their results in order, on which linearizability depends
}

// replay starts the run with some events.
func (r *moveRun) replay(events ...core.Event) error {
	run, err := newRun(r.challenge.Config(), nil)
	if err != nil {
		return err
	}
	r.run = &hashedRun{Run: run, seenFacts: map[uint64]struct{}{}, withoutLimits: true}
	for _, e := range events {
		if _, err := r.Do(e); err != nil {
			return err
		}
	}
	return nil
}

func (r *moveRun) Cluster() *core.Cluster  { return r.run.Cluster }
func (r *moveRun) Observer() core.Observer { return r.run.Checker }

func (r *moveRun) Do(e core.Event) (core.Effects, error) {
	if err := r.run.do(e); err != nil {
		return nil, err
	}
	r.events = append(r.events, e)
	if kind := e.Kind(); kind == core.KindPropose || kind == core.KindRead {
		r.requests += e.String() + "\n"
	}
	for _, fx := range r.run.Effects {
		if done, is := fx.(core.RequestDone); is {
			r.requests += fmt.Sprintln(done.Handle, done.Result.Outcome, done.Result.Response)
		}
	}
	return r.run.Effects, nil
}
