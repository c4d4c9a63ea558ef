package narration

import (
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/majority"
	"glassraft/core/view"
	"glassraft/wasm/narration/stop"
)

// Moment is an event with the frames around it.
type Moment struct {
	Event         core.Event
	Effects       core.Effects
	Before, After *view.Frame

	id          history.EventID
	fingerprint core.Fingerprint // detects that a rollback has reused id for another event
	copied      int              // Moments.copied when the moment was added

	diagnoses []majority.Diagnosis // after the event, if it is a stop
}

// Decide returns the decision in the event, or nil.
func (m *Moment) Decide() *view.Decision { return view.Decide(m.Event, m.Effects, m.Before, m.After) }

// message returns the message that the event has delivered, or nil.
func (m *Moment) message() *view.Message {
	e, delivers := m.Event.(core.Deliver)
	if v, _ := m.Before.Message(e.Msg); delivers && v != nil && !v.Local {
		return v
	}
	return nil
}

// Moments caches the latest moments of one history, so that the stops of a run that moves forward can be described
// without replaying events. The zero value is ready to use.
type Moments struct {
	ring [128]*Moment
	next int
	// copied counts the log entries in the first frame after each jump, which is a moment whose event doesn't follow that of
	// the previous one. Only neighbouring frames share their logs.
	copied int
}

// The cache holds up to copiedMax log entries from before the latest jump, or those of jumpsMin jumps if that is more.
const copiedMax, jumpsMin = 20_000, 4

// Add caches and returns the moment of a history's current event, given the frames before and after it.
func (c *Moments) Add(h *history.History, before, after *view.Frame) *Moment {
	at := h.At()
	if latest := c.ring[(c.next+len(c.ring)-1)%len(c.ring)]; latest == nil || latest.id != h.Parent(at) {
		c.makeRoomFor(after)
	}
	m := &Moment{h.Event(at), slices.Clone(h.Effects()), before, after, at, h.Fingerprint(at), c.copied, nil}
	if stop.IsAt(h, at) {
		m.diagnoses = majority.Diagnose(h.Cluster())
	}
	c.ring[c.next], c.next = m, (c.next+1)%len(c.ring)
	return m
}

// makeRoomFor drops the oldest moments if a frame with its own copy of the logs would make the cache too large.
func (c *Moments) makeRoomFor(f *view.Frame) {
	entries := 0
	for i := range f.Nodes {
		entries += len(f.Nodes[i].Log.Entries)
	}
	c.copied += entries
	for i, m := range c.ring {
		if m != nil && c.copied-m.copied > max(copiedMax, jumpsMin*entries) {
			c.ring[i] = nil
		}
	}
}

// load returns the moments of some events of the branch. It may move the history, and then moves it back.
func (c *Moments) load(h *history.History, events ...history.EventID) (map[history.EventID]*Moment, error) {
	home, loaded := h.At(), map[history.EventID]*Moment{}
	var frame *view.Frame // Each new frame reuses the unchanged parts of this one.
	for i := range c.ring {
		m := c.ring[(c.next+i)%len(c.ring)] // Oldest first: after a fast run, only the newest frame is still similar.
		if m == nil {
			continue
		}
		frame = m.After
		if slices.Contains(events, m.id) && m.fingerprint == h.Fingerprint(m.id) {
			loaded[m.id] = m
		}
	}
	for _, id := range slices.Sorted(slices.Values(events)) { // Event IDs increase along a branch.
		if loaded[id] != nil {
			continue
		}
		if err := h.Seek(h.Parent(id)); err != nil {
			return nil, err
		}
		before := view.CaptureAfter(frame, h.Cluster())
		if err := h.Seek(id); err != nil {
			return nil, err
		}
		frame = view.CaptureAfter(before, h.Cluster())
		loaded[id] = c.Add(h, before, frame)
	}
	return loaded, h.Seek(home)
}

// At returns the moment of an event of the branch.
func (c *Moments) At(h *history.History, event history.EventID) (*Moment, error) {
	loaded, err := c.load(h, event)
	return loaded[event], err
}

// Decision returns the decision in an event of the branch, or nil.
func (c *Moments) Decision(h *history.History, event history.EventID) (*view.Decision, error) {
	m, err := c.At(h, event)
	if err != nil {
		return nil, err
	}
	return m.Decide(), nil
}
