package lesson

import (
	"slices"

	"glassraft/core/history"
	"glassraft/wasm/app/action"
)

// This file handles presentations. There, a playback waits at each stop until the teacher presses Continue, and Back
// visits the same stops in reverse. To wait, showPlayback pauses the session at a rest (see package playback).

var clickerActions = []action.ID{action.LessonContinue, action.SkipTry, action.LessonBack, action.PlayConsequence, action.ReturnToScript}

// waitsAtStops reports whether playbacks wait for the teacher.
func (m *Model) waitsAtStops() bool { return m.appearance.Presenting && m.HasLesson() }

// stopsToWaitAt returns the stops at which a presentation waits. It omits the last one, which is shown together with
// the next text. Unless an option of a try is playing, it also omits the stops that the audience has already seen in an
// option.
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

// MaySkipTry reports whether a presentation is playing an option of a try, or is about to play one.
func (m *Model) MaySkipTry() bool {
	_, has := m.NextOption()
	return has || m.waitsAtStops() && m.Playback().Active() && m.Try() != nil
}

// skipTry continues the lesson without playing the try's remaining options.
func (m *Model) skipTry() error {
	if m.Playback().Active() {
		if err := m.finishPlayback(); err != nil {
			return err
		}
	}
	return m.Continue()
}

// nextStop resumes a playback that is waiting at a stop. If the playback is running, it jumps to the next stop.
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

// canReplay reports whether the page shows the end of a step, an option or a consequence that can be played back again.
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

// replayToEnd recreates the playback that led to the current position, and jumps to its end, so that the caller can go
// back through its stops. If the step had no events, it only moves the cursor back.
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

// replayFrom goes back to a cursor, and plays back the events from there to the current cursor, if there are any.
func (m *Model) replayFrom(cursor int) error {
	to, end := m.Player().Cursor(), m.Player().CursorEvent()
	if err := m.GoToCommand(cursor); err != nil || m.Player().CursorEvent() == end {
		return err
	}
	return m.playTo(to, false)
}

// leavePlayback cancels the playback, and returns to what the page showed before it: a step's text, an option of that
// step's try, or the teacher's change.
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
