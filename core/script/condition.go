package script

import (
	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/condition"
	"glassraft/core/recovery"
	"glassraft/core/view"
)

// These limits are far above the conditions that people write.
const (
	// ConditionBytesMax is the maximum length of a condition in bytes, both as written and as String
	// formats it.
	ConditionBytesMax = condition.BytesMax
	// ConditionNestingMax limits how deeply parentheses and "not" can be nested, which bounds the parser's
	// recursion.
	ConditionNestingMax = condition.NestingMax
)

// Condition is a statement about a cluster that holds or doesn't hold at a given
// moment. It is immutable. The zero Condition states nothing and never holds.
//
//	condition  = all { "or" all } .
//	all        = one { "and" one } .
//	one        = { "not" } ( "(" condition ")" | comparison ) .
//	comparison = subject [ operator ( value | subject ) ] .
//	operator   = "=" | "!=" | "<" | "<=" | ">" | ">=" | "is" .
//	subject    = [ node "." ] word [ "(" argument ")" ] .
//	node       = "S1" ... "S25" | "every" | "any" | "leader" .
//	value      = 3 | S1 | none | true | word | "text" | [1 1 2] | 1.5s .
//
// A subject is a variable of the cluster or of a node, such as S1.term. The function Subjects lists the subjects and
// their possible values. "is" means "=". Only numbers and times can be compared with < and >, and only true-or-false
// subjects can be used without an operator.
//
//	leader = S2 and S2.term >= 3
//	every.commit >= leader.commit and safe
//	S1.log = [1 1 2] or not any.value(x) = "5 apples"
//
// The prefix before the dot selects nodes. "leader" is the leader with the highest term. With "every", the comparison
// must hold for all nodes that are up, and with "any", for at least one of them. (every.panic and any.panic also
// include the nodes that are down.) If both sides have such a quantifier, the left one is the outer one: any.commit >=
// every.last means that some node's commit index is at least the last index of every node, and every.log = every.log
// means that all logs are equal.
//
// A comparison with a missing value is always false. A value is missing if the node does not exist, if there is no
// leader, if no node is up for "every" or "any", or if the node has no such value. For example, a node that is down has
// no applied index, and only a leader has match indexes. So while S1 is down, "S1.applied != 3" is false, but "not
// S1.applied = 3" is true. In contrast, none is an ordinary value, such as the vote of a node that has not voted, or
// the value of a key that is not set.
type Condition condition.Condition

func (c Condition) internal() condition.Condition { return condition.Condition(c) }

// ParseCondition parses a condition. Its errors name the offending word, and say what to write instead.
func ParseCondition(text string) (Condition, error) {
	c, err := condition.Parse(text)
	return Condition(c), err
}

// Stated reports whether the condition is set, that is, whether it differs from the zero Condition.
func (c Condition) Stated() bool { return c.internal().Stated() }

// String returns the condition as one line with single spaces and no unnecessary
// parentheses. ParseCondition parses it back.
func (c Condition) String() string { return c.internal().String() }

// MarshalText returns the text of String, so that a condition can be saved, for example with encoding/json.
func (c Condition) MarshalText() ([]byte, error) { return []byte(c.String()), nil }

// UnmarshalText is the inverse of MarshalText. An empty text is the zero Condition. After an error, the condition is
// unchanged.
func (c *Condition) UnmarshalText(text []byte) error {
	parsed, err := ParseCondition(string(text))
	if err != nil && len(text) > 0 {
		return err
	}
	*c = parsed
	return nil
}

// Situation is the cluster state against which a condition is evaluated.
type Situation struct {
	Frame *view.Frame // nil means a cluster without nodes, unless Look is set
	// Look returns the frame if Frame is nil. Capturing one is expensive, so it is called
	// only if the condition depends on it, but perhaps more than once.
	Look       func() *view.Frame
	Violations []check.Violation // the result of check.Checker.WatchedViolations
	// Linearizable checks whether the responses to client requests are linearizable. The check is expensive, so it is
	// called only if the condition depends on it. If it is nil, the responses count as linearizable.
	Linearizable func() check.Verdict
	// Past is the checker that provides counters of the run so far, such as the number of split votes. If
	// it is nil, all counters are zero.
	Past *check.Checker
	// Recovery returns the result of recovery.Check, and is called only if the condition depends on it. If it is nil,
	// the subjects "recovers" and "recovery" have no value.
	Recovery func() recovery.Verdict

	cluster *core.Cluster // if set, value(KEY) reads this cluster's state machines instead of the frame
}

func (s Situation) internal() condition.Situation {
	return condition.Situation{
		Frame:        s.Frame,
		Look:         s.Look,
		Violations:   s.Violations,
		Linearizable: s.Linearizable,
		Past:         s.Past,
		Recovery:     s.Recovery,
		Cluster:      s.cluster,
	}
}

// Holds reports whether the condition is true in a situation.
func (c Condition) Holds(s Situation) bool { return c.internal().Holds(s.internal()) }

// Explain returns one line that says why the condition holds or doesn't: the
// comparisons that decide it, with the actual values. "S1.term is 3, not 2" explains
// both why S1.term != 2 holds and why S1.term = 2 doesn't.
func (c Condition) Explain(s Situation) string { return c.internal().Explain(s.internal()) }

// Required is a comparison that must hold, or must not hold, for a condition to hold.
type Required struct {
	Comparison string // the comparison as Condition.String formats it, such as "S1.term = 2"
	Denied     bool   // the comparison is negated, so it must not hold
}

// Required returns the comparisons that are necessary for the condition to hold, from left to right. It
// omits the operands of an "or" and of a negated "and", because none of them is necessary by itself.
func (c Condition) Required() []Required {
	var list []Required
	for _, r := range c.internal().Required() {
		list = append(list, Required(r))
	}
	return list
}

// LastNode returns the highest node that the condition names, such as S4 in "S4.up and
// leader = S2". It returns 0 if the condition names none.
func (c Condition) LastNode() core.NodeID { return c.internal().LastNode() }

// Mentions reports whether the condition uses one of these subjects, named without node or argument: "term", "in-flight".
func (c Condition) Mentions(subjects ...string) bool { return c.internal().Mentions(subjects...) }

// AboutSafety reports whether the condition depends on the checks of Raft's safety properties.
func (c Condition) AboutSafety() bool { return c.internal().AboutSafety() }

// AboutRecovery reports whether the condition asks if the cluster would recover once the faults stop.
func (c Condition) AboutRecovery() bool { return c.internal().AboutRecovery() }

// AboutSteps reports whether the condition depends on the checks of each decision that a node makes
// (core.Config.CheckSteps). It does if it names one of check.StepRules, or counts violations of any kind. These steps
// are unrelated to the steps of a lesson.
func (c Condition) AboutSteps() bool { return c.internal().AboutSteps() }

// Fixed returns a warning for each comparison whose result is constant, or nearly so, such as "safe = safe can never
// fail: both sides are the same". S1.term >= 0 gets no warning, because it is false if S1 doesn't exist.
func (c Condition) Fixed() []string { return c.internal().Fixed() }

// Subject describes a variable of conditions, such as S1.term or leader.
type Subject struct {
	Name    string // the subject's syntax, with placeholders in capitals: NODE.match(NODE)
	Meaning string // a short description
	Values  string // the possible values: "a whole number"
	Example string // a valid condition
}

// Subjects returns all subjects of conditions: first those of a node, then those of
// the cluster.
func Subjects() []Subject {
	var list []Subject
	for _, s := range condition.Subjects() {
		list = append(list, Subject(s))
	}
	return list
}
