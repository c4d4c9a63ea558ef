package panels

import (
	"slices"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app/session"
)

// LogMotion remembers what has just changed in the logs. An animation often outlasts the event that starts it, so the
// frame before the current event is not enough.
type LogMotion struct {
	// Animated is set if the user is watching the events one after the other. It is false after a jump, during fast play and
	// with reduced motion.
	Animated bool

	shown   *view.Frame
	changes []RowChanges // by node; copied on write, because a rollback may restore a model that shares them
}

// RowChanges holds a node's latest changes of two kinds.
type RowChanges struct {
	Apply Change // the state machine applied entries or a snapshot
	Loss  Change // entries left the log
}

// Change is a change of a node. The zero value means that there is none.
type Change struct {
	Event  int // the number of the event after which it was first shown
	Before *view.Node
}

const (
	// fastSpeed is the speed from which the logs are not animated, in virtual milliseconds per second.
	fastSpeed = 250
	// changeEventsMax is the number of events for which a change is remembered during play. Its animation is over by then.
	changeEventsMax = 200
)

// Row returns the latest changes of a node.
func (l *LogMotion) Row(id core.NodeID) RowChanges {
	if int(id) > len(l.changes) {
		return RowChanges{}
	}
	return l.changes[id-1]
}

// TrackLogs updates LogMotion after the session has moved to another frame.
func (m *Model) TrackLogs() {
	run, l := m.session, &m.LogMotion
	shown, now := l.shown, run.Frame
	l.shown = now
	if shown != nil && shown.Event == now.Event && sameLogs(shown, now) {
		return
	}
	watched := run.Mode().PlayingBack()
	fast := run.Playing && !watched && session.Speeds[run.Speed] >= fastSpeed
	canAnimate := !m.appearance.ReducedMotion && !fast
	movedOn := shown != nil && shown.Event < now.Event
	l.Animated = canAnimate && movedOn && (watched || sameLogs(shown, run.Before))
	if !l.Animated {
		shown = run.Before
	}
	if !l.Animated || !run.Playing {
		l.changes = nil
	}
	for i := range min(len(shown.Nodes), len(now.Nodes)) {
		was, is := &shown.Nodes[i], &now.Nodes[i]
		row := l.Row(is.ID)
		next := RowChanges{row.Apply.keptAt(now.Event), row.Loss.keptAt(now.Event)}
		if is.Applied > was.Applied {
			next.Apply = Change{now.Event, was}
		}
		if l.Animated && hasLostEntries(&was.Log, &is.Log) {
			next.Loss = Change{now.Event, was}
		}
		if next != row {
			changes := make([]RowChanges, len(now.Nodes))
			copy(changes, l.changes)
			changes[i], l.changes = next, changes
		}
	}
}

// keptAt returns the change if it is still remembered at an event, and otherwise the zero value.
func (c Change) keptAt(event int) Change {
	if event-c.Event > changeEventsMax {
		return Change{}
	}
	return c
}

// hasLostEntries reports whether entries were compacted, overwritten or lost.
func hasLostEntries(was, is *view.Log) bool {
	last, _ := is.At(was.Last().Index)
	return is.Compacted.Index > was.Compacted.Index || len(was.Entries) > 0 && last.ID != was.Last()
}

// sameLogs reports whether the logs of two frames begin and end alike, and are committed and applied equally far.
func sameLogs(a, b *view.Frame) bool {
	return a == b || slices.EqualFunc(a.Nodes, b.Nodes, func(x, y view.Node) bool {
		return x.Log.Last() == y.Log.Last() && x.Log.Compacted == y.Log.Compacted && x.Log.Snapshot == y.Log.Snapshot &&
			x.Commit == y.Commit && x.Applied == y.Applied
	})
}
