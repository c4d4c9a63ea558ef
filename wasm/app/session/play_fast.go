package session

import (
	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/narration/stop"
)

// A frame costs several times as much as an event, so a fast run captures only one in each animation frame. The history
// and the mode still see every event, so the checker, the story, the stops and a task's goals miss nothing.

// playFast is like playUntil, but shows only the last event. It ends early at an event that raises an alarm, so that the
// caption and the situation are chosen there.
func (m *Model) playFast(target core.Time, late func() bool) error {
	h, alarms := m.history, m.alarms()
	from, important := h.At(), history.Start
	var failed error
	for {
		e, due, ok := m.nextEvent()
		if !ok || due > target {
			break
		}
		if _, failed = h.DoAs(m.scheduled(e), e); failed != nil {
			break
		}
		m.mode.Moved()
		if m.isWorthExplaining() {
			important = h.At()
		}
		if m.alarms() != alarms || late() {
			break
		}
	}
	if err := m.showAfterSkipping(from, important); err != nil {
		return err
	}
	if failed != nil {
		return transaction.NoRollback(failed)
	}
	m.advanceClock(target)
	return nil
}

// alarms are the states of a run to which the caption must react at once.
type alarms struct{ isBroken, goesInCircles bool }

func (m *Model) alarms() alarms {
	return alarms{
		isBroken:      len(m.Checks().Violations()) > 0,
		goesInCircles: stop.SinceLatestAction(m.history).GoesInCircles(m.history),
	}
}

// showAfterSkipping shows the history's current event, although Frame is still that of the earlier event from.
// important is the last event since then that is worth explaining, or history.Start.
func (m *Model) showAfterSkipping(from, important history.EventID) error {
	h, at := m.history, m.history.At()
	switch {
	case at == from:
		return nil
	case h.Parent(at) == from:
		m.showEvent(m.Frame, byClock)
		return nil
	case important == at: // Its explanation needs the frame before it.
		return m.seek(at, nil, byClock)
	}
	m.peek = peekState{}
	m.showFrames(m.Frame, view.CaptureAfter(m.Frame, h.Cluster()), byClock)
	m.skippedTo = at
	if important == history.Start {
		return nil
	}
	return m.ExplainEarlier(important)
}

// captureBefore makes Before the frame directly before the current event, if playFast has skipped that frame.
func (m *Model) captureBefore() {
	if m.skippedTo == history.Start || m.skippedTo != m.history.At() {
		return
	}
	before, err := FrameBefore(m.history, m.skippedTo, m.Frame)
	if err != nil {
		panic("invariant: the current event can be replayed: " + err.Error())
	}
	m.Before, m.skippedTo = before, history.Start
}
