package compare

import (
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/narration/situation"
)

// basis says what the figures rest on, and what they leave out.
func (r results) basis() say.Text {
	var sentences []say.Text
	add := func(holds bool, sentence say.Text) {
		if holds {
			sentences = append(sentences, sentence)
		}
	}
	dropped := len(r.repeats) - len(r.counted)
	add(r.canTell(), say.Fill("Medians and ranges of {count} repeats with other seeds.", len(r.counted)))
	add(r.canTell() && dropped > 0, say.Count(dropped, "{n} more doesn’t count, because an action lost its meaning.", "{n} more don’t count, because an action lost its meaning."))
	add(!r.canTell() && r.example.keptMeaning(), "The figures are from a single example, so any difference may be luck.")
	add(len(r.repeats) == 0, "Ask about a shorter run.")
	add(len(r.repeats) > 0 && !r.canTell(), "Leave more time between your actions, and act on nodes rather than on messages.")
	add(len(r.actions) == 0, "This run has no actions to repeat yet.")
	return say.Sentences(say.Sentences(sentences...), r.describeRepeatedFault(), r.describeRandomFaults())
}

// describeRepeatedFault names a fault that hit the leader, but stays on its node because it had hit that node as a
// follower before. The events don't show whether the user meant the node or the leader.
func (r results) describeRepeatedFault() say.Text {
	for _, a := range r.actions {
		wasOnFollower := func(first action) bool { return first.number == a.sameAs && !first.hitsLeader() }
		if a.hitsLeader() && slices.ContainsFunc(r.actions, wasOnFollower) {
			return say.Fill("At {time}, “{action}” hit the leader in your run. You had done the same to {node} before, so the repeats hit that node again, even if another node leads.",
				situation.Duration(a.time), say.Verbatim(a.event.String()), a.leader)
		}
	}
	return ""
}

// describeRandomFaults names the last fault that counts as random. That fault can be the user's own, because "hostility
// calm" leaves no event behind.
func (r results) describeRandomFaults() say.Text {
	for _, a := range slices.Backward(r.actions) {
		if a.isRandom && a.isFault() {
			return say.Fill("Random faults hit the same nodes in all repeats, whichever node leads, and other random faults may give another answer. The last fault that counts as random is “{action}” at {time}.",
				say.Verbatim(a.event.String()), situation.Duration(a.time))
		}
	}
	return ""
}

// method says what time the figures cover.
func (r results) method() say.Text {
	isRestless := count(r.repeats, func(p pair) bool { return !p.isAtRest }) > len(r.repeats)/2 || len(r.repeats) == 0 && !r.example.isAtRest
	return say.Sentences(
		say.Fill("The figures cover your run from {from} to {to}, and then the time until both sides have settled.",
			situation.Duration(r.cluster.Now()), situation.Duration(r.userEnd)),
		either[say.Text](isRestless, "At least one side never settled, so the counts, and any time marked “at least”, would grow in a longer run.", ""),
		either[say.Text](r.example.tallies[Original].hasClientsAtWork, "The clients keep going to the end.", ""),
		say.Text("A verdict counts the repeats in which the two values can be compared. Figures that are always zero are left out."),
	)
}
