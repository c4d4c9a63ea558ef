package votes

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// Split is a split vote. The zero value stands for none.
type Split struct {
	Term   core.Term
	Last   core.NodeID   // the candidate that gave up last
	Rivals []core.NodeID // sorted
}

// termsMax is the number of terms whose votes a Tracker remembers. Forgetting a term can hide its split vote, but can't
// produce a false one: the term's votes are forgotten too, and a majority can't vote in it again.
const termsMax = 16

// recentElections is a ring buffer of elections, indexed by term modulo termsMax.
type recentElections [termsMax]election

// election is what is known about the election of one term.
type election struct {
	term   core.Term
	rivals nodeset.Set              // the nodes that were candidates while another node was one
	votes  [core.NodesMax + 1]uint8 // the candidate that each node voted for, or 0
	winner uint8
	split  bool
}

// find returns the election of a term, or nil.
func (r *recentElections) find(term core.Term) *election {
	if e := &r[term%termsMax]; e.term == term {
		return e
	}
	return nil
}

// record notes a vote, the start of a campaign, or a win.
func (r *recentElections) record(c *core.Cluster, fx core.StateChanged) {
	before, after := fx.Before, fx.After
	votes := after.Vote != before.Vote || after.Term != before.Term
	wins := after.Role == core.Leader && before.Role != core.Leader
	if after.Vote == 0 || !votes && !wins {
		return
	}
	e := &r[after.Term%termsMax]
	if e.term != after.Term {
		*e = election{term: after.Term}
	}
	e.votes[fx.Node] = uint8(after.Vote)
	switch after.Role {
	case core.Leader:
		e.winner = uint8(fx.Node)
	case core.Candidate:
		for _, other := range c.Nodes() {
			if other.ID() != fx.Node && isCandidate(other, after.Term) {
				e.rivals |= nodeset.Of(fx.Node, other.ID())
			}
		}
	}
}

// isSplit reports whether the votes have become split now that a candidate has given up.
func (e *election) isSplit(c *core.Cluster, candidate core.NodeID) bool {
	if e.winner != 0 || e.split {
		return false
	}
	if !e.rivals.Has(candidate) || HasCandidate(c, e.term) {
		return false
	}
	var forRivals nodeset.Set
	var forEach [core.NodesMax + 1]nodeset.Set
	for voter, choice := range e.votes {
		if e.rivals.Has(core.NodeID(choice)) {
			forRivals = forRivals.With(core.NodeID(voter))
			forEach[choice] = forEach[choice].With(core.NodeID(voter))
		}
	}
	voters, free := votersOf(c, candidate), notYetVoted(c, e.term)
	if slices.ContainsFunc(forEach[:], voters.IsQuorum) { // A rival got enough votes, but they didn't reach it.
		return false
	}
	return voters.IsQuorum(forRivals&^free) && !voters.IsQuorum(free)
}
