package script

import (
	"slices"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/hooks"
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
	list, docs := make([]Subject, len(subjects)), subjectDocs()
	for i := range subjects {
		s, doc := &subjects[i], docs[subjects[i].name()]
		list[i] = Subject{Name: s.name(), Meaning: doc.meaning, Values: s.legalValues(), Example: doc.example}
	}
	return list
}

// subject defines one variable of conditions. It is a row of the table subjects, which the parser and the
// evaluator share. Its meaning and example are in reference_subjects.go.
type subject struct {
	word             string
	perNode          bool // the subject takes a node prefix, as in S1.term
	argument         argumentKind
	kind             valueKind
	names            []string    // the possible values, for nameKind
	includesDown     bool        // every and any include nodes that are down
	matchesSubstring bool        // the operator = also matches a substring of the value
	parts            hooks.Parts // the parts of the frame that read needs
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
var placeholders = [...]string{nodeArgument: "NODE", keyArgument: "KEY", typeArgument: "TYPE", propertyArgument: "PROPERTY", requestArgument: "REQUEST"}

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
		return strings.Join(s.names, ", ")
	}
	return legalValuesByKind[s.kind]
}

// These are the words that subjects of nameKind are compared with.
var (
	roles     = []string{core.Follower.String(), core.PreCandidate.String(), core.Candidate.String(), core.Leader.String(), "down"}
	outcomes  = []string{core.Pending.String(), core.Answered.String(), core.Refused.String(), inDoubt, wordNone}
	standings = []string{view.StandingVoter, view.StandingLearner, view.StandingOutside}
	// The states of a follower's progress, without the library's prefix "State".
	progressStates = []string{"probe", "replicate", "snapshot"}
)

// inDoubt is core.InDoubt as one word.
const inDoubt = "in-doubt"

// messageTypes are the types of messages between nodes.
var messageTypes = func() []string {
	var names []string
	for i := range len(raftpb.MessageType_name) {
		if t := raftpb.MessageType(i); !raft.IsLocalMsg(t) {
			names = append(names, t.String())
		}
	}
	return names
}()

var subjects = []subject{
	{
		word: "role", perNode: true, kind: nameKind, names: roles,
		read: func(p scope) value { return value{word: p.node.Role} },
	},
	{
		word: "term", perNode: true, kind: numberKind,
		read: func(p scope) value { return numberValue(p.node.Term) },
	},
	{
		word: "vote", perNode: true, kind: nodeKind,
		read: func(p scope) value { return numberValue(p.node.Vote) },
	},
	{
		word: "leader", perNode: true, kind: nodeKind,
		read: func(p scope) value { return p.ifUp(numberValue(p.node.Leader)) },
	},
	{
		word: "commit", perNode: true, kind: numberKind,
		read: func(p scope) value { return numberValue(p.node.Commit) },
	},
	{
		word: "applied", perNode: true, kind: numberKind,
		read: func(p scope) value { return p.ifUp(numberValue(p.node.Applied)) },
	},
	{
		word: "first", perNode: true, kind: numberKind, parts: hooks.PartLog,
		read: func(p scope) value { return numberValue(p.node.Log.Compacted.Index + 1) },
	},
	{
		word: "last", perNode: true, kind: numberKind, parts: hooks.PartLog,
		read: func(p scope) value { return numberValue(p.node.Log.Last().Index) },
	},
	{
		word: "last-term", perNode: true, kind: numberKind, parts: hooks.PartLog,
		read: func(p scope) value { return numberValue(p.node.Log.Last().Term) },
	},
	{
		word: "log", perNode: true, kind: listKind, parts: hooks.PartLog,
		read: func(p scope) value { return value{runs: p.node.Log.TermRuns()} },
	},
	{
		word: "copies", perNode: true, argument: requestArgument, kind: numberKind, parts: hooks.PartLog,
		read: func(p scope) value {
			return countMatching(p.node.Log.Entries, func(e *view.Entry) bool { return e.Kind == view.KindRequest && e.Text == p.argument.word })
		},
	},
	{
		word: "snapshot", perNode: true, kind: numberKind, parts: hooks.PartLog,
		read: func(p scope) value { return numberValue(p.node.Log.Snapshot.ID.Index) },
	},
	{
		word: "saved-term", perNode: true, kind: numberKind,
		read: func(p scope) value { return numberValue(p.node.Saved.Term) },
	},
	{
		word: "saved-vote", perNode: true, kind: nodeKind,
		read: func(p scope) value { return numberValue(p.node.Saved.Vote) },
	},
	{
		word: "saved-commit", perNode: true, kind: numberKind,
		read: func(p scope) value { return numberValue(p.node.Saved.Commit) },
	},
	{
		word: "up", perNode: true, kind: boolKind,
		read: func(p scope) value { return boolValue(p.node.Up) },
	},
	{
		word: "panic", perNode: true, kind: textKind, includesDown: true, matchesSubstring: true,
		read: func(p scope) value { return value{word: p.node.DownReason, none: p.node.DownReason == ""} },
	},
	{
		word: "paused", perNode: true, kind: boolKind,
		read: func(p scope) value { return boolValue(p.node.Paused) },
	},
	{
		word: "stuck", perNode: true, kind: boolKind,
		read: func(p scope) value { return boolValue(p.node.Stuck) },
	},
	{
		word: "ready", perNode: true, kind: boolKind, parts: hooks.PartWork,
		read: func(p scope) value { return boolValue(p.node.Ready) },
	},
	{
		word: "pending", perNode: true, kind: numberKind, parts: hooks.PartWork,
		read: func(p scope) value { return numberValue(len(p.node.Pending)) },
	},
	{
		word: "votes", perNode: true, kind: numberKind, parts: hooks.PartRole,
		read: func(p scope) value { return p.votes() },
	},
	{
		word: "standing", perNode: true, kind: nameKind, names: standings, parts: hooks.PartMembership,
		read: func(p scope) value { return value{word: p.node.Standing} },
	},
	{
		word: "joint", perNode: true, kind: boolKind, parts: hooks.PartMembership,
		read: func(p scope) value { return boolValue(len(p.node.Membership.Outgoing) > 0) },
	},
	{
		word: "voters", perNode: true, kind: listKind, parts: hooks.PartMembership,
		read: func(p scope) value { return nodeListValue(p.node.Membership.Voters) },
	},
	{
		word: "value", perNode: true, argument: keyArgument, kind: textKind, parts: hooks.PartValues,
		read: func(p scope) value { return p.ifUp(p.valueOfKey()) },
	},
	{
		word: "match", perNode: true, argument: nodeArgument, kind: numberKind, parts: hooks.PartRole,
		read: progressField(func(p view.Progress) value { return numberValue(p.Match) }),
	},
	{
		word: "next", perNode: true, argument: nodeArgument, kind: numberKind, parts: hooks.PartRole,
		read: progressField(func(p view.Progress) value { return numberValue(p.Next) }),
	},
	{
		word: "progress", perNode: true, argument: nodeArgument, kind: nameKind, names: progressStates, parts: hooks.PartRole,
		read: progressField(func(p view.Progress) value { return value{word: strings.ToLower(strings.TrimPrefix(p.State, "State"))} }),
	},
	{
		word: "inflight", perNode: true, argument: nodeArgument, kind: numberKind, parts: hooks.PartRole,
		read: progressField(func(p view.Progress) value { return numberValue(p.Inflight) }),
	},
	{
		word: "transferee", perNode: true, kind: nodeKind, parts: hooks.PartRole,
		read: func(p scope) value { return p.ifUp(numberValue(p.node.Transferee)) },
	},
	{
		word: "outcome", perNode: true, kind: nameKind, names: outcomes, parts: hooks.PartRequests,
		read: func(p scope) value { return p.outcome() },
	},
	{
		word: "answer", perNode: true, kind: textKind, parts: hooks.PartRequests,
		read: func(p scope) value { return p.answer() },
	},

	{
		word: "leader", kind: nodeKind,
		read: func(p scope) value { return p.leader() },
	},
	{
		word: "leaders", kind: numberKind,
		read: func(p scope) value {
			return countMatching(p.frame().Nodes, func(n *view.Node) bool { return n.Role == core.Leader.String() })
		},
	},
	{
		word: "term", kind: numberKind,
		read: func(p scope) value { return p.highest(func(n *view.Node) uint64 { return uint64(n.Term) }) },
	},
	{
		word: "commit", kind: numberKind,
		read: func(p scope) value { return p.highest(func(n *view.Node) uint64 { return uint64(n.Commit) }) },
	},
	{
		word: "time", kind: timeKind,
		read: func(p scope) value { return numberValue(p.frame().Now) },
	},
	{
		word: "events", kind: numberKind,
		read: func(p scope) value { return numberValue(p.frame().Event) },
	},
	{
		word: "in-flight", kind: numberKind, parts: hooks.PartMessages,
		read: func(p scope) value { return numberValue(len(p.frame().Messages)) },
	},
	{
		word: "in-flight", argument: typeArgument, kind: numberKind, parts: hooks.PartMessages,
		read: func(p scope) value {
			return countMatching(p.frame().Messages, func(m *view.Message) bool { return m.Type == p.argument.word })
		},
	},
	{
		word: "cut", kind: numberKind, parts: hooks.PartLinks,
		read: func(p scope) value { return countMatching(p.frame().Links, func(l *view.Link) bool { return l.Cut }) },
	},
	{
		word: "up", kind: numberKind,
		read: func(p scope) value { return countMatching(p.frame().Nodes, func(n *view.Node) bool { return n.Up }) },
	},
	{
		word: "waiting", kind: numberKind, parts: hooks.PartRequests,
		read: func(p scope) value { return p.waiting() },
	},
	{
		word: "applied-in-doubt", kind: numberKind,
		read: func(p scope) value { return p.counter((*check.Checker).AppliedInDoubt) },
	},
	{
		word: "split-votes", kind: numberKind,
		read: func(p scope) value { return p.counter((*check.Checker).SplitVotes) },
	},
	{
		word: "mistakes", kind: numberKind,
		read: func(p scope) value { return p.counter((*check.Checker).Mistakes) },
	},
	{
		word: "safe", kind: boolKind,
		read: func(p scope) value { return p.safe() },
	},
	{
		word: "violated", kind: numberKind,
		read: func(p scope) value { return numberValue(len(p.Violations)) },
	},
	{
		word: "violated", argument: propertyArgument, kind: numberKind,
		read: func(p scope) value { return p.violations() },
	},
}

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
