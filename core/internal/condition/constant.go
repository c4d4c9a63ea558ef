package condition

import (
	"fmt"

	"glassraft/core"
)

// CheckVaries returns an error if the condition has a comparison whose result is constant, and which therefore tests
// nothing: "safe = safe can never fail: both sides are the same". S1.term >= 0 is not constant: a comparison with a
// missing value is false, so it fails if there is no S1.
func (c Condition) CheckVaries() error { return c.root.checkVaries(false) }

func (e expression) checkVaries(negated bool) error {
	if e.connective == connectiveNone && e.comparison.left.subject != nil {
		if truth, why := e.comparison.constancy(); truth != varies {
			return fmt.Errorf("%v %s: %s; correct or remove this comparison", e.comparison, truth.describe(negated), why)
		}
	}
	for _, part := range e.parts {
		if err := part.checkVaries(negated || e.connective == connectiveNot); err != nil {
			return err
		}
	}
	return nil
}

// constancy classifies a comparison by whether its result can vary.
type constancy uint8

const (
	varies constancy = iota
	neverTrue
	alwaysTrue
)

// describe returns the constancy as a phrase for a warning. Under a negation, as in "not term < 0",
// it says "always true" or "always false", because "never fails" would seem to refer to the whole
// condition.
func (c constancy) describe(negated bool) string {
	switch {
	case c == alwaysTrue && negated:
		return "is always true"
	case c == alwaysTrue:
		return "can never fail"
	case negated:
		return "is always false"
	}
	return "can never hold"
}

// constancy classifies the comparison, and returns the reason if its result cannot vary.
func (c comparison) constancy() (constancy, string) {
	holds, why := c.constantIfDefined()
	switch {
	case why == "":
		return varies, ""
	case !holds:
		return neverTrue, why // A comparison with a missing value is false, too, so this one can never hold.
	case c.left.selector.kind == noNode:
		return alwaysTrue, why // Subjects of the cluster are never missing.
	}
	return varies, ""
}

// isQuantified reports whether the operand starts with every or any.
func (o operand) isQuantified() bool {
	return o.selector.kind == everyNode || o.selector.kind == anyNode
}

// constantIfDefined checks whether a comparison has the same result in every cluster, leaving missing values aside. If
// so, it returns the result and the reason. Otherwise why is empty.
func (c comparison) constantIfDefined() (holds bool, why string) {
	left, right, quantified := c.left, c.right, c.left.isQuantified()
	sameSides := right.subject == left.subject && right.selector == left.selector && right.argument == left.argument
	isOrdered := left.subject.kind == numberKind || left.subject.kind == timeKind
	asksIfNegative := right.value.number == 0 && (c.operator == ">=" || c.operator == "<")
	equal := c.operator == "=" || c.operator == "<=" || c.operator == ">="
	switch {
	case sameSides && !quantified:
		return equal, "both sides are the same"
	case right.subject != nil:
		return false, ""
	case left.selector.kind == leaderNode && left.subject.word == "up":
		return (right.value.number == 1) == equal, "a node that leads is up"
	case left.selector.kind == leaderNode && left.subject.word == "role":
		return (right.value.word == core.Leader.String()) == equal, "it is about the node that leads"
	case isOrdered && asksIfNegative:
		return equal, "nothing is less than 0"
	}
	return false, ""
}
