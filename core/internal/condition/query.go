package condition

import (
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/recovery"
	"glassraft/core/view"
)

// This file answers questions about a condition without evaluating it.

// Required is a comparison that must hold, or must not hold, for a condition to hold.
type Required struct {
	Comparison string // the comparison as Condition.String formats it, such as "S1.term = 2"
	Denied     bool   // the comparison is negated, so it must not hold
}

// Required returns comparisons that are necessary for the condition to hold, from left to right. It doesn't look inside
// an "or", whether negated or not, or inside a negated "and".
func (c Condition) Required() []Required {
	if !c.Stated() {
		return nil
	}
	return c.root.required(false)
}

func (e expression) required(negated bool) []Required {
	switch {
	case e.connective == connectiveNone:
		return []Required{{e.comparison.String(), negated}}
	case e.connective == connectiveNot:
		return e.parts[0].required(!negated)
	case e.connective == connectiveAnd && !negated:
		var list []Required
		for _, part := range e.parts {
			list = append(list, part.required(false)...)
		}
		return list
	}
	return nil
}

// LastNode returns the highest node id that the condition names, such as S4 in "S4.up and leader = S2". It returns 0 if
// the condition names no node.
func (c Condition) LastNode() core.NodeID { return c.root.lastNode() }

// NamesMissingNode reports whether the condition names a node that the cluster doesn't have, or doesn't have yet.
func (c Condition) NamesMissingNode(cluster *core.Cluster) bool {
	return int(c.LastNode()) > len(cluster.Nodes())
}

func (e expression) lastNode() (last core.NodeID) {
	for _, part := range e.parts {
		last = max(last, part.lastNode())
	}
	left, right := e.comparison.left, e.comparison.right
	if left.subject != nil && left.subject.kind == nodeKind && right.subject == nil {
		last = max(last, core.NodeID(right.value.number))
	}
	for _, side := range []operand{left, right} {
		last = max(last, side.selector.node)
		if side.subject != nil && side.subject.argument == nodeArgument {
			last = max(last, core.NodeID(side.argument.number))
		}
	}
	return last
}

// Mentions reports whether the condition uses one of these subjects, named without node or argument: "term", "in-flight".
func (c Condition) Mentions(subjects ...string) bool { return c.root.mentions(subjects) }

func (e expression) mentions(words []string) bool {
	for _, o := range []operand{e.comparison.left, e.comparison.right} {
		if o.subject != nil && slices.Contains(words, o.subject.word) {
			return true
		}
	}
	return slices.ContainsFunc(e.parts, func(part expression) bool { return part.mentions(words) })
}

// Properties returns each property P that the condition names in violated(P).
func (c Condition) Properties() (list []check.Property) {
	for _, o := range []operand{c.root.comparison.left, c.root.comparison.right} {
		if o.subject != nil && o.subject.argument == propertyArgument {
			list = append(list, check.Property(o.argument.number))
		}
	}
	for _, part := range c.root.parts {
		list = append(list, Condition{root: part}.Properties()...)
	}
	return list
}

// Alternatives returns the operands of an "or", or else the condition itself.
func (c Condition) Alternatives() (list []Condition) {
	if c.root.connective != connectiveOr {
		return []Condition{c}
	}
	for _, part := range c.root.parts {
		list = append(list, Condition{root: part}.Alternatives()...)
	}
	return list
}

// Reads returns the parts of a frame that the condition depends on.
func (c Condition) Reads() view.Parts { return c.root.reads() }

func (e expression) reads() (parts view.Parts) {
	for _, o := range []operand{e.comparison.left, e.comparison.right} {
		if o.subject != nil {
			parts |= o.subject.parts
		}
	}
	for _, part := range e.parts {
		parts |= part.reads()
	}
	return parts
}

// AboutSafety reports whether the condition depends on the checks of safety properties.
func (c Condition) AboutSafety() bool { return c.Mentions("safe", "violated") }

// AboutRecovery reports whether the condition depends on recovery.Check.
func (c Condition) AboutRecovery() bool { return c.Mentions("recovers", "recovery") }

// NeedsWholeOutcome reports whether the condition can hold because of a recovery outcome other than stuck. If not, it is
// enough to check whether the cluster is stuck.
func (c Condition) NeedsWholeOutcome() bool {
	return c.Mentions("recovery") || c.root.assertsRecovers(false)
}

func (e expression) assertsRecovers(negated bool) bool {
	if e.connective == connectiveNone {
		works := Situation{Recovery: func() recovery.Verdict { return recovery.Verdict{} }}
		return e.mentions([]string{"recovers"}) && e.eval(&works, false).holds != negated
	}
	negated = negated != (e.connective == connectiveNot)
	return slices.ContainsFunc(e.parts, func(part expression) bool { return part.assertsRecovers(negated) })
}

// AboutSteps reports whether the condition depends on the checks of check.StepRules, which examine each step of a node.
// That is the case if it names one of those rules, or if it is about violations of any kind.
func (c Condition) AboutSteps() bool { return c.Mentions("safe") || c.root.countsWrongSteps() }

func (e expression) countsWrongSteps() bool {
	for _, o := range []operand{e.comparison.left, e.comparison.right} {
		if o.subject == nil || o.subject.word != "violated" {
			continue
		}
		if o.subject.argument == noArgument || check.Property(o.argument.number).IsStepRule() {
			return true
		}
	}
	return slices.ContainsFunc(e.parts, expression.countsWrongSteps)
}

// HoldsAfter reports whether the condition is certain to hold in a run with these violations, whatever the state of the
// cluster.
func (c Condition) HoldsAfter(violations []check.Violation) bool {
	return c.root.isCertainly(true, &Situation{Violations: violations})
}

// isCertainly reports whether the situation's violations alone give the expression the wanted value.
func (e expression) isCertainly(wanted bool, s *Situation) bool {
	switch e.connective {
	case connectiveNone:
		isAboutViolations := Condition{root: e}.AboutSafety() && e.comparison.right.subject == nil
		return isAboutViolations && e.eval(s, false).holds == wanted
	case connectiveNot:
		return e.parts[0].isCertainly(!wanted, s)
	}
	needsAllParts := (e.connective == connectiveAnd) == wanted
	if needsAllParts {
		return !slices.ContainsFunc(e.parts, func(part expression) bool { return !part.isCertainly(wanted, s) })
	}
	return slices.ContainsFunc(e.parts, func(part expression) bool { return part.isCertainly(wanted, s) })
}
