package lesson

import (
	"slices"

	"glassraft/core/history"
	"glassraft/wasm/app/action"
)

// This file has the clicker. In a presentation, a playback waits at each stop until the teacher goes on, and going back retraces the
// same way. To wait, showPlayback pauses the run at one of the playback's rests.

var clickerActions = []action.ID{action.LessonContinue, action.SkipTry, action.LessonBack, action.PlayConsequence, action.ReturnToScript}

// waitsAtStops reports whether playbacks wait for the teacher.
func (m *Model) waitsAtStops() bool { return m.appearance.Presenting && m.HasLesson() }

// stopsToWaitAt returns the stops that are worth a press. The last one comes with the next text, and the lesson needn't wait again
// where an option of its try has waited.
func (m *Model) stopsToWaitAt(stops []history.EventID) []history.EventID {
	p := m.Mode().latestPlayer()
	stops = stops[:max(len(stops)-1, 0)]
	if p.ShowsOption() {
		return stops
	}
	return slices.DeleteFunc(stops, p.WasPlayedInOption)
}

// IsAtStop reports whether a playback is waiting for the teacher.
func (m *Model) IsAtStop() bool { return m.waitsAtStops() && m.Playback().IsResting() }

// MaySkipTry reports whether a presentation waits before an option of a try, or plays one.
func (m *Model) MaySkipTry() bool {
	_, has := m.NextOption()
	return has || m.waitsAtStops() && m.Playback().Active() && m.Try() != nil
}

// skipTry goes on with the lesson, without the rest of its try.
func (m *Model) skipTry() error {
	if m.Playback().Active() {
		if err := m.finishPlayback(); err != nil {
			return err
		}
	}
	return m.Continue()
}

// nextStop plays on from the stop at which the playback waits. On the way to a stop, it skips there.
func (m *Model) nextStop() error {
	p := m.Playback()
	if p.IsResting() {
		p.LeaveRest()
		if !m.appearance.ReducedMotion {
			m.session.Play()
			return nil
		}
	}
	p.SkipToRest()
	return m.showPlayback()
}

// previousStop undoes what the last press of Continue has shown.
func (m *Model) previousStop() error {
	if !m.Playback().Active() {
		if !m.canReplay() {
			return m.back()
		}
		if err := m.replayToEnd(); err != nil {
			return err
		}
	}
	if m.Playback().BackToRest() {
		return m.showPlayback()
	}
	return m.leavePlayback()
}

// canReplay reports whether a playback has led to what the page shows.
func (m *Model) canReplay() bool {
	p := m.Player()
	switch {
	case p.LeftScript():
		return m.ShowsConsequence()
	case p.AwayFromCursor():
		return false
	case m.Try() != nil:
		return p.ShowsOption()
	}
	return p.Step() > 1 || p.IsBetweenSteps()
}

// replayToEnd starts the playback that has led here, and takes it to its end. After a step without events, it only goes back.
func (m *Model) replayToEnd() (err error) {
	switch p, try := m.Player(), m.Try(); {
	case p.LeftScript():
		err = m.playBackConsequence()
	case try != nil:
		err = m.playOption(try.Shown)
	default:
		err = m.replayFrom(p.CursorAtPreviousWait())
	}
	if m.Playback().Active() {
		m.Playback().End()
	}
	return err
}

// replayFrom goes back to a cursor position, and plays back the events since, if there are any.
func (m *Model) replayFrom(cursor int) error {
	to, end := m.Player().Cursor(), m.Player().CursorEvent()
	if err := m.GoToCommand(cursor); err != nil || m.Player().CursorEvent() == end {
		return err
	}
	return m.playTo(to, false)
}

// leavePlayback shows what the page showed before the playback: a text, an option of its try, or the teacher's change.
func (m *Model) leavePlayback() error {
	p, playing := m.Player(), m.Try()
	if p.LeftScript() {
		m.CancelPlayback()
		m.session.Pause()
		return m.session.Seek(m.Mode().consequence.start)
	}
	if err := m.GoToCommand(p.Cursor()); err != nil || !m.openTry() {
		return err
	}
	options := m.Try().Options
	option := len(options) - 1
	for option >= 0 && !options[option].IsTried { // The teacher has skipped it.
		option--
	}
	if playing != nil {
		option = playing.Shown - 1
	}
	if option < 0 {
		return nil
	}
	return m.ShowOption(option)
}
