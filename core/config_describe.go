package core

import (
	"math"
	"slices"
	"strings"

	"glassraft/core/say"
)

// Describe returns a phrase, such as "PreVote on", for each option that a SetOptions event can change. The phrases
// always come in the same order. tick is the length of a tick.
func (o Options) Describe(tick Time) []say.Text {
	ms := func(ticks int) string { return strings.TrimSuffix((Time(ticks) * tick).String(), "ms") }
	return []say.Text{
		either(o.PreVote, "PreVote on", "PreVote off"),
		either(o.CheckQuorum, "CheckQuorum on", "CheckQuorum off"),
		either(o.LeaseReads, "lease reads on", "lease reads off"),
		either(o.StepDownOnRemoval, "StepDownOnRemoval on", "StepDownOnRemoval off"),
		say.Fill("election timeout {shortest} to {longest} ms", ms(o.ElectionTick), ms(o.ElectionTickTop)),
		say.Fill("heartbeat every {time} ms", ms(o.HeartbeatTick)),
		say.Count(o.MaxInflightMsgs, "at most {n} append in flight", "at most {n} appends in flight"),
		say.Fill("{bytes} in flight", describeLimit(o.MaxInflightBytes)),
		either(o.MaxSizePerMsg <= 1, "one entry per message", say.Fill("{bytes} per message", describeLimit(o.MaxSizePerMsg))),
		say.Fill("{bytes} uncommitted", describeLimit(o.MaxUncommittedEntriesSize)),
		either(o.MaxCommittedSizePerReady == 0, "one message’s worth applied at once",
			say.Fill("{bytes} applied at once", describeLimit(o.MaxCommittedSizePerReady))),
	}
}

// DescribeOptions lists the phrases of Options.Describe that have become true for any node.
func (list Effects) DescribeOptions(tick Time) say.Text {
	var phrases []say.Text
	for _, fx := range list {
		if changed, is := fx.(OptionsChanged); is {
			known := slices.Concat(changed.Before.Describe(tick), phrases)
			isKnown := func(phrase say.Text) bool { return slices.Contains(known, phrase) }
			phrases = append(phrases, slices.DeleteFunc(changed.After.Describe(tick), isKnown)...)
		}
	}
	return say.Commas(phrases)
}

func describeLimit(bytes uint64) say.Text {
	switch bytes {
	case 0, math.MaxUint64:
		return "any number of bytes"
	case 1:
		return "at most 1 byte"
	}
	return say.Fill("at most {size} bytes", bytes)
}

func either(condition bool, yes, no say.Text) say.Text {
	if condition {
		return yes
	}
	return no
}
