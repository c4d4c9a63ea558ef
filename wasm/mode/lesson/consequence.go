package lesson

import (
	"glassraft/core/history"
	"glassraft/wasm/mode/lesson/playback"
	"glassraft/wasm/picture/card"
)

// This file plays back the consequence of a teacher's improvised change, such as a crash, like an option of a try.

// consequence is the range of events that follow the teacher's change: those after start, up to and including end.
type consequence struct{ start, end history.EventID }

// showsConsequence reports whether the consequence is playing, or has just played.
func (s *Mode) showsConsequence() bool {
	return s.player.LeftScript() && s.latestPlayer().HistoryPosition() == s.consequence.end
}

// ShowsConsequence reports whether the stops and the card on screen describe a consequence instead of a step.
func (m *Model) ShowsConsequence() bool { return m.Mode().showsConsequence() }

// awaitsConsequence reports whether the teacher has changed the run, and the consequence has not finished playing yet.
func (m *Model) awaitsConsequence() bool {
	isOver := m.ShowsConsequence() && !m.Playback().Active()
	return m.waitsAtStops() && m.Player().LeftScript() && !isOver
}

// playConsequence runs the cluster forward from the teacher's change, and plays the events back. If they are already
// playing, it goes to the next stop.
func (m *Model) playConsequence() error {
	if m.Playback().Active() {
		return m.nextStop()
	}
	m.session.Pause()
	start := m.session.History().At()
	end, err := m.session.LookAhead(card.StopsMax-1, m.Limits.Events)
	if err != nil {
		return err
	}
	m.Mode().consequence = consequence{start, end}
	return m.playBackConsequence()
}

func (m *Model) playBackConsequence() error {
	c := m.Mode().consequence
	if err := m.session.Seek(c.start); err != nil || c.start == c.end {
		return err
	}
	return m.startPlayback(playback.New(m.session.History(), c.start, c.end), *m.Player(), true)
}
