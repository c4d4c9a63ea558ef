package whatif

import (
	"fmt"

	"glassraft/core/compare"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/narration/stop"
)

// Opened returns the repeat that the page shows. It returns false if the page shows the user's run.
func (m *Model) Opened() (compare.Moment, bool) {
	if !m.isInFreePlay() || !m.session.ShowsInstead() {
		return compare.Moment{}, false
	}
	return m.opened, true
}

const argFormat = "%d:%d:%d:%t"

// Arg returns the argument of action.ShowMoment. The zero Moment stands for the user's run.
func Arg(at compare.Moment) string {
	return fmt.Sprintf(argFormat, at.Repeat, at.Side, at.Event, at.IsBefore)
}

// show shows a repeat in place of the user's run.
func (m *Model) show(arg string) error {
	var at compare.Moment
	_, err := fmt.Sscanf(arg, argFormat, &at.Repeat, &at.Side, &at.Event, &at.IsBefore)
	if arg == "" || err == nil && at.Repeat == 0 {
		return m.leaveRepeat()
	}
	hasRepeat := m.comparison != nil && at.Repeat > 0 && at.Repeat <= len(m.comparison.Repeats)
	if err != nil || !hasRepeat || at.Side != compare.A && at.Side != compare.B {
		return action.ErrGone
	}
	h, err := m.play(m.comparison.Script(at.Repeat, at.Side))
	if err != nil {
		return err
	}
	m.passQuestionTo(h)
	m.hooks.CancelSearch()
	m.opened, m.openedEvents = at, h.Len()
	if err := m.session.ShowInstead(h, &session.FreePlay{}); err != nil || at.Event < 1 || at.Event > h.Len() {
		return err
	}
	if at.IsBefore {
		return m.session.SeekIndex(at.Event - 1)
	}
	if m.session.ByStops() { // Like a click in the story, go on to the stop that describes the event.
		at.Event = stop.OfStoryItem(h, at.Event)
	}
	return m.session.SeekIndex(at.Event)
}

// IsBeforeOutage reports whether the page shows a repeat whose outage begins with the next event.
func (m *Model) IsBeforeOutage() bool {
	at, isRepeat := m.Opened()
	return isRepeat && m.comparison != nil && m.comparison.Repeats[at.Repeat-1].Sides[at.Side].OutageEvent() == m.session.Frame.Event+1
}

// play returns the run of a script, even if a command fails.
func (m *Model) play(text string) (*history.History, error) {
	f, err := script.Parse(text)
	if err != nil {
		return nil, err
	}
	runner, err := session.NewRunner(f)
	if err != nil {
		return nil, err
	}
	runner.Mute()
	runner.SetActor(history.Setup)
	runner.Watch(func(int) error { return m.session.Watch(runner.History()) })
	runner.Run()
	return runner.History(), runner.Stopped()
}

// passQuestionTo stores the question in a repeat, as if it were asked at the current event. Links and files then have it.
func (m *Model) passQuestionTo(repeat *history.History) {
	q := history.WhatIf{Scripts: m.run.WhatIf().Scripts, End: repeat.At()}
	if !q.HasScripts() {
		q.Scripts = [2]string{m.Question.Scripts[compare.A].String(), m.Question.Scripts[compare.B].String()}
	}
	_ = repeat.SetWhatIf(q) // Only a question of release 1.6 can be too long. Its repeats open without it.
}

// leaveRepeat shows the user's run, paused.
func (m *Model) leaveRepeat() error {
	m.session.Pause()
	if _, isRepeat := m.Opened(); !isRepeat {
		return nil
	}
	m.hooks.CancelSearch()
	return m.session.ReturnToRun()
}

// keepChangedRepeat makes the open repeat the user's run, once they have acted in it. It takes the question and the answer
// along, so that the other repeats stay within reach.
func (m *Model) keepChangedRepeat() {
	if _, isRepeat := m.Opened(); !isRepeat {
		return
	}
	h, hasActed := m.session.History(), false
	for ; m.openedEvents < h.Len(); m.openedEvents++ {
		hasActed = hasActed || isAskedFor(h.Origin(history.EventID(m.openedEvents+1)))
	}
	if !hasActed {
		return
	}
	m.passQuestionTo(h)
	kept := *m
	m.job = nil // so that StartRun doesn't stop it
	m.session.KeepShown()
	*m = kept
	m.run = h
	m.hooks.MarkWork()
	m.session.Notify("This repeat is now a run of its own. Your earlier run is under Saved runs.")
}

// isAskedFor reports whether the user has asked for a new event of an open repeat. Random faults count, because only the
// user can turn them on there. Calm weather doesn't: it only removes the message faults that the script has left.
func isAskedFor(o history.Origin) bool {
	if o.Actor == history.Faults {
		return o.Schedule.Weather.Hostility != schedule.Calm
	}
	return o.Actor != history.Scheduler
}
