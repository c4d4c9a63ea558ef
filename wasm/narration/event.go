package narration

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
)

// TellEvent describes a single event, and the decision d that a node made in it. The description has no stop. If d is
// nil, it has no headline either.
func TellEvent(m *Moment, d *view.Decision) *Description {
	explanation := view.Explain(m.Event, m.Effects, m.Before, m.After)
	desc := &Description{Event: m.id, Moment: m, Explanation: explanation, Sentence: explanation.Sentence}
	if d == nil {
		return desc
	}
	stepsDown := d.Role == core.Leader && !leads(&m.After.Nodes[d.Node-1])
	changesLog := d.Deleted > 0 || d.Kind == view.DecideInstallSnapshot
	if stepsDown && !changesLog && !d.Decider().RuleOff { // That matters more than how it answers the message.
		d = cmp.Or(stepDownOf(d), d)
	}
	desc.Decision, desc.Headline, desc.Count.Node = d, Title(d), d.Node
	// The sentences about elections, and about majorities that were reached, already give their counts.
	fallsShort := d.Outcome != view.Passed && (d.Kind == view.DecideCommit || d.Kind == view.DecideRead)
	if t := d.Decider().Tally; fallsShort && t != nil && !t.Joint {
		count := say.Fill("{node} has counted {count} of {total}, and needs {needed}.", d.Node, len(t.Counted), len(t.Voters), t.Needed)
		desc.Sentence = say.Sentences(desc.Sentence, count)
	}
	desc.Sentence = say.Sentences(desc.Sentence, m.After.DescribeVoters(d))
	return desc
}

// Heading returns the topic and the outcome of a single event in one line.
func (d *Description) Heading() say.Text {
	return say.Fill("{name}: {value}", d.Topic, cmp.Or(d.Headline, d.Sentence))
}
