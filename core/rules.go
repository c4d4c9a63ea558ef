package core

import (
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
)

// Rule is a rule of Raft that can be switched off, to show what it is for. The library's code is unchanged: the driver
// alters messages or raft's fields, so that raft decides as it would without the rule. A node lacks only the rules in
// its Options.Without, and emits RuleIgnored whenever that changes a decision. [Rule.Says] states each rule.
type Rule uint8

// rules_driver.go explains how each rule is switched off.

const (
	RuleOneVote Rule = iota
	RuleVoteLogCheck
	RuleLastTermFirst
	RuleOwnTermCommit
	RuleConsistencyCheck
	RuleConflictOnlyCut
	RuleCommitWithinMatch
	RuleReadMajority
	RuleReadAfterCommit
	RuleOneChange
	RuleMajorityVote
	ruleCount // number of rules
)

// ruleTexts is the table of the rules. The methods of Rule describe its columns.
var ruleTexts = [ruleCount]struct {
	name                                   string
	title, says, without, protects, source say.Text
}{
	RuleOneVote: {
		name:     "one-vote",
		title:    "One vote per term",
		says:     "a node votes for at most one candidate in a term",
		without:  "a node may vote for several candidates in one term",
		protects: "Election Safety",
		source:   "Raft paper §5.2",
	},
	RuleVoteLogCheck: {
		name:     "vote-log-check",
		title:    "Voters check the log",
		says:     "a node votes only for a candidate whose log is at least as up to date as its own",
		without:  "a node votes without looking at the candidate’s log",
		protects: "Leader Completeness",
		source:   "Raft paper §5.4.1",
	},
	RuleLastTermFirst: {
		name:     "last-term-first",
		title:    "Last term before length",
		says:     "a voter compares two logs by the terms of their last entries, and by length only if those are equal",
		without:  "a voter compares two logs by length alone",
		protects: "Leader Completeness",
		source:   "Raft paper §5.4.1",
	},
	RuleOwnTermCommit: {
		name:     "own-term-commit",
		title:    "Commit only in your own term",
		says:     "a leader commits an entry by counting its copies only if the entry is from the leader’s own term",
		without:  "a leader commits any entry that a majority has, whatever its term",
		protects: "Leader Completeness",
		source:   "Raft paper §5.4.2",
	},
	RuleConsistencyCheck: {
		name:     "consistency-check",
		title:    "The consistency check",
		says:     "a follower accepts entries only if the entry before them has the same term in its log as in the leader’s",
		without:  "a follower accepts entries whatever the term of the entry before them",
		protects: "Log Matching",
		source:   "Raft paper §5.3",
	},
	RuleConflictOnlyCut: {
		name:     "conflict-only-cut",
		title:    "Delete only on conflict",
		says:     "a follower deletes entries only from the first conflict with the leader’s log onwards",
		without:  "a follower deletes everything after the entries of an append request, even if nothing conflicts",
		protects: "Leader Completeness",
		source:   "Raft paper Figure 2, §5.3",
	},
	RuleCommitWithinMatch: {
		name:     "commit-within-match",
		title:    "Commit only what matches",
		says:     "a follower commits only as far as its log is known to match the leader’s",
		without:  "a follower copies the leader’s commit index without checking that its own log matches",
		protects: "State Machine Safety",
		source:   "Raft paper Figure 2, §5.3",
	},
	RuleReadMajority: {
		name:     "read-majority",
		title:    "Ask a majority before a read",
		says:     "before a leader serves a read, a majority confirms that it is still the leader",
		without:  "a leader serves a read without checking that it is still the leader",
		protects: "Linearizability",
		source:   "Raft paper §8",
	},
	RuleReadAfterCommit: {
		name:     "read-after-commit",
		title:    "Commit before the first read",
		says:     "a new leader serves no read until it has committed an entry of its own term",
		without:  "a new leader serves reads using the commit index that it had as a follower",
		protects: "Linearizability",
		source:   "Raft paper §8",
	},
	RuleOneChange: {
		name:     "one-change",
		title:    "One change at a time",
		says:     "a leader starts a configuration change only after it has applied all earlier ones",
		without:  "a leader starts a configuration change while an earlier one may still be pending",
		protects: "Leader Completeness",
		source:   "Raft dissertation §4.1",
	},
	RuleMajorityVote: {
		name:     "majority-vote",
		title:    "A majority elects",
		says:     "a candidate wins only with the votes of a majority",
		without:  "a candidate wins when it is one vote short of a majority",
		protects: "Election Safety",
		source:   "Raft paper §5.2",
	},
}

// AllRules returns all rules, in the order of their constants.
func AllRules() []Rule { return enumValues(ruleCount) }

// String returns the rule's name in scripts, such as "one-vote".
func (r Rule) String() string { return ruleTexts[r].name }

// Title returns the rule's name for people, such as "One vote per term".
func (r Rule) Title() string { return ruleTexts[r].title }

// Says returns the rule as a sentence, without a capital letter or a full stop.
func (r Rule) Says() string { return ruleTexts[r].says }

// Without returns what happens while the rule is switched off, in the same form as Says.
func (r Rule) Without() string { return ruleTexts[r].without }

// Protects returns the name of the guarantee that can fail without the rule, as package check spells it.
func (r Rule) Protects() string { return ruleTexts[r].protects }

// Source returns the section of the Raft paper or dissertation that states the rule.
func (r Rule) Source() string { return ruleTexts[r].source }

// Rules is a set of rules. The zero value is empty.
type Rules uint32

// RulesOf returns the set that contains the given rules.
func RulesOf(list ...Rule) Rules {
	var s Rules
	for _, r := range list {
		s |= 1 << r
	}
	return s
}

// Has reports whether the set contains a rule.
func (s Rules) Has(r Rule) bool { return s&(1<<r) != 0 }

// List returns the rules of the set, in the order of their constants; nil if it is empty.
func (s Rules) List() []Rule {
	var list []Rule
	for r := range ruleCount {
		if s.Has(r) {
			list = append(list, r)
		}
	}
	return list
}

const (
	noRulesText       = "none"
	everyRule   Rules = 1<<ruleCount - 1
)

// String returns the names separated by commas, such as "one-vote,one-change", or "none" for the empty set.
func (s Rules) String() string {
	if s == 0 {
		return noRulesText
	}
	return strings.Join(s.names(), ",")
}

func (s Rules) names() []string {
	var names []string
	for _, r := range s.List() {
		names = append(names, r.String())
	}
	return names
}

// parseRules is the inverse of Rules.String, but accepts the names in any order. It returns ErrMalformed if a name is
// unknown.
func parseRules(text string) (Rules, error) {
	if text == noRulesText {
		return 0, nil
	}
	var s Rules
	for _, name := range strings.Split(text, ",") {
		i := slices.Index(everyRule.names(), name)
		if i < 0 {
			return 0, refusal(ErrMalformed, "unknown rule {name}; expected {choices}", strconv.Quote(name), ruleNames())
		}
		s |= 1 << i
	}
	return s, nil
}

// ruleNames lists the valid names of rules, for error messages.
func ruleNames() string {
	return noRulesText + ", or a comma-separated list of " + strings.Join(everyRule.names(), ", ")
}

// validate returns ErrConfig if the set has a bit that stands for no rule.
func (s Rules) validate() error {
	if s > everyRule {
		return rangeRefusal("without", ErrConfig, uint32(s), 0, uint32(everyRule))
	}
	return nil
}

// Mended returns the options as they are after a Mend event: without breaks, and with every rule switched on.
func (o Options) Mended() Options {
	o.Breaks, o.Without = 0, 0
	return o
}

// RestoredRules returns the rules that the options of some node would switch off, but that a Mend event keeps switched on.
func (c *Cluster) RestoredRules() Rules { return c.restoredRules }
