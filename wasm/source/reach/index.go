package reach

import (
	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/source/probe"
)

// visitsMax is the number of visits of sites that count in one event. The recorder also keeps other values, which make up to
// three steps for each visit, and it must not reach its limit before the line.
const visitsMax = probe.StepsMax / 10

// eventsMax is the number of events that count in one run. A few lessons go on for thousands more, which would double the time for the
// index, and make poor examples. A line that only they reach needs a script.
const eventsMax = 600

// Hit is an event of a known run in which a line runs.
type Hit struct {
	Run   *Run
	Event history.EventID
	Depth int // the event's number, as the page shows it

	cost int // the index keeps the hit with the lowest
}

// History plays the run, and returns it at the event.
func (hit Hit) History() *history.History {
	h := hit.Run.play(history.EventsMax)
	must(h.Seek(hit.Event))
	return h
}

// Index knows a Hit for each function and line that runs in the runs that it has played, and for each result of a condition.
type Index struct {
	runs   []*Run
	played int
	// Both are indexed by the ID of a site. A condition is in hits where it holds, and in fails where it doesn't.
	hits, fails []Hit
}

// NewIndex returns an index that has played none of these runs yet. It needs the traced copy of the library.
func NewIndex(runs []*Run) *Index {
	sites := len(probe.Library().Sites)
	return &Index{runs: runs, hits: make([]Hit, sites), fails: make([]Hit, sites)}
}

// Progress returns the number of runs that have been played, and that of all runs.
func (x *Index) Progress() (played, all int) { return x.played, len(x.runs) }

// Complete reports whether all runs have been played.
func (x *Index) Complete() bool { return x.played == len(x.runs) }

// Find returns the simplest event that reaches a function or a line.
func (x *Index) Find(site *probe.Site) (hit Hit, found bool) {
	return x.FindResult(site, true)
}

// FindResult returns the simplest event in which a part of a condition has this result.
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

// Count returns the number of statements in a file that a run reaches, and that of all its statements.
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

// watchBranch does the events up to the end of a branch again, on a bare cluster. A script and a history also call the library between
// events, to look at the nodes and to copy them, and the panel can't show those calls.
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
			probe.Watch(do, recordLine) // Idle ticks are most of a run, and decide nothing.
		} else {
			probe.WatchTruths(do, recordLine, record)
		}
		must(err)
	}
}

// runCost returns what a hit in a run costs besides the events before it. number is the run's place in the list. Short runs and early lessons
// are the easiest to understand. A script is about something unusual, so it should only show the lines for that. A faulty run is the last
// resort, because it shows what Raft doesn't do.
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
