package reach

import (
	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/source/probe"
)

// visitsMax limits how many site visits are indexed per event. When the user opens a hit, probe.Record must get to the
// line within probe.StepsMax, and it takes up to three steps per visit because it also records values.
const visitsMax = probe.StepsMax / 10

// eventsMax limits how many events are indexed per run. A few lessons go on for thousands more, which would double the
// indexing time and make poor examples. A line that only those later events reach needs its own script.
const eventsMax = 600

// Hit is an event of a known run in which a line runs.
type Hit struct {
	Run   *Run
	Event history.EventID
	Depth int // the event's number, as the page shows it

	cost int // for each site, the index keeps the hit with the lowest cost
}

// History plays the run, and returns its history positioned at the hit's event.
func (hit Hit) History() *history.History {
	h := hit.Run.play(history.EventsMax)
	must(h.Seek(hit.Event))
	return h
}

// Index holds the best Hit for each function, line and condition result in the runs that it has played so far.
type Index struct {
	runs   []*Run
	played int
	// Both slices are indexed by site ID. For a condition, hits has an event in which it is true, and fails has one in
	// which it is false. Other sites use only hits.
	hits, fails []Hit
}

// NewIndex returns an index that has played none of these runs yet. It needs the instrumented library (see package
// probe).
func NewIndex(runs []*Run) *Index {
	sites := len(probe.Library().Sites)
	return &Index{runs: runs, hits: make([]Hit, sites), fails: make([]Hit, sites)}
}

// Progress returns the number of runs that have been played, and the total.
func (x *Index) Progress() (played, all int) { return x.played, len(x.runs) }

// Complete reports whether all runs have been played.
func (x *Index) Complete() bool { return x.played == len(x.runs) }

// Find returns the simplest event that reaches a function or a line.
func (x *Index) Find(site *probe.Site) (hit Hit, found bool) {
	return x.FindResult(site, true)
}

// FindResult returns the simplest event in which a condition has the given result.
func (x *Index) FindResult(condition *probe.Site, holds bool) (hit Hit, found bool) {
	hit = *x.slot(condition.ID, holds)
	return hit, hit.Run != nil
}

func (x *Index) slot(site int, holds bool) *Hit {
	if holds {
		return &x.hits[site]
	}
	return &x.fails[site]
}

// Count returns the number of statements in a file that some run reaches, and the total.
func (x *Index) Count(file *probe.File) (reached, all int) {
	for _, site := range file.Sites {
		if site.Kind.IsLine() && site.Kind != probe.Case {
			all++
			if _, found := x.Find(site); found {
				reached++
			}
		}
	}
	return reached, all
}

// PlayNext plays the next run, if there is one, and returns the number of its events.
func (x *Index) PlayNext() (events int) {
	if x.Complete() {
		return 0
	}
	run := x.runs[x.played]
	x.played++
	h := run.play(eventsMax)
	for id := history.Start + 1; int(id) <= h.Len(); id++ {
		if len(h.Children(id)) == 0 {
			x.watchBranch(run, h, id)
		}
	}
	return h.Len()
}

// watchBranch replays a branch on a fresh cluster, and indexes the sites that its events reach. It can't watch the
// original run: scripts and histories also call etcd/raft between events, to inspect and copy nodes, and the Source tab
// can't show those calls.
func (x *Index) watchBranch(run *Run, h *history.History, end history.EventID) {
	branch := make([]history.EventID, h.Depth(end))
	for id := end; id != history.Start; id = h.Parent(id) {
		branch[h.Depth(id)-1] = id
	}
	cluster, err := core.NewCluster(h.Config())
	must(err)
	base := runCost(run, x.played, h)
	for i, id := range branch {
		hit, visits := Hit{Run: run, Event: id, Depth: i + 1, cost: base + i}, 0
		do := func() { _, err = cluster.Do(h.Event(id)) }
		record := func(site int, holds bool) {
			visits++
			if best := x.slot(site, holds); visits <= visitsMax && (best.Run == nil || hit.cost < best.cost) {
				*best = hit
			}
		}
		if recordLine := func(site int) { record(site, true) }; h.Silent(id) {
			// Idle ticks are most of a run and decide nothing, so save time by ignoring their conditions.
			probe.Watch(do, recordLine)
		} else {
			probe.WatchTruths(do, recordLine, record)
		}
		must(err)
	}
}

// runCost returns the base cost of a hit in a run; the caller adds the number of events before the hit. number is the
// run's position in the list. Short runs and early lessons are the easiest to understand. Scripts show unusual
// situations, so they cost extra. A faulty run is the last resort, because it shows behaviour that correct Raft doesn't
// have.
func runCost(run *Run, number int, h *history.History) int {
	const scriptCost = 150
	cost := h.Len() / 4
	if run.IsLesson {
		cost += number
	} else {
		cost += scriptCost
	}
	if run.IsFaulty() {
		cost += history.EventsMax
	}
	return cost
}
