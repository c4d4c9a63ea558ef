package script

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/view"
	"glassraft/fsm"
)

// Holds reports whether the condition is true in a situation.
func (c Condition) Holds(s Situation) bool { return c.root.verdict(s, false).holds }

// Explain returns one line that says why the condition holds or doesn't: the
// comparisons that decide it, with the actual values. "S1.term is 3, not 2" explains
// both why S1.term != 2 holds and why S1.term = 2 doesn't.
func (c Condition) Explain(s Situation) string {
	return strings.Join(c.root.verdict(s, true).reasons, "; ")
}

// frame returns the frame, which may have to be captured first.
func (s Situation) frame() *view.Frame {
	switch {
	case s.Frame != nil:
		return s.Frame
	case s.Look != nil:
		return s.Look()
	}
	return &view.Frame{}
}

// verdict is the result of a condition or a part of one. It has reasons only if the
// caller asks for words.
type verdict struct {
	holds   bool
	reasons []string
}

// gathered combines n verdicts: either all must hold, or at least one. Its reasons
// are those of the verdicts that decide the result.
func gathered(all bool, n int, words bool, one func(int) verdict) verdict {
	total := verdict{holds: all}
	var reasons [2][]string // of the verdicts that don't hold, and of those that do
	for i := range n {
		o := one(i)
		if o.holds != all {
			total.holds = o.holds
			if !words {
				return total
			}
		}
		side := 0
		if o.holds {
			side = 1
		}
		for _, r := range o.reasons {
			if !slices.Contains(reasons[side], r) {
				reasons[side] = append(reasons[side], r)
			}
		}
	}
	total.reasons = reasons[0]
	if total.holds {
		total.reasons = reasons[1]
	}
	return total
}

func (e expression) verdict(s Situation, words bool) verdict {
	switch e.join {
	case oneOf, allOf:
		return gathered(e.join == allOf, len(e.parts), words, func(i int) verdict { return e.parts[i].verdict(s, words) })
	case noneOf:
		o := e.parts[0].verdict(s, words)
		return verdict{!o.holds, o.reasons}
	}
	return e.comparison.verdict(s, words)
}

// reasonsMax is enough to list a comparison for every node of a typical cluster.
const reasonsMax = 5

func (c comparison) verdict(s Situation, words bool) verdict {
	if c.left.subject == nil {
		return verdict{false, []string{"there is no condition"}}
	}
	o := c.left.over(s, words, func(left place) verdict {
		return c.right.over(s, words, func(right place) verdict { return c.between(left, right, words) })
	})
	if more := len(o.reasons) - reasonsMax; more > 0 {
		o.reasons = append(o.reasons[:reasonsMax:reasonsMax], fmt.Sprintf("and %d more", more))
	}
	return o
}

// over calls at for each node that an operand refers to, and combines the verdicts.
func (o operand) over(s Situation, words bool, at func(place) verdict) verdict {
	p := place{Situation: s, argument: o.argument}
	switch o.who.choice {
	case oneNode:
		n, found := s.frame().Node(o.who.node)
		if !found {
			return verdict{false, []string{fmt.Sprintf("there is no %v", o.who)}}
		}
		p.node = n
	case leaderNode:
		n, found := s.frame().Leader()
		if !found {
			return verdict{false, []string{"no node leads"}}
		}
		p.node = n
	case everyNode, anyNode:
		nodes := o.spokenOf(s.frame())
		if len(nodes) == 0 {
			return verdict{false, []string{noneOfThem[o.subject.ofDown]}}
		}
		return gathered(o.who.choice == everyNode, len(nodes), words, func(i int) verdict {
			p.node = nodes[i]
			return at(p)
		})
	}
	return at(p)
}

// noneOfThem says why every and any refer to no node. The key says whether they
// include nodes that are down.
var noneOfThem = map[bool]string{false: "no node is up", true: "there are no nodes"}

// spokenOf returns the nodes that every and any refer to. Only the subject panic
// includes nodes that are down.
func (o operand) spokenOf(f *view.Frame) []*view.Node {
	var nodes []*view.Node
	for i := range f.Nodes {
		if n := &f.Nodes[i]; n.Up || o.subject.ofDown {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

// between compares the values of both sides at two places.
func (c comparison) between(left, right place, words bool) verdict {
	a := c.left.subject.of(left)
	if a.why != "" {
		return verdict{false, []string{a.why + ", so there is no " + c.left.at(left)}}
	}
	b := c.right.value
	if c.right.subject != nil {
		b = c.right.subject.of(right)
	}
	if b.why != "" {
		return verdict{false, []string{b.why + ", so there is no " + c.right.at(right)}}
	}
	o := verdict{holds: c.accepts(a, b)}
	if words {
		o.reasons = []string{c.reason(a, b, left, right, o.holds)}
	}
	return o
}

func (c comparison) accepts(a, b value) bool {
	switch c.operator {
	case "=":
		return c.same(a, b)
	case "!=":
		return !c.same(a, b)
	case "<":
		return a.number < b.number
	case "<=":
		return a.number <= b.number
	case ">":
		return a.number > b.number
	}
	return a.number >= b.number
}

// same reports whether a subject's value equals another value or, for subjects with
// partial set, contains it.
func (c comparison) same(a, b value) bool {
	if c.left.subject.partial && c.right.subject == nil && !a.none && !b.none {
		return strings.Contains(a.word, b.word)
	}
	return a.equal(b)
}

// orderWords describes the operators in words.
var orderWords = map[string]string{"<": "less than", "<=": "at most", ">": "more than", ">=": "at least"}

// reason describes both sides: "S1.commit is 3, not at least 5 (S2.commit)".
func (c comparison) reason(a, b value, left, right place, holds bool) string {
	k := c.left.subject.kind
	text := c.left.at(left) + " is " + k.shown(a)
	isSubject := c.right.subject != nil
	word, isOrder := orderWords[c.operator]
	switch {
	case !isOrder && c.same(a, b) && isSubject:
		return text + ", as " + c.right.at(right)
	case !isOrder && c.same(a, b), k == boolKind && !isSubject:
		return text
	case !isOrder:
		text += ", not "
	case holds:
		text += ", " + word + " "
	default:
		text += ", not " + word + " "
	}
	text += k.shown(b)
	if isSubject {
		text += " (" + c.right.at(right) + ")"
	}
	return text
}

// at names the subject at a place: for every.term at S2 it returns "S2.term".
func (o operand) at(p place) string {
	if p.node == nil {
		return o.named("")
	}
	return o.named(p.node.ID.String())
}

// inMemory returns v if the node is up. A node that is down has no such value.
func (p place) inMemory(v value) value {
	if !p.node.Up {
		return value{why: p.node.ID.String() + " is down"}
	}
	return v
}

func (p place) votes() value {
	if p.node.Campaign == nil {
		return value{why: p.node.ID.String() + " does not campaign"}
	}
	return number(len(p.node.Campaign.Granted))
}

func (p place) outcome() value {
	if p.node.Asked == nil {
		return value{word: wordNone}
	}
	return value{word: strings.ReplaceAll(p.node.Asked.Outcome, " ", "-")} // in doubt becomes in-doubt
}

func (p place) answer() value {
	if p.node.Asked == nil || p.node.Asked.Outcome != core.Answered.String() {
		return value{none: true}
	}
	return value{word: p.node.Asked.Answer}
}

func (p place) valueOfKey() value {
	if p.cluster != nil {
		return valueIn(p.cluster, p.node.ID, p.argument.word)
	}
	for _, pair := range p.node.Values {
		if pair.Key == p.argument.word {
			return value{word: pair.Value}
		}
	}
	return value{none: true}
}

// valueIn returns the value of a key in a node's state machine. Like a frame, it knows the keys
// of any machine that lists them as fsm.KV does.
func valueIn(c *core.Cluster, id core.NodeID, key string) value {
	n, err := c.Node(id)
	if err != nil {
		return value{none: true}
	}
	switch machine := n.Machine().(type) {
	case *fsm.KV:
		word, found := machine.Get(key)
		return value{word: word, none: !found}
	case interface {
		All() iter.Seq2[string, string]
	}:
		for each, word := range machine.All() {
			if each == key {
				return value{word: word}
			}
		}
	}
	return value{none: true}
}

// progress reads what a leader knows about another node.
func progress(of func(view.Progress) value) func(place) value {
	return func(p place) value {
		for _, known := range p.node.Progress {
			if known.Node == core.NodeID(p.argument.number) {
				return of(known)
			}
		}
		if p.node.Role != core.Leader.String() {
			return value{why: p.node.ID.String() + " does not lead"}
		}
		return value{why: fmt.Sprintf("%v sends nothing to %s", p.node.ID, p.argument.text)}
	}
}

func (p place) leader() value {
	n, found := p.frame().Leader()
	if !found {
		return value{}
	}
	return number(n.ID)
}

func (p place) highest(of func(*view.Node) uint64) value {
	var highest uint64
	for i := range p.frame().Nodes {
		highest = max(highest, of(&p.frame().Nodes[i]))
	}
	return number(highest)
}

// countOf counts the items that match a predicate.
func countOf[T any](list []T, so func(*T) bool) value {
	count := 0
	for i := range list {
		if so(&list[i]) {
			count++
		}
	}
	return number(count)
}

func (p place) waiting() value {
	count := 0
	for _, n := range p.frame().Nodes {
		count += len(n.Waiting)
	}
	return number(count)
}

// past returns a count of what happened so far.
func (p place) past(of func(*check.Checker) int) value {
	if p.Past == nil {
		return number(0)
	}
	return number(of(p.Past))
}

// safe checks linearizability only if no property of Raft is violated, because that
// is expensive.
func (p place) safe() value {
	return truth(len(p.Violations) == 0 && len(p.verdict().Violations) == 0)
}

func (p place) verdict() check.Verdict {
	if p.Linearizable == nil {
		return check.Verdict{}
	}
	return p.Linearizable()
}

func (p place) violations() value {
	list := p.Violations
	if check.Property(p.argument.number) == check.Linearizability {
		list = append(slices.Clip(list), p.verdict().Violations...)
	}
	return countOf(list, func(v *check.Violation) bool { return v.Property == check.Property(p.argument.number) })
}
