package check

import (
	"glassraft/core"
)

// This file counts things other than violations, for the conditions of scripts and searches.

// Mistakes returns how often the drivers' deliberate bugs have taken effect
// (core.Options.Breaks), plus how often a rule that is switched off would have changed a
// decision (core.Options.Without).
func (c *Checker) Mistakes() int { return c.breakCount }

// SplitVotes returns the number of split votes since the last leader was elected: terms in
// which several nodes campaigned, at the same time or not, and none could win.
func (c *Checker) SplitVotes() int { return c.elections.Stalemates() }

// AppliedInDoubt returns how many requests took effect although they ended in doubt.
func (c *Checker) AppliedInDoubt() int {
	count := 0
	for i := range c.answers.byHandle {
		for _, p := range c.answers.byHandle[i].pages {
			if p.elements == nil {
				continue
			}
			for _, a := range p.elements {
				isInDoubt := a.Outcome == core.InDoubt && a.entry.Index > 0
				if isInDoubt && c.slots.get(uint64(a.entry.Index)).applied.id == a.entry {
					count++
				}
			}
		}
	}
	return count
}
