package find

import (
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/find/internal/knownfault"
	"glassraft/core/script"
)

// A panic only takes a node down, so it violates no safety property. Still, a search for any violation must not report
// that all is well after a panic. If it finds nothing else, the run that panicked is its finding.

// anyFailure is the condition that holds after any violation or panic.
const anyFailure = "not safe or any.panic != none"

// OrPanic reports whether a condition asks for any safety violation, as "not safe" does. If so, it also returns the
// condition extended to panics. Otherwise it returns the condition unchanged. Use the extended condition to shrink
// Result.Panicked, and to write its script.
func OrPanic(c script.Condition) (extended script.Condition, seeksAnyViolation bool) {
	holdsAfter := c.HoldsAfter
	if holdsAfter(nil) {
		return c, false
	}
	for _, p := range check.Properties() {
		// A condition may leave out wrong answers, as "not safe and violated(Linearizability) = 0" does.
		if p != check.Linearizability && !holdsAfter([]check.Violation{{Property: p}}) {
			return c, false
		}
	}
	const anyPanic = "any.panic != none"
	for _, alternative := range c.Alternatives() {
		if alternative.String() == anyPanic {
			return c, true
		}
	}
	extended, err := script.ParseCondition(c.String() + " or " + anyPanic)
	if err != nil { // The text is too long.
		extended = mustParse(anyFailure)
	}
	return extended, true
}

func mustParse(text string) script.Condition {
	c, err := script.ParseCondition(text)
	if err != nil {
		panic("invariant: " + err.Error())
	}
	return c
}

// hasJustPanicked reports whether a node panicked in the run's latest event. A run that continues from World.Begin has no
// such event at first, so it then reports whether a node is down after a panic.
func (r *Run) hasJustPanicked() bool {
	if r.Event == nil {
		return r.hasPanickedNode()
	}
	return r.Effects.First(core.KindNodePanicked) != nil
}

func (r *Run) hasPanickedNode() bool {
	return slices.ContainsFunc(r.Cluster.Nodes(), func(n *core.Node) bool { return n.DownReason() != "" })
}

// panicsExamined is the key of Coverage that counts the runs with a panic that were considered for Result.Panicked. It
// leaves out those that ended at a known fault that is always a panic, which have their own keys.
const panicsExamined = "panics examined"

// UnexaminedPanics returns the number of runs that panicked in a search of release 1.5 or earlier, which only counted
// them. It leaves out the panics that are certainly known faults.
func (r Result) UnexaminedPanics() int {
	runs := r.Coverage[effectKey(core.NodePanicked{})] - r.Coverage[panicsExamined]
	for _, fault := range knownfault.All() {
		if fault.IsPanic() {
			runs -= r.Coverage[fault.CoverageKey()]
		}
	}
	return runs
}
