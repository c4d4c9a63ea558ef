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

// View is the visible part of a run. Its axis is virtual time in µs or, with ByEvent, the
// numbers of the events.
type View struct {
	ByEvent        bool
	AxisChosen     bool        // the user chose the axis, so it stays for other runs, too
	Start          float64     // the left end, on the axis
	Span           float64     // the visible length of the axis; 0 for the default
	Pinned         bool        // the user moved the timeline, so it stays until the cursor leaves it
	Node           core.NodeID // show only this node; 0 for all
	MilestonesOnly bool        // show only milestones, without messages

	showsAll     bool // the view grows with the branch instead of scrolling
	run          Run
	initialLanes []lane                     // the nodes that exist before the first event
	lanes        map[history.EventID][]lane // caches the nodes' states before each piece; see lanesAt
	pieces       map[pieceKey]Piece         // caches the pieces; see piece
	growing      pieceKey                   // the key of the incomplete piece
	forks        forkCache
}

// ForRun returns the timeline of another run, from its beginning. nodes is how many exist before the
// first event. The user's choice of axis stays.
func (t View) ForRun(run Run, nodes int) View {
	first := make([]lane, nodes)
	for i := range first {
		first[i].up = true
	}
	return View{
		ByEvent: t.ByEvent, AxisChosen: t.AxisChosen,
		run: run, initialLanes: first, lanes: map[history.EventID][]lane{}, pieces: map[pieceKey]Piece{},
	}
}

// The default and minimum spans. The defaults cover a few rounds of heartbeats, or of messages.
const (
	spanTime      = float64(240 * core.Millisecond)
	spanEvents    = 120.0
	spanMin       = 1000.0 // one millisecond; see spanMinEvents for ByEvent
	spanMinEvents = 8.0
)

// The cursor's positions, as fractions of the width. While the run plays, the timeline scrolls
// once the cursor has passed cursorRight. After the user has moved the timeline, the cursor
// must stay between visibleLeft and visibleRight.
const (
	cursorRight  = 0.86
	visibleLeft  = 0.02
	visibleRight = 0.97
)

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

// At returns the point on the axis at the given fraction of the width.
func (t *View) At(fraction float64) float64 { return max(t.Start+fraction*t.VisibleSpan(), 0) }

// IndexAt returns the last event of the branch at or before a point on the axis.
func (t *View) IndexAt(at float64) int {
	return sort.Search(len(t.line()), func(i int) bool { return t.Position(i+1) > at })
}

// VisibleSpan returns the visible length of the axis.
func (t *View) VisibleSpan() float64 {
	if t.Span > 0 {
		return t.Span
	}
	return t.defaultSpan()
}

func (t *View) defaultSpan() float64 {
	if t.ByEvent {
		return spanEvents
	}
	return spanTime
}

// ChooseAxis chooses the axis, unless the user has. If most of the branch happened before
// any virtual time passed, as in a script that does everything by hand, it spaces events
// evenly: by time, they would all be at the same position. Once time has passed, a few events in one
// spot do no harm.
func (t *View) ChooseAxis() {
	line := t.line()
	end := len(line)
	atOnce := sort.Search(end, func(i int) bool { return t.run.Time(line[i]) > 0 })
	const few = 20
	byEvent := end > 1 && atOnce > end/2 && (atOnce == end || atOnce > few)
	if !t.AxisChosen && t.ByEvent != byEvent {
		t.switchAxis()
	}
}

// ToggleAxis switches the axis, as the user's choice.
func (t *View) ToggleAxis() {
	t.switchAxis()
	t.AxisChosen = true
}

func (t *View) switchAxis() {
	t.ByEvent, t.Start, t.Span, t.Pinned, t.showsAll = !t.ByEvent, 0, 0, false, false
}

// ScrollIntoView scrolls the timeline so that a point on the axis, the cursor, is visible.
// playing means that the run is playing.
func (t *View) ScrollIntoView(at float64, playing bool) {
	span := t.VisibleSpan()
	fraction := (at - t.Start) / span
	switch end := max(at, t.end()); {
	case t.showsAll && end > span*visibleRight:
		t.Span = end / cursorRight
	case t.showsAll:
	case fraction < visibleLeft:
		t.Start, t.Pinned = at-span/2, false
	case fraction > visibleRight:
		t.Start, t.Pinned = at-span*cursorRight, false
	case !t.Pinned && fraction > cursorRight && playing:
		t.Start = at - span*cursorRight
	}
	t.Start = max(t.Start, 0)
}

// Zoom shows more or less of the axis. The point at the given fraction of the width does not move.
func (t *View) Zoom(fraction, factor float64) {
	span := t.VisibleSpan()
	least := spanMin
	if t.ByEvent {
		least = spanMinEvents
	}
	next := min(max(span/factor, least), max(t.end()*1.1, t.defaultSpan()))
	t.Start, t.Span, t.Pinned, t.showsAll = max(t.Start+(span-next)*fraction, 0), next, true, false
}

// Pan scrolls the timeline by a fraction of its width.
func (t *View) Pan(by float64) { t.Start, t.Pinned, t.showsAll = t.At(by), true, false }

// ShowAll shows the whole branch, also as it grows, until the user zooms or pans.
func (t *View) ShowAll() {
	t.Start, t.Span, t.Pinned, t.showsAll = 0, max(t.end()*1.05, t.defaultSpan()), true, true
}
