package timeline

import (
	"sort"

	"glassraft/core"
	"glassraft/core/history"
)

// Run is what a timeline shows: a *history.History, or the recording of a real cluster.
type Run interface {
	Line() []history.EventID // the events of the current branch
	Len() int                // the number of events of all branches
	Event(id history.EventID) core.Event
	Mark(id history.EventID) history.Mark
	Time(id history.EventID) core.Time
	Silent(id history.EventID) bool
	Parent(id history.EventID) history.EventID
	Children(id history.EventID) []history.EventID
	End(id history.EventID) history.EventID
}

// View maps the events of a run to positions on an axis. A position is a simulated time in µs or, if ByEvent is set, an
// event's number.
type View struct {
	ByEvent bool

	isAxisFixed bool // see SpaceEvenly
	run         Run
	forks       forkCache
}

// ForRun returns a new View of run, which inherits only ByEvent.
func (t View) ForRun(run Run) View { return View{ByEvent: t.ByEvent, run: run} }

func (t *View) line() []history.EventID { return t.run.Line() }

// Position returns the position of an event on the axis. index counts from 1, and 0 is the start.
func (t *View) Position(index int) float64 {
	switch {
	case t.ByEvent:
		return float64(index)
	case index == 0:
		return 0
	}
	return float64(t.run.Time(t.line()[index-1]))
}

// IndexAt returns the index of the last event at or before a position on the axis, or 0 if there is none.
func (t *View) IndexAt(at float64) int {
	return sort.Search(len(t.line()), func(i int) bool { return t.Position(i+1) > at })
}

// ChooseAxis sets ByEvent, unless SpaceEvenly has fixed the axis. It spaces the events evenly if most of them happened
// at time 0, as in a script that does everything by hand, because a time axis would put them all in one spot. If time
// has passed since then, a few events at time 0 don't matter.
func (t *View) ChooseAxis() {
	line := t.line()
	end := len(line)
	atTimeZero := sort.Search(end, func(i int) bool { return t.run.Time(line[i]) > 0 })
	const few = 20
	byEvent := end > 1 && atTimeZero > end/2 && (atTimeZero == end || atTimeZero > few)
	if !t.isAxisFixed {
		t.ByEvent = byEvent
	}
}

// SpaceEvenly spaces the events evenly, until another run is shown.
func (t *View) SpaceEvenly() { t.ByEvent, t.isAxisFixed = true, true }
