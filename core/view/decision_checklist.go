package view

import (
	"cmp"
	"slices"

	"glassraft/core/internal/nodeset"
)

// This file finds the check that decided.

// checklist holds checks, each with the verdict that it would have on its own.
type checklist []Check

// evaluate marks the first check that doesn't pass as the one that decides, or else the last one whose rule is on. The checks after
// it become NotReached. It returns the outcome. The two tallies of a joint configuration count together.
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

// markDecider makes the first check that matches the one that decides. If none matches, nothing changes.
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

// markIgnoredRule marks the first rule that would have stopped the node, but is off.
func (list checklist) markIgnoredRule() {
	list.markDecider(func(c Check) bool { return c.RuleOff && (c.Verdict == Failed || c.Verdict == NotYet) })
}

// evaluateTallies is settle for a decision that counts voters. news has the voters whose answers came with the event.
// If all checks pass, the count decides, and of two lists the one that had the least to spare without the news.
// If both lists are short, it is one that the news concerns.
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
