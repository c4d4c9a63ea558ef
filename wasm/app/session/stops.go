package session

import (
	"glassraft/core"
	"glassraft/core/history"
)

// stepStop goes from one item of the story to the next. In a Recording, it goes to milestones.
var stepStop = StepSize{ID: StepMilestone.ID, endsAt: func(h *history.History, _, event history.EventID) bool { return isStop(h, event) }}

// isStop reports whether an event adds an item to the story.
func isStop(h *history.History, event history.EventID) bool {
	return h.Story(event).Len() > h.Story(h.Parent(event)).Len()
}

// nextStop plays the run until the next stop. If it is playing already, it skips there.
func (m *Model) nextStop() error {
	isSlow := Speeds[m.Speed] == 0 || m.mode.Recording() != nil
	if m.Playing || isSlow || m.appearance.ReducedMotion {
		m.Pause()
		return m.Forward(stepStop, 1)
	}
	m.Play()
	m.untilStop = true
	return nil
}

// previousStop goes back to the previous stop, or else to the first event.
func (m *Model) previousStop() error {
	m.Pause()
	if m.mode.Recording() == nil && stepStop.previous(m.history, m.history.At()) == history.Start {
		return m.SeekIndex(m.firstIndex())
	}
	return m.Backward(stepStop, 1)
}

// LookAhead runs the cluster out of sight, until it has passed a number of stops, some virtual time or a number of events. It returns
// the last event that mattered, or else the last of all.
func (m *Model) LookAhead(stops int, span core.Time, events int) (end history.EventID, err error) {
	h := m.history
	start := h.At()
	end = start
	for ; stops > 0 && events > 0; events-- {
		e, due, ok := m.peek()
		if !ok || due > h.Time(start)+span {
			break
		}
		if _, err := h.Do(e); err != nil {
			return end, err
		}
		isNews := h.Story(h.At()) != h.Story(h.Parent(h.At())) // An item that repeats itself counts again.
		if isNews {
			stops--
		}
		if isNews || h.Mark(h.At()).Matters() {
			end = h.At()
		}
	}
	if end == start {
		end = h.At()
	}
	return end, h.Seek(start)
}
