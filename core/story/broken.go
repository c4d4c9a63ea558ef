package story

import (
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// brokenState records which violations, driver bugs and ignored rules the story already contains. Each property, bug
// and rule is told only once, because a broken cluster can repeat them forever.
type brokenState struct {
	violations int    // number of the checker's violations that have been seen
	properties uint64 // bit set of check.Property
	bugs       uint32 // bit set of core.Break
	rules      core.Rules
}

func (n *Narrator) tellViolations(all []check.Violation) {
	s := &n.broken
	for ; s.violations < len(all); s.violations++ {
		if v := all[s.violations]; s.properties&(1<<v.Property) == 0 {
			s.properties |= 1 << v.Property
			n.tell(Item{
				Text:        say.Fill("{property} was violated", v.Property),
				Cause:       say.Edit(v.Reason, asClause),
				Broken:      true,
				Last:        Occurrence{Kind: KindViolation, Property: v.Property},
				VoteChanged: v.Vote != check.VoteUnchanged,
			})
		}
	}
}

// asClause returns a sentence on one line, without its full stop.
func asClause(sentence string) string {
	clause, cut := strings.CutSuffix(sentence, ".")
	if !cut {
		clause = strings.TrimSuffix(sentence, "。")
	}
	return oneLine(clause)
}

func (n *Narrator) tellDriverBug(fx core.ContractBroken) {
	if s := &n.broken; s.bugs&(1<<fx.Break) == 0 {
		s.bugs |= 1 << fx.Break
		// Translators: "it" is the driver, and {does} is its bug.
		n.tell(Item{Broken: true, Text: say.Fill("{node}’s driver broke a rule", fx.Node), Cause: say.Fill("it {does}", fx.Break.Does())})
	}
}

func (n *Narrator) tellRuleIgnored(fx core.RuleIgnored) {
	if s := &n.broken; !s.rules.Has(fx.Rule) {
		s.rules |= core.RulesOf(fx.Rule)
		n.tell(Item{
			Broken: true,
			Text:   say.Fill("{node} ignored the rule “{rule}”", fx.Node, fx.Rule.Title()),
			Cause:  say.Fill("it is off, so {consequence}", fx.Rule.Without()),
		}.as(KindIgnoredRule))
	}
}

func (n *Narrator) tellPanic(fx core.NodePanicked) {
	n.closeFolds()
	n.tell(Item{Broken: true, Text: say.Fill("{node} panicked", fx.Node), Cause: say.Edit(fx.Reason, clipReason)})
}

func clipReason(reason string) string {
	const runesMax = 120
	return oneLine(english.Clip(reason, runesMax))
}
