package condition

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/syntax"
	"glassraft/core/view"
)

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
	list := make([]Subject, len(subjects))
	for i, s := range subjects {
		list[i] = Subject{Name: s.name(), Meaning: s.meaning, Values: s.legalValues(), Example: s.example}
	}
	return list
}

// subject defines one variable of conditions. It is a row of the subjects table, which the parser, the evaluator and
// the generated language reference share.
type subject struct {
	word             string
	perNode          bool // the subject takes a node prefix, as in S1.term
	argument         argumentKind
	kind             valueKind
	names            []string   // the possible values, for nameKind
	includesDown     bool       // "every" and "any" include nodes that are down
	matchesSubstring bool       // the operator = also matches a substring of the value
	parts            view.Parts // the parts of the frame that read needs
	meaning, example string     // as in Subject
	read             func(scope) value
}

// scope is the situation, node and argument for which a subject is evaluated.
type scope struct {
	*Situation
	node     *view.Node // nil for subjects of the cluster
	argument argument
}

// argument is the argument of a subject, in parentheses.
type argument struct {
	text   string // the argument as Condition.String formats it
	word   string // the value of a key, request or message type argument
	number uint64 // the value of a node or property argument
}

type argumentKind uint8

const (
	noArgument argumentKind = iota
	nodeArgument
	keyArgument
	typeArgument
	propertyArgument
	requestArgument
)

// placeholders are the names of the argument kinds in the reference and in errors.
var placeholders = [...]string{
	nodeArgument:     "NODE",
	keyArgument:      "KEY",
	typeArgument:     "TYPE",
	propertyArgument: "PROPERTY",
	requestArgument:  "REQUEST",
}

func (s *subject) name() string {
	text := s.word
	if s.perNode {
		text = "NODE." + text
	}
	if s.argument != noArgument {
		text += "(" + placeholders[s.argument] + ")"
	}
	return text
}

func (s *subject) legalValues() string {
	if s.kind == nameKind {
		return syntax.Alternatives(s.names)
	}
	return legalValuesByKind[s.kind]
}

// These are the words that subjects of nameKind are compared with.
var (
	roles     = append(syntax.Names(core.Follower, core.PreCandidate, core.Candidate, core.Leader), roleDown)
	outcomes  = []string{core.Pending.String(), core.Answered.String(), core.Refused.String(), inDoubt, wordNone}
	standings = []string{view.StandingVoter, view.StandingLearner, view.StandingOutside}
	// The states of a follower's progress, without the library's prefix "State".
	progressStates = []string{"probe", "replicate", "snapshot"}
)

// roleDown is the role of a node that isn't running.
const roleDown = "down"

// inDoubt is core.InDoubt as one word.
const inDoubt = "in-doubt"

// lookUpSubject returns the matching row of subjects, or nil.
func lookUpSubject(word string, ofNode, withArgument bool) *subject {
	i := slices.IndexFunc(subjects, func(s subject) bool {
		return s.word == word && s.perNode == ofNode && (s.argument != noArgument) == withArgument
	})
	if i < 0 {
		return nil
	}
	return &subjects[i]
}

// subjectNames returns the names of the subjects of a node or of the cluster, without duplicates.
func subjectNames(ofNode bool) []string {
	var words []string
	for _, s := range subjects {
		if s.perNode == ofNode {
			words = append(words, s.word)
		}
	}
	return slices.Compact(words)
}

// Completions returns the candidates for autocompleting the word typed. Subjects of a node are offered only if typed
// has a selector such as "S1.", and are returned with that selector.
func Completions(typed string) []string {
	node, _, dotted := strings.Cut(typed, ".")
	var words []string
	for _, s := range subjects {
		switch {
		case !s.perNode:
			words = append(words, s.word)
		case dotted:
			words = append(words, node+"."+s.word)
		}
	}
	if !dotted {
		words = append(words, "every.", "any.", "leader.")
	}
	return words
}
