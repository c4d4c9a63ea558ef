package check

import (
	"glassraft/core"
)

// This file counts things other than violations. Scripts (core/script) and searches (core/find) use the counts in their
// conditions.

// Mistakes returns how often the drivers' deliberate bugs have taken effect
// (core.Options.Breaks), plus how often a rule that is switched off would have changed a
// decision (core.Options.Without).
func (c *Checker) Mistakes() int { return c.mistakeCount }

// SplitVotes returns the number of split votes since the last leader was elected: terms in
// which several nodes campaigned, at the same time or not, and none could win.
func (c *Checker) SplitVotes() int { return c.elections.Stalemates() }

// AppliedInDoubt returns the number of attempts that ended in doubt, but whose entry was applied.
func (c *Checker) AppliedInDoubt() int {
	count := 0
	for a := range c.ledger.All() {
		if a.Result.Outcome != core.InDoubt || len(a.Entries) == 0 {
			continue
		}
		if last := a.Entries[len(a.Entries)-1]; c.slots.Get(uint64(last.Index)).applied.id == last.LogID {
			count++
		}
	}
	return count
}
