package session

import (
	"glassraft/core"
	"glassraft/core/history"
)

// lookAheadTime is how far the page looks for what comes of a change.
const lookAheadTime = 2000 * core.Millisecond

// isStop reports whether an event adds an item to the story, or repeats its last one.
func isStop(h *history.History, event history.EventID) bool {
	now, before := h.Story(event), h.Story(h.Parent(event))
	return now.Len() > before.Len() || now != before && now.Len() > 0 && now.Item(now.Len()-1).LastEvent == h.Depth(event)
}

// nextStop plays the run until the next stop. If it is playing already, it skips there. In a Recording, it goes to a milestone.
func (m *Model) nextStop() error {
	skips := m.Playing || Speeds[m.Speed] == 0 || m.appearance.ReducedMotion
	m.Pause()
	if m.mode.Recording() != nil {
		return m.Forward(StepMilestone, 1)
	}
	end, err := m.LookAhead(1, stepEventsMax)
	switch {
	case err != nil:
		return err
	case end == m.history.At() || !isStop(m.history, end):
		m.notices.Print("Nothing new will happen on its own. Write something, or crash or restart a node.")
		return nil
	case skips:
		return m.Seek(end)
	}
	m.Play()
	m.untilStop = true
	return nil
}

// previousStop goes back to the previous stop, or else to the first event.
func (m *Model) previousStop() error {
	m.Pause()
	if m.mode.Recording() != nil {
		return m.Backward(StepMilestone, 1)
	}
	h := m.history
	at := h.Parent(h.At())
	for at != history.Start && !isStop(h, at) {
		at = h.Parent(at)
	}
	return m.SeekIndex(max(h.Depth(at), m.firstIndex()))
}

// LookAhead runs the cluster out of sight, for a number of stops or of events, and at most for two virtual seconds. It returns the last
// event that mattered, or else the last of all.
func (m *Model) LookAhead(stops, events int) (end history.EventID, err error) {
	h := m.history
	start, known := h.At(), h.Len()
	end = start
	for ; stops > 0 && events > 0; events-- {
		e, due, ok := m.peek()
		if !ok || due > h.Time(start)+lookAheadTime {
			break
		}
		if _, err := h.Do(e); err != nil {
			return end, err
		}
		if isStop(h, h.At()) {
			stops--
		}
		if isStop(h, h.At()) || h.Mark(h.At()).Matters() {
			end = h.At()
		}
	}
	last := h.At()
	if end == start {
		end = last
	}
	err = h.Seek(start)
	if h.Len() > known {
		h.Unvisit(last)
	}
	return end, err
}
