package votes

import (
	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// stalemates counts the stalemates since a node last won an election. Unlike recentElections, it forgets no term,
// because scripts check the exact count.
type stalemates struct {
	total   int
	newest  *contest
	termMax core.Term // the highest term of any contest; find skips its search for a higher term
}

// contest holds the candidates of a term. Contests form an immutable linked list, so that copies of a Tracker can share
// it. To update a contest, store prepends a new version, which shadows the old one.
type contest struct {
	term       core.Term
	candidates nodeset.Set
	counted    bool
	older      *contest
}

// count counts a stalemate if the event caused one. It must be called before record is called for the same event.
func (s *stalemates) count(c *core.Cluster, effects core.Effects) {
	if s.newest == nil {
		return
	}
	for _, fx := range effects {
		changed, ok := fx.(core.StateChanged)
		if !ok || !givesUp(changed) {
			continue
		}
		found := s.find(changed.Before.Term)
		if found.candidates.Len() > 1 && !found.counted && isUnwinnable(c, changed.Node, found.term) {
			found.counted = true
			s.store(found)
			s.total++
			return
		}
	}
}

// isUnwinnable reports whether nobody can win a term any more: no voter is a leader or a candidate in it, and the
// voters that have not voted in it are not a majority. It ignores the outgoing voters of a joint configuration.
func isUnwinnable(c *core.Cluster, candidate core.NodeID, term core.Term) bool {
	voters := votersOf(c, candidate).Incoming
	for _, n := range c.Nodes() {
		state := n.State()
		campaignsOrLeads := state.Role == core.Candidate || state.Role == core.Leader
		if voters.Has(n.ID()) && campaignsOrLeads && state.Term == term {
			return false
		}
	}
	return !membership.IsMajority(notYetVoted(c, term), voters)
}

// record notes the start of a campaign. When a node wins, it resets the count.
func (s *stalemates) record(fx core.StateChanged) {
	if fx.Before.Role == fx.After.Role && fx.Before.Term == fx.After.Term {
		return
	}
	switch fx.After.Role {
	case core.Candidate:
		found := s.find(fx.After.Term)
		found.candidates = found.candidates.With(fx.Node)
		s.store(found)
	case core.Leader:
		*s = stalemates{}
	}
}

// find returns the contest of a term. It has no candidates if no node has campaigned in that term.
func (s *stalemates) find(term core.Term) contest {
	if term <= s.termMax {
		for c := s.newest; c != nil; c = c.older {
			if c.term == term {
				return *c
			}
		}
	}
	return contest{term: term}
}

func (s *stalemates) store(c contest) {
	c.older = s.newest
	s.newest = &c
	s.termMax = max(s.termMax, c.term)
}
