package view

import (
	"cmp"
	"slices"

	"glassraft/core/internal/nodeset"
)

// This file derives a decision's outcome from its checks, and picks the decider (see Decision.Decider).

// checklist holds the checks of a decision. Before evaluate, each has the verdict that it would have on its own.
type checklist []Check

// evaluate marks the decider, and returns its verdict as the outcome. It skips checks whose rule is off. The decider is
// the first check that doesn't pass, and the checks after it become NotReached. If all pass, it is the last one. The
// two tallies of a joint configuration act as one check: both keep their verdicts, and Failed outweighs NotYet.
func (list checklist) evaluate() Verdict {
	decider := -1
	for i, c := range list {
		if c.RuleOff || c.Verdict == NotReached {
			continue
		}
		if decider < 0 || list[decider].Verdict == Passed {
			decider = i
		} else if c.Kind != list[decider].Kind {
			list[i].Verdict = NotReached
		} else if c.Verdict == Failed {
			decider = i
		}
	}
	if decider < 0 { // Every rule is off.
		list[0].Decides = true
		return Passed
	}
	list[decider].Decides = true
	return list[decider].Verdict
}

// markDecider makes the first matching check the decider. If none matches, nothing changes.
func (list checklist) markDecider(matches func(Check) bool) {
	if decider := slices.IndexFunc(list, matches); decider >= 0 {
		for i := range list {
			list[i].Decides = i == decider
		}
	}
}

func (list checklist) markDeciderKind(kind CheckKind) {
	list.markDecider(func(c Check) bool { return c.Kind == kind })
}

// markIgnoredRule looks for the first check that would have stopped the node if its rule were on, and makes it the
// decider.
func (list checklist) markIgnoredRule() {
	list.markDecider(func(c Check) bool { return c.RuleOff && (c.Verdict == Failed || c.Verdict == NotYet) })
}

// evaluateTallies is like evaluate, for a decision that counts voters. newVoters holds the voters whose responses
// arrived in this event. If all checks pass, a tally becomes the decider.
//
// A joint configuration has two tallies to choose from. If both pass, the decider is the one that was furthest from
// passing before the event. If both fall short, it is the one that includes more of newVoters.
func (list checklist) evaluateTallies(newVoters nodeset.Set) Verdict {
	outcome := list.evaluate()
	counts := slices.DeleteFunc(slices.Clone(list), func(c Check) bool {
		return c.Tally == nil || c.RuleOff || c.Verdict != outcome
	})
	if len(counts) == 0 {
		return outcome
	}
	rank := func(t *Tally) int {
		if outcome == Passed {
			return (nodeset.Of(t.Counted...) &^ newVoters).Len() - t.Needed
		}
		return -(nodeset.Of(t.Voters...) & newVoters).Len()
	}
	decider := slices.MinFunc(counts, func(a, b Check) int { return cmp.Compare(rank(a.Tally), rank(b.Tally)) })
	list.markDecider(func(c Check) bool { return c.Tally == decider.Tally })
	return outcome
}

// find returns the check of a kind, or the zero value if it isn't in the list.
func (list checklist) find(kind CheckKind) Check {
	if i := slices.IndexFunc(list, func(c Check) bool { return c.Kind == kind }); i >= 0 {
		return list[i]
	}
	return Check{}
}

// passedIf returns Passed if a condition holds, and otherwise another verdict.
func passedIf(holds bool, otherwise Verdict) Verdict {
	if holds {
		return Passed
	}
	return otherwise
}
