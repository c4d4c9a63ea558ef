package timeline

import (
	"sort"

	"glassraft/core"
	"glassraft/core/history"
)

// Run is what a timeline shows: a *history.History, or the recording of a real cluster.
type Run interface {
	Line() []history.EventID // the events of the branch
	Len() int                // the number of events of all branches
	Event(id history.EventID) core.Event
	Mark(id history.EventID) history.Mark
	Time(id history.EventID) core.Time
	Silent(id history.EventID) bool
	Parent(id history.EventID) history.EventID
	Children(id history.EventID) []history.EventID
	End(id history.EventID) history.EventID
}

// View places a run on an axis: virtual time in µs or, with ByEvent, the numbers of the events.
type View struct {
	ByEvent bool

	isAxisFixed bool // see SpaceEvenly
	run         Run
	forks       forkCache
}

// ForRun returns the timeline of another run.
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

// end returns the position of the branch's last event.
func (t *View) end() float64 { return t.Position(len(t.line())) }

// IndexAt returns the last event of the branch at or before a point on the axis.
func (t *View) IndexAt(at float64) int {
	return sort.Search(len(t.line()), func(i int) bool { return t.Position(i+1) > at })
}

// ChooseAxis chooses the axis, unless it is fixed. If most of the branch happened before
// any virtual time passed, as in a script that does everything by hand, it spaces events
// evenly: by time, they would all be at the same position. Once time has passed, a few events in one
// spot do no harm.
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
