package check

import (
	"glassraft/core"
	"glassraft/core/internal/votes"
)

// This file counts things other than violations, for the conditions of scripts and searches.

// Mistakes returns how often the drivers' deliberate bugs have taken effect
// (core.Options.Breaks), plus how often a rule that is switched off would have changed a
// decision (core.Options.Without).
func (c *Checker) Mistakes() int { return c.breakCount }

// SplitVotes returns the number of split votes since the last leader was elected: terms in
// which several nodes campaigned and none could win.
func (c *Checker) SplitVotes() int { return c.elections.splitVotes }

// AppliedInDoubt returns how many requests took effect although they ended in doubt.
func (c *Checker) AppliedInDoubt() int {
	count := 0
	for i := range c.answers.byHandle {
		for _, p := range c.answers.byHandle[i].pages {
			if p.elements == nil {
				continue
			}
			for _, a := range p.elements {
				if a.Outcome == core.InDoubt && a.entry.Index > 0 && c.slots.get(uint64(a.entry.Index)).applied.id == a.entry {
					count++
				}
			}
		}
	}
	return count
}

// electionTracker tracks the elections since the last one that was won.
type electionTracker struct {
	open       []election // one element for each term in which a node has campaigned
	splitVotes int
}

type election struct {
	term      core.Term
	first     core.NodeID // the first candidate
	contested bool        // true if there was more than one candidate
	counted   bool        // true once the election has been counted as a split vote
}

// countSplitVote counts a split vote if the event caused one. It must be called before
// recordStateChange is called for the same event.
func (e *electionTracker) countSplitVote(cluster *core.Cluster, effects core.Effects) {
	if len(e.open) == 0 {
		return
	}
	if id, term := votes.DetectSplit(cluster, effects, e.isNewlyContested); id != 0 {
		e.splitVotes++
		e.find(term).counted = true
	}
}

// recordStateChange records that a node has a new role or term.
func (e *electionTracker) recordStateChange(id core.NodeID, state *core.State) {
	switch state.Role {
	case core.Candidate:
		e.recordCampaign(id, state.Term)
	case core.Leader:
		*e = electionTracker{}
	}
}

func (e *electionTracker) recordCampaign(id core.NodeID, term core.Term) {
	if found := e.find(term); found != nil {
		found.contested = found.contested || found.first != id
		return
	}
	e.open = append(e.open, election{term: term, first: id})
}

// isNewlyContested reports whether the election of a term is contested and has not been counted yet.
func (e *electionTracker) isNewlyContested(term core.Term) bool {
	found := e.find(term)
	return found != nil && found.contested && !found.counted
}

// find returns the election of a term, or nil if no node has campaigned in it.
func (e *electionTracker) find(term core.Term) *election {
	for i := range e.open {
		if e.open[i].term == term {
			return &e.open[i]
		}
	}
	return nil
}
