package logview

import (
	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/logs/recording"
)

// Track adapts a recording to timeline.Run: it presents the moments as the events of a history with a single branch.
type Track struct {
	recording *recording.Recording
	line      []history.EventID
}

// Track returns the events of the cluster for the timeline.
func (m *Reports) Track() *Track {
	r := m.account().Recording
	t := &Track{recording: r, line: make([]history.EventID, len(r.Moments))}
	for i := range t.line {
		t.line[i] = history.EventID(i + 1)
	}
	return t
}

// Line returns all events.
func (t *Track) Line() []history.EventID { return t.line }

// Len returns the number of events.
func (t *Track) Len() int { return len(t.line) }

// Event returns nil: logs show what an event did, but not the event itself.
func (t *Track) Event(history.EventID) core.Event { return nil }

// Mark returns the summary of an event.
func (t *Track) Mark(id history.EventID) history.Mark { return t.recording.Moments[id-1].Mark }

// Time returns the time of an event, relative to the first event.
func (t *Track) Time(id history.EventID) core.Time {
	if id == history.Start {
		return 0
	}
	return t.recording.Moments[id-1].At
}

// Silent returns false: every event has something to show.
func (t *Track) Silent(history.EventID) bool { return false }

// Parent returns the previous event.
func (t *Track) Parent(id history.EventID) history.EventID { return id - 1 }

// Children returns the next event, if there is one.
func (t *Track) Children(id history.EventID) []history.EventID {
	if int(id) >= len(t.line) {
		return nil
	}
	return t.line[id : id+1]
}

// End returns the last event.
func (t *Track) End(history.EventID) history.EventID { return history.EventID(len(t.line)) }
