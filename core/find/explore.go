package find

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"sync"

	"glassraft/core"
	"glassraft/core/internal/machine"
	"glassraft/fsm"
)

// Small configures an exhaustive search (bounded model checking): a cluster that is small enough to try
// every order of its events. No time passes in it: elections begin only as Campaigns allows, and a late
// message is the same as a lost one.
type Small struct {
	Config core.Config
	// Begin holds the first events of every run, to start from a given state. If it is empty, runs start with a new
	// cluster whose size is Nodes.
	Begin     []core.Event
	Nodes     int // the number of nodes, which are all voters
	Campaigns int // how many elections each node may begin
	Proposals int // how many requests clients may send, to any leader
	Crashes   int // the total number of crashes; a crashed node may restart at any time
	Machine   func() fsm.StateMachine
}

// Explored is the result of Explore.
type Explored struct {
	States int  // the number of distinct states, including the first
	Depth  int  // every order of up to this many events was tried
	All    bool // the search is complete: runs with more events reach no new state
	// Witness is the shortest run that reaches the goal, or nil if no run does so within Depth events.
	Witness *Witness
	// HasPanic is true if a node panicked in one of the runs; see OrPanic.
	HasPanic bool
	// Gap counts the states in which a check was off or inconclusive.
	Gap Gap
	// StepGap counts the states in which the single-step checks were off or had ended early; see Result.StepGaps.
	StepGap Gap
	// Unjudged counts the states in which a condition couldn't be checked. They may reach the goal, even if All is true.
	Unjudged Gap
}

// statesMax limits the number of states, to keep Explore within a few gigabytes of memory. Reaching it
// takes hours.
const statesMax = 20_000_000

// searchNode is a state of the search tree, with the event that first reached it.
type searchNode struct {
	parent int32 // the index of the parent in explorer.tree; -1 for the root
	event  core.Event
}

// Explore tries every order of the possible events, up to depthMax events. The setup (Begin, or the event that adds the
// nodes) doesn't count towards that limit. It is a breadth-first search that expands equal states only once. It ends as
// soon as a run reaches the goal, or when ctx is cancelled. progress is called after each depth, and may be nil. It
// returns an error if a setting is invalid, and core.ErrLimit if there are too many states to remember.
//
// If Machine is set, Explore only compares the answers that the nodes' state machines give. It doesn't do the
// additional checks of a state machine that a World does.
func (s Small) Explore(ctx context.Context, goal Goal, depthMax int, progress func(Explored)) (Explored, error) {
	if err := s.validate(goal, depthMax); err != nil {
		return Explored{}, err
	}
	x := &explorer{Small: s, goal: goal, visited: map[uint64]struct{}{}}
	first, err := x.replay(nil)
	if err != nil {
		return Explored{}, err
	}
	x.tree = []searchNode{{parent: -1}}
	x.visited[first.digest()] = struct{}{}
	x.hasPanic = first.hasPanickedNode()
	result := Explored{States: 1}
	first.recovery.isDue = true
	if goal(first.Run) {
		result.Witness = x.witness(0)
	}
	x.gap.add(checksKey(first.Run))
	x.stepGap.add(stepsKey(first.Run))
	x.unjudged.addError(first.checkJudged())
	result.Gap, result.StepGap, result.Unjudged = x.gap, x.stepGap, x.unjudged
	from := 0
	for result.Depth < depthMax && !result.All && result.Witness == nil {
		to := len(x.tree)
		reached := x.expand(ctx, from, to)
		if ctx.Err() != nil {
			return result, nil
		}
		if reached < 0 && len(x.tree) > statesMax {
			return result, fmt.Errorf("the search reached its limit of %d states within %d events; use a smaller depth or a smaller cluster%.0w", statesMax, result.Depth+1, core.ErrLimit)
		}
		from = to
		result.States, result.All = len(x.tree), len(x.tree) == to
		result.Gap, result.StepGap, result.Unjudged, result.HasPanic = x.gap, x.stepGap, x.unjudged, x.hasPanic
		if !result.All {
			result.Depth++
		}
		if reached >= 0 {
			result.Witness = x.witness(reached)
		}
		if progress != nil {
			progress(result)
		}
	}
	return result, nil
}

type explorer struct {
	Small
	goal     Goal
	tree     []searchNode
	visited  map[uint64]struct{} // the digests of all states in tree
	gap      Gap
	stepGap  Gap
	unjudged Gap
	hasPanic bool
}

// transition is an event that is possible in a state, and the state that it leads to.
type transition struct {
	event       core.Event
	digest      uint64
	reachesGoal bool
	panics      bool
	checks      string // the result of checksKey
	steps       string // the result of stepsKey
	unjudged    error  // the result of Run.checkJudged
}

// expand adds the successors of the states in tree[from:to]. It returns the index of the first new state
// that reaches the goal, or -1.
func (x *explorer) expand(ctx context.Context, from, to int) int {
	const batch = 4096 // states that are expanded in parallel before their results are merged
	workers := runtime.GOMAXPROCS(0)
	for ; from < to && len(x.tree) <= statesMax; from += batch {
		results := expandInParallel(ctx, workers, min(batch, to-from), func(_, i int) []transition {
			return x.successors(from + i)
		})
		if ctx.Err() != nil {
			return -1
		}
		for i, transitions := range results {
			for _, n := range transitions {
				x.hasPanic = x.hasPanic || n.panics
				if _, is := x.visited[n.digest]; is {
					continue
				}
				x.visited[n.digest] = struct{}{}
				x.tree = append(x.tree, searchNode{int32(from + i), n.event})
				x.gap.add(n.checks)
				x.stepGap.add(n.steps)
				x.unjudged.addError(n.unjudged)
				if n.reachesGoal {
					return len(x.tree) - 1
				}
			}
		}
	}
	return -1
}

// expandInParallel returns the successors of a number of states, in the order of the states, so that a search's result
// doesn't depend on which worker is faster. If ctx is cancelled, some are missing.
func expandInParallel[T any](ctx context.Context, workers, states int, expand func(worker, state int) []T) [][]T {
	results := make([][]T, states)
	var group sync.WaitGroup
	for worker := range min(workers, states) {
		group.Go(func() {
			for i := worker; i < states && ctx.Err() == nil; i += workers {
				results[i] = expand(worker, i)
			}
		})
	}
	group.Wait()
	return results
}

// successors returns the transitions from a state. It replays the run for each event, which takes less
// time than copying a cluster.
func (x *explorer) successors(at int) []transition {
	path := x.path(at)
	r, err := x.replay(path)
	if err != nil {
		panic("invariant: a run can be done again: " + err.Error())
	}
	events := x.enabledEvents(r, path)
	list := make([]transition, 0, len(events))
	for i, e := range events {
		if i > 0 {
			r, _ = x.replay(path)
		}
		if r.do(e) == nil {
			r.recovery.isDue = true // Any state can be the end of a run, so the recovery check applies.
			reaches := x.goal(r.Run)
			list = append(list, transition{e, r.digest(), reaches, r.hasJustPanicked(), checksKey(r.Run), stepsKey(r.Run), r.checkJudged()})
		}
	}
	return list
}

// path returns the events from the root to a state.
func (x *explorer) path(at int) []core.Event {
	var path []core.Event
	for ; x.tree[at].parent >= 0; at = int(x.tree[at].parent) {
		path = append(path, x.tree[at].event)
	}
	slices.Reverse(path)
	return path
}

// witness returns the run that leads to a state.
func (x *explorer) witness(at int) *Witness {
	events := slices.Concat(x.initialEvents(), x.path(at))
	return &Witness{Config: x.Config, Events: events, Before: len(events), machine: x.machine(), shortest: true}
}

// machine returns the description of the state machine, with the checks of package machine turned off.
func (s Small) machine() *machine.Spec { return &machine.Spec{Create: s.Machine} }

// initialEvents returns the events that lead to the root state.
func (s Small) initialEvents() []core.Event {
	if len(s.Begin) > 0 {
		return s.Begin
	}
	voters := make([]core.NodeID, s.Nodes)
	for i := range voters {
		voters[i] = core.NodeID(i + 1)
	}
	return []core.Event{core.AddNodes{Count: s.Nodes, Voters: voters}}
}

// replay returns a new run after the initial events and the path.
func (x *explorer) replay(path []core.Event) (*hashedRun, error) {
	r, err := newRun(x.Config, x.machine())
	if err != nil {
		return nil, err
	}
	p := &hashedRun{Run: r, seenFacts: map[uint64]struct{}{}}
	for _, e := range slices.Concat(x.initialEvents(), path) {
		if err := p.do(e); err != nil {
			return nil, err
		}
	}
	return p, nil
}

// enabledEvents returns the events that can happen after a path.
func (x *explorer) enabledEvents(r *hashedRun, path []core.Event) []core.Event {
	done := map[core.EventKind]int{}
	campaigns := map[core.NodeID]int{}
	for _, e := range path {
		done[e.Kind()]++
		if e, is := e.(core.Campaign); is {
			campaigns[e.Node]++
		}
	}
	var list []core.Event
	for _, n := range r.Cluster.Nodes() {
		id := n.ID()
		if !n.Up() {
			list = append(list, core.Restart{Node: id})
			continue
		}
		if n.HasReady() {
			list = append(list, core.Ready{Node: id})
		}
		write, apply := n.NextOperations()
		if write != nil {
			list = append(list, core.AppendThread{Node: id, Now: true})
		}
		if apply != nil {
			list = append(list, core.ApplyThread{Node: id, Now: true})
		}
		if campaigns[id] < x.Campaigns && !n.IsLeader() {
			list = append(list, core.Campaign{Node: id})
		}
		if done[core.KindPropose] < x.Proposals && n.IsLeader() {
			list = append(list, core.Propose{Node: id, Request: "set x 1"})
		}
		if done[core.KindCrash] < x.Crashes {
			list = append(list, core.Crash{Node: id})
		}
	}
	for _, m := range r.Cluster.InFlight() {
		list = append(list, core.Deliver{Msg: m.ID, Now: true})
	}
	return list
}
