package session

import (
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/narration/situation"
	"glassraft/wasm/narration/stop"
)

// Rehearsal records which branch a teacher presents, and where they have left it. It outlasts presentation mode, and is
// saved with the run. Package timeline keeps it up to date.
type Rehearsal struct {
	// End is the end of the branch when presenting began, or history.Start if the teacher is just improvising.
	End        history.EventID `json:"end"`
	Latest     Departure       `json:"latest"`               // the moment that was presented last
	Departures []Departure     `json:"departures,omitempty"` // the branches left and not returned to, the latest last
}

// Departure is a moment that the teacher may return to.
type Departure struct {
	At  history.EventID `json:"at"`
	End history.EventID `json:"end"` // the end of its branch
}

// Renumbered returns the rehearsal for a copy of its run. newIDs holds the copy's IDs, indexed by the original's.
func (r Rehearsal) Renumbered(newIDs []history.EventID) Rehearsal {
	newID := func(id history.EventID) history.EventID {
		if uint(id) >= uint(len(newIDs)) { // The saved run is damaged.
			return history.Start
		}
		return newIDs[id]
	}
	copied := Rehearsal{End: newID(r.End), Latest: Departure{newID(r.Latest.At), newID(r.Latest.End)}}
	for _, d := range r.Departures {
		copied.Departures = append(copied.Departures, Departure{newID(d.At), newID(d.End)})
	}
	return copied
}

// nextOutcome returns the event at which Next rests in a presentation under load, if that comes before the next stop:
// the last one before an action, or the rehearsal's end. There, the caption shows what came of the previous action. It
// may be the current event, if the caption still describes a stop.
func (m *Model) nextOutcome() (event int, found bool) {
	if !m.IsPresented() || !m.showsImpact() {
		return 0, false
	}
	h := m.history
	line, actedAt := h.Line(), h.Time(stop.SinceLatestAction(h).Action)
	last := len(line)
	if s := m.nextPauseOnBranch(); s != nil {
		last = h.Depth(s.Event) - 1
	}
	for event = m.Frame.Event; event <= last; event++ {
		id := line[event-1]
		if h.IsAction(id) {
			actedAt = h.Time(id)
		}
		isEnd, precedesAction := id == m.Rehearsal.End, event < len(line) && h.IsAction(line[event])
		if isEnd && id != h.At() || (isEnd || precedesAction) && h.Time(id) > actedAt && m.hasNewImpactAt(id) {
			return event, true
		}
	}
	return 0, false
}

// hasNewImpactAt reports whether the caption would show an impact at an event, with another headline than now.
func (m *Model) hasNewImpactAt(id history.EventID) bool {
	h, shown := m.history, m.idle.situation
	return stop.Rehearse(h, func() bool {
		if h.Seek(id) != nil || !m.showsImpact() {
			return false
		}
		run := situation.Run{History: h, Moments: m.Moments(), Frame: view.CaptureAfter(m.Frame, h.Cluster())}
		return shown == nil || shown.Headline != situation.UnderLoad(run, situation.ImpactOf(run)).Headline
	})
}
