package narration

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
)

// TellEvent describes a single event of the branch. The description has no stop, and it has a headline only if a node
// made a decision in the event.
func TellEvent(h *history.History, event history.EventID, cache *Moments) (*Description, error) {
	m, err := cache.At(h, event)
	if err != nil {
		return nil, err
	}
	d, explanation := m.Decide(), view.Explain(m.Event, m.Effects, m.Before, m.After)
	desc := &Description{Event: event, Moment: m, Explanation: explanation, Sentence: explanation.Sentence}
	if d == nil {
		return desc, nil
	}
	stepsDown := d.Role == core.Leader && !leads(&m.After.Nodes[d.Node-1])
	changesLog := d.Deleted > 0 || d.Kind == view.DecideInstallSnapshot
	if stepsDown && !changesLog && !d.Decider().RuleOff { // That matters more than how it answers the message.
		d = cmp.Or(stepDownOf(d), d)
	}
	desc.Decision, desc.Headline = d, Title(d)
	// The sentences about elections, and about majorities that were reached, already give their counts.
	fallsShort := d.Outcome != view.Passed && (d.Kind == view.DecideCommit || d.Kind == view.DecideRead)
	if t := d.Decider().Tally; fallsShort && t != nil && !t.Joint {
		count := say.Fill("{node} has counted {count} of {total}, and needs {needed}.", d.Node, len(t.Counted), len(t.Voters), t.Needed)
		desc.Sentence = say.Sentences(desc.Sentence, count)
	}
	return desc, nil
}

// Heading returns the topic and the outcome of a single event in one line.
func (d *Description) Heading() say.Text {
	return say.Fill("{name}: {value}", d.Topic, cmp.Or(d.Headline, d.Sentence))
}
