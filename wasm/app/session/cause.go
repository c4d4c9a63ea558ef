package session

import (
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/story"
	"glassraft/wasm/app/reference"
	"glassraft/wasm/narration"
	"glassraft/wasm/narration/situation"
	"glassraft/wasm/narration/stop"
)

// Cause returns the description of the earlier event that is behind the headline, or nil. Why, Figure 2 and Source
// explain that event, and the run stays where it is. Its Topic says how the event is related to the headline.
func (m *Model) Cause() *narration.Description {
	if m.caption.causeOf != m.headline() {
		return nil
	}
	return m.caption.cause
}

// headline identifies what the caption shows. At most one of its fields is set.
type headline struct {
	situation *situation.Situation
	stop      *narration.Description
}

func (m *Model) headline() headline {
	if now := m.Situation(); now != nil {
		return headline{situation: now}
	}
	return headline{stop: m.Description()}
}

// updateCause finds the Cause whenever the headline has changed.
func (m *Model) updateCause() error {
	c := &m.caption
	if c.causeOf == m.headline() {
		return nil
	}
	c.cause, c.causeOf = nil, m.headline()
	cause, topic := m.findCause()
	if cause.Event == history.Start {
		return nil
	}
	moment, err := m.Moments().At(m.history, cause.Event)
	if err != nil {
		return err
	}
	switch {
	case cause.Sending.Kind != 0:
		c.cause = narration.TellSending(moment, cause.Sending)
		c.cause.Rule = reference.RuleOfSending(cause.Sending.Progress)
	case cause.IsDecision:
		c.cause = narration.TellEvent(moment, moment.Decide())
		c.cause.Rule = reference.RuleOf(c.cause.Decision)
	default: // Whatever a node decided in this event is about something else.
		c.cause = narration.TellEvent(moment, nil)
		c.cause.Sentence = say.Sentences(cause.Voters, c.cause.Sentence)
	}
	switch {
	case topic != "":
		c.cause.Topic = topic
	case c.cause.Headline != "":
		c.cause.Topic = "The decision behind it"
	default: // The search may have given up, so don't claim that no node decided anything.
		c.cause.Topic = "A related event"
	}
	return nil
}

// findCause returns the event behind the headline, or the zero value. topic is "" if it needs no special heading.
func (m *Model) findCause() (cause situation.Cause, topic say.Text) {
	switch d, now := m.Description(), m.Situation(); {
	case now != nil:
		return now.Cause, ""
	case d == nil:
		return cause, ""
	case !d.Broken:
		return situation.BehindStop(m.situationRun(situation.Lull), d.Stop), ""
	case d.Stop.MainChange.Kind == stop.Broken && d.Stop.MainChange.Item.Last.Kind != story.KindViolation:
		return cause, "" // A panic or a driver's bug shows in the stop's own event.
	default: // The run doesn't record which decision led to a violation, so the heading doesn't claim that.
		return situation.Cause{Event: m.firstIgnoredRule(d.Stop.Event), IsDecision: true}, "Where a rule was first ignored"
	}
}

// firstIgnoredRule returns the first event, up to an event of the branch, in which a switched-off rule changed a
// decision.
func (m *Model) firstIgnoredRule(upTo history.EventID) history.EventID {
	told := m.history.Story(upTo)
	for i := range told.Len() {
		if item := told.Item(i); item.Last.Kind == story.KindIgnoredRule {
			return m.history.Line()[item.Event-1]
		}
	}
	return history.Start
}
