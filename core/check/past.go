package check

import (
	"glassraft/core"
	"glassraft/core/internal/votes"
)

// What conditions can ask about the past of a run, besides violations.

// Mistakes returns how often drivers have broken their contract on purpose
// (core.Options.Breaks).
func (c *Checker) Mistakes() int { return c.mistakes }

// SplitVotes returns how many votes were split since the last leader was elected. A term's
// votes are split if several nodes campaigned and none could win.
func (c *Checker) SplitVotes() int { return c.elections.split }

// AppliedInDoubt returns how many requests took effect although they ended in doubt.
func (c *Checker) AppliedInDoubt() int {
	count := 0
	for i := range c.answers.ends {
		for _, p := range c.answers.ends[i].pages {
			if p.elements == nil {
				continue
			}
			for _, a := range p.elements {
				if a.Outcome == core.InDoubt && a.entry.Index > 0 && c.places.get(uint64(a.entry.Index)).applied.id == a.entry {
					count++
				}
			}
		}
	}
	return count
}

// elections follows the elections since the last one that was won.
type elections struct {
	open  []election // by term
	split int
}

type election struct {
	term      core.Term
	first     core.NodeID // that campaigned
	contested bool        // others did, too
	counted   bool        // as split
}

// countSplit counts the event if it split the votes. Call it before follow gets the event's
// changes.
func (e *elections) countSplit(cluster *core.Cluster, effects core.Effects) {
	if len(e.open) == 0 {
		return
	}
	if id, term := votes.Split(cluster, effects, e.contested); id != 0 {
		e.split++
		e.of(term).counted = true
	}
}

// follow records that a node has a new role or term.
func (e *elections) follow(id core.NodeID, now *core.State) {
	switch now.Role {
	case core.Candidate:
		e.campaigns(id, now.Term)
	case core.Leader:
		*e = elections{}
	}
}

func (e *elections) campaigns(id core.NodeID, term core.Term) {
	if one := e.of(term); one != nil {
		one.contested = one.contested || one.first != id
		return
	}
	e.open = append(e.open, election{term: term, first: id})
}

func (e *elections) contested(term core.Term) bool {
	one := e.of(term)
	return one != nil && one.contested && !one.counted
}

// of returns the election of a term, or nil if nobody has campaigned in it.
func (e *elections) of(term core.Term) *election {
	for i := range e.open {
		if e.open[i].term == term {
			return &e.open[i]
		}
	}
	return nil
}
