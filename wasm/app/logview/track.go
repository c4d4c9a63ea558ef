package logview

import (
	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/logs/recording"
)

// Track gives the timeline the moments of a recording as if they were the events of a history that has
// a single branch. It is a timeline.Run.
type Track struct {
	recording *recording.Recording
	line      []history.EventID
	arrived   map[int]*recording.Request // by the moment in which the answer is given
}

// Track returns the events of the cluster for the timeline, and its number of nodes.
func (m *Reports) Track() (track *Track, nodes int) {
	r := m.account().Recording
	t := &Track{recording: r, line: make([]history.EventID, len(r.Moments)), arrived: map[int]*recording.Request{}}
	for i := range t.line {
		t.line[i] = history.EventID(i + 1)
	}
	for i := range r.Requests {
		if q := &r.Requests[i]; q.Arrived < len(r.Moments) && r.Moments[q.Arrived].Mark.Node == q.To {
			t.arrived[q.Arrived] = q
		}
	}
	return t, len(r.Names)
}

// Line returns all events.
func (t *Track) Line() []history.EventID { return t.line }

// Len returns the number of events.
func (t *Track) Len() int { return len(t.line) }

// Event returns nil: logs show what an event did, but not the event itself.
func (t *Track) Event(history.EventID) core.Event { return nil }

// Mark returns the summary of an event. If a node answers a request for its vote, that is the message
// that arrives.
func (t *Track) Mark(id history.EventID) history.Mark {
	mark := t.recording.Moments[id-1].Mark
	if q := t.arrived[int(id-1)]; q != nil {
		mark.Kind, mark.Message.From, mark.To, mark.MsgTerm, mark.SentDepth = core.KindDeliver, q.From, q.To, q.Term, q.Sent+1
	}
	return mark
}

// Time returns when an event happened, since the first.
func (t *Track) Time(id history.EventID) core.Time {
	if id == history.Start {
		return 0
	}
	return t.recording.Moments[id-1].At
}

// Silent returns false: every event has something to show.
func (t *Track) Silent(history.EventID) bool { return false }

// Parent returns the event before another.
func (t *Track) Parent(id history.EventID) history.EventID { return id - 1 }

// Children returns the event after another.
func (t *Track) Children(id history.EventID) []history.EventID {
	if int(id) >= len(t.line) {
		return nil
	}
	return t.line[id : id+1]
}

// End returns the last event.
func (t *Track) End(history.EventID) history.EventID { return history.EventID(len(t.line)) }
