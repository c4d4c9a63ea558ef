package find

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"sync"

	"glassraft/core"
	"glassraft/fsm"
)

// Small is a world that is small enough to try every order of its events. No time passes in it:
// elections begin only as Campaigns allows, and a message that is late is the same as a message
// that is lost.
type Small struct {
	Config core.Config
	// Begin holds the first events of every run, to continue from a certain moment. Empty: add the
	// nodes below.
	Begin     []core.Event
	Nodes     int // all of them voters
	Campaigns int // how many elections each node may begin
	Proposals int // how many requests clients may send, to any leader
	Crashes   int // how many crashes there may be, of any nodes; each node may restart at any time
	Machine   func() fsm.StateMachine
}

// Explored is the result of Explore.
type Explored struct {
	States int  // different ones, including the first
	Depth  int  // every order of up to this many events was tried
	All    bool // there are no longer ones
	// Witness is the shortest run that reaches the goal, or nil if no run does so within Depth events.
	Witness *Witness
	// Gap counts the runs, one to each state, in which a check was off or undecided.
	Gap Gap
}

// statesMax keeps the states of Explore within a few gigabytes. It takes hours to reach.
const statesMax = 20_000_000

// place is a state, and how it was reached first.
type place struct {
	before int32 // the index of the place before it; -1 for the first
	event  core.Event
}

// Explore tries every order of the events that are possible in a small world, up to depthMax
// events after those of Begin, or after the one that adds the nodes. It continues only once from
// equal states. It ends as soon as a run reaches the goal, or when ctx is cancelled. progress is
// called after each depth, and may be nil. It returns core.ErrLimit if there are too many states to remember.
func (s Small) Explore(ctx context.Context, goal Goal, depthMax int, progress func(Explored)) (Explored, error) {
	x := &explorer{Small: s, goal: goal, known: map[uint64]struct{}{}}
	first, err := x.follow(nil)
	if err != nil {
		return Explored{}, err
	}
	x.places = []place{{before: -1}}
	x.known[first.digest()] = struct{}{}
	result := Explored{States: 1}
	if goal(first.Run) {
		result.Witness = x.witness(0)
	}
	x.gap.note(checksIn(first.Run))
	result.Gap = x.gap
	from := 0
	for result.Depth < depthMax && !result.All && result.Witness == nil {
		to := len(x.places)
		reached := x.deeper(ctx, from, to)
		if ctx.Err() != nil {
			return result, nil
		}
		if reached < 0 && len(x.places) > statesMax {
			return result, fmt.Errorf("%w: more than %d states within %d events", core.ErrLimit, statesMax, result.Depth+1)
		}
		from = to
		result.States, result.All, result.Gap = len(x.places), len(x.places) == to, x.gap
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
	goal   Goal
	places []place
	known  map[uint64]struct{} // the digests of all places
	gap    Gap
}

// next is an event that is possible at a place, and where it leads.
type next struct {
	event   core.Event
	digest  uint64
	reaches bool   // the goal
	checks  string // see checksIn
}

// deeper adds the places after those from one index up to another. It returns the first that
// reaches the goal, or -1.
func (x *explorer) deeper(ctx context.Context, from, to int) int {
	const batch = 4096 // places whose results wait at the same time
	results := make([][]next, batch)
	for ; from < to && len(x.places) <= statesMax; from += batch {
		size := min(batch, to-from)
		var workers sync.WaitGroup
		count := runtime.GOMAXPROCS(0)
		for worker := range count {
			workers.Go(func() {
				for i := worker; i < size && ctx.Err() == nil; i += count {
					results[i] = x.after(from + i)
				}
			})
		}
		workers.Wait()
		if ctx.Err() != nil {
			return -1
		}
		for i := range size {
			for _, n := range results[i] {
				if _, is := x.known[n.digest]; is {
					continue
				}
				x.known[n.digest] = struct{}{}
				x.places = append(x.places, place{int32(from + i), n.event})
				x.gap.note(n.checks)
				if n.reaches {
					return len(x.places) - 1
				}
			}
		}
	}
	return -1
}

// after returns what can happen at a place. It does the run again for each event: that takes less
// time than copying a cluster.
func (x *explorer) after(at int) []next {
	path := x.path(at)
	r, err := x.follow(path)
	if err != nil {
		panic("invariant: a run can be done again: " + err.Error())
	}
	events := x.possible(r, path)
	list := make([]next, 0, len(events))
	for i, e := range events {
		if i > 0 {
			r, _ = x.follow(path)
		}
		if r.do(e) == nil {
			reaches := x.goal(r.Run)
			list = append(list, next{e, r.digest(), reaches, checksIn(r.Run)})
		}
	}
	return list
}

// path returns the events from the first place to another.
func (x *explorer) path(at int) []core.Event {
	var path []core.Event
	for ; x.places[at].before >= 0; at = int(x.places[at].before) {
		path = append(path, x.places[at].event)
	}
	slices.Reverse(path)
	return path
}

// witness returns the run to a place.
func (x *explorer) witness(at int) *Witness {
	events := slices.Concat(x.begin(), x.path(at))
	return &Witness{Config: x.Config, Events: events, Before: len(events), machine: x.Machine, shortest: true}
}

// begin returns the events before the first place.
func (s Small) begin() []core.Event {
	if len(s.Begin) > 0 {
		return s.Begin
	}
	voters := make([]core.NodeID, s.Nodes)
	for i := range voters {
		voters[i] = core.NodeID(i + 1)
	}
	return []core.Event{core.AddNodes{Count: s.Nodes, Voters: voters}}
}

// follow returns a run after the events.
func (x *explorer) follow(path []core.Event) (*pastRun, error) {
	r, err := newRun(x.Config, x.Machine)
	if err != nil {
		return nil, err
	}
	p := &pastRun{Run: r, past: map[uint64]struct{}{}}
	for _, e := range slices.Concat(x.begin(), path) {
		if err := p.do(e); err != nil {
			return nil, err
		}
	}
	return p, nil
}

// possible returns the events that can happen after a path.
func (x *explorer) possible(r *pastRun, path []core.Event) []core.Event {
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
