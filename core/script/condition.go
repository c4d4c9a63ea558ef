package script

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/hooks"
	"glassraft/core/view"
)

// These limits are far above the conditions that people write.
const (
	// ConditionBytesMax is the maximum length of a condition in bytes, both as written and as String
	// formats it.
	ConditionBytesMax = 1000
	// ConditionNestingMax limits how deeply parentheses and "not" can be nested, which bounds the parser's
	// recursion.
	ConditionNestingMax = 20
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
// Subjects returns the subjects and the values that each can be compared with. "is"
// means "=". Only numbers and times can be compared with < and >, and only
// true-or-false subjects can be used without an operator.
//
//	leader = S2 and S2.term >= 3
//	every.commit >= leader.commit and safe
//	S1.log = [1 1 2] or not any.value(x) = "5 apples"
//
// S1 is the node with that name, and leader is the node that leads the highest term.
// every and any mean the nodes that are up, except in every.panic and any.panic, where
// they mean all nodes. With every, the comparison must hold for each of them; with any,
// for at least one. If both sides use these words, the left one is evaluated first:
// any.commit >= every.last means that a single node has committed as much as every
// node's log holds, and every.log = every.log means that all logs are equal.
//
// A comparison with a missing value is always false: the node does not exist, there is
// no leader, no node is up for every and any, or the node has no such value. A node
// that is down has applied nothing, and only a leader has a match. Therefore S1.applied
// != 3 and not S1.applied = 3 differ while S1 is down: the first is false and the
// second true. In contrast, none is an ordinary value, for example for a node that has
// not voted or a key without a value.
type Condition struct{ root expression }

// Stated reports whether the condition is set, that is, whether it differs from the zero Condition.
func (c Condition) Stated() bool { return c.root.parts != nil || c.root.comparison.left.subject != nil }

// Required is a comparison that must hold, or must not hold, for a condition to hold.
type Required struct {
	Comparison string // the comparison as Condition.String formats it, such as "S1.term = 2"
	Denied     bool   // the comparison is negated, so it must not hold
}

// Required returns the comparisons that are necessary for the condition to hold, from left to right. It
// omits the operands of an "or" and of a negated "and", because none of them is necessary by itself.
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

// LastNode returns the highest node that the condition names, such as S4 in "S4.up and
// leader = S2". It returns 0 if the condition names none.
func (c Condition) LastNode() core.NodeID { return c.root.lastNode() }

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

func init() {
	hooks.PartsReadBy = func(c any) hooks.Parts { return c.(Condition).root.reads() }
	hooks.NeverHolds = func(c any) bool { return c.(Condition).root.isAlways(false) }
}

// reads returns the parts of a frame that the expression depends on.
func (e expression) reads() (parts hooks.Parts) {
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

// Situation is the cluster state against which a condition is evaluated.
type Situation struct {
	Frame *view.Frame // nil means a cluster without nodes, unless Look is set
	// Look returns the frame if Frame is nil. Capturing one is expensive, so it is called
	// only if the condition depends on it, but perhaps more than once.
	Look       func() *view.Frame
	Violations []check.Violation
	// Linearizable checks whether the answers to requests are linearizable. The check is expensive, so it
	// is called only if the condition depends on it. If it is nil, the answers count as linearizable.
	Linearizable func() check.Verdict
	// Past is the checker that provides counters of the run so far, such as the number of split votes. If
	// it is nil, all counters are zero.
	Past *check.Checker

	cluster *core.Cluster // if set, value(KEY) reads this cluster's state machines instead of the frame
}

// connective is the logical operator of an expression. The constants are in ascending order of precedence,
// except for connectiveNone, which expression.format also uses to mean "no enclosing operator".
type connective uint8

const (
	connectiveNone connective = iota // the expression is a single comparison
	connectiveOr
	connectiveAnd
	connectiveNot // the expression negates its only part
)

// expression is a condition or a part of one.
type expression struct {
	connective connective
	parts      []expression
	comparison comparison
}

// comparison compares a subject with a value or another subject. A subject without an
// operator is compared with true.
type comparison struct {
	left, right operand
	operator    string
}

// operand is one side of a comparison: a subject, or a value if subject is nil.
type operand struct {
	subject  *subject
	selector nodeSelector
	argument argument
	value    value
}

// nodeSelector selects the nodes that a subject belongs to.
type nodeSelector struct {
	kind selectorKind
	node core.NodeID // the selected node if kind is oneNode
}

type selectorKind uint8

const (
	noNode selectorKind = iota // the subject belongs to the whole cluster
	oneNode
	everyNode
	anyNode
	leaderNode
)

var selectorWords = [...]string{everyNode: "every", anyNode: "any", leaderNode: "leader"}

func (s nodeSelector) String() string {
	if s.kind == oneNode {
		return s.node.String()
	}
	return selectorWords[s.kind]
}

func parseSelector(word string) (nodeSelector, bool) {
	if i := slices.Index(selectorWords[:], word); i >= int(everyNode) {
		return nodeSelector{kind: selectorKind(i)}, true
	}
	id, known := parseNode(word)
	return nodeSelector{kind: oneNode, node: id}, known
}

// parseNode parses a node name like S1. It accepts only nodes that can exist.
func parseNode(word string) (core.NodeID, bool) {
	for id := core.NodeID(1); id <= core.NodesMax; id++ {
		if id.String() == word {
			return id, true
		}
	}
	return 0, false
}

// legalNodeNames describes the valid node names, for errors.
func legalNodeNames() []string { return []string{fmt.Sprintf("S1 to S%d", core.NodesMax)} }

// String returns the condition as one line with single spaces and no unnecessary
// parentheses. ParseCondition parses it back.
func (c Condition) String() string { return c.root.format(connectiveNone) }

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

// format returns the text of an expression, in parentheses if the enclosing operator outer binds more
// tightly.
func (e expression) format(outer connective) string {
	var text string
	switch e.connective {
	case connectiveNone:
		return e.comparison.String()
	case connectiveNot:
		return "not " + e.parts[0].format(connectiveNot)
	case connectiveOr:
		text = e.joinParts(" or ")
	case connectiveAnd:
		text = e.joinParts(" and ")
	}
	if outer > e.connective {
		return "(" + text + ")"
	}
	return text
}

func (e expression) joinParts(word string) string {
	texts := make([]string, len(e.parts))
	for i, part := range e.parts {
		texts[i] = part.format(e.connective)
	}
	return strings.Join(texts, word)
}

func (c comparison) String() string {
	if c.left.subject == nil {
		return ""
	}
	if c.isBareBool() {
		return c.left.String()
	}
	right := c.right.String()
	if c.right.subject == nil {
		right = c.left.subject.kind.format(c.right.value)
	}
	return c.left.String() + " " + c.operator + " " + right
}

// isBareBool reports whether the comparison is "subject = true", which is written without the operator.
func (c comparison) isBareBool() bool {
	return c.left.subject.kind == boolKind && c.operator == "=" && c.right.subject == nil && c.right.value.number == 1
}

// String returns the subject as it is written: "every.match(S2)".
func (o operand) String() string {
	if o.subject == nil {
		return ""
	}
	if o.selector.kind == noNode {
		return o.qualifiedName("")
	}
	return o.qualifiedName(o.selector.String())
}

// qualifiedName returns the subject with a node as its prefix, or without a prefix if node is empty.
func (o operand) qualifiedName(node string) string {
	text := o.subject.word
	if node != "" {
		text = node + "." + text
	}
	if o.subject.argument == noArgument {
		return text
	}
	return text + "(" + o.argument.text + ")"
}
