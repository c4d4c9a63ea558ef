package check

import (
	"glassraft/core"
	"glassraft/core/internal/votes"
)

// This file counts for the condition split-votes. Scripts, challenges and saved searches depend on that number, so it
// must not change. It includes campaigns that did not compete, which votes.Tracker doesn't call a split vote.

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
	for _, fx := range effects {
		changed, is := fx.(core.StateChanged)
		if !is || !votes.GivesUp(changed) {
			continue
		}
		if term := changed.Before.Term; e.isNewlyContested(term) && isUnwinnable(cluster, changed.Node, term) {
			e.splitVotes++
			e.find(term).counted = true
			return
		}
	}
}

// isUnwinnable reports whether a term has no leader and can no longer get one: it has no candidate, and the voters
// that have not voted in it are not a majority. The voters are those in the configuration of the node id.
func isUnwinnable(c *core.Cluster, id core.NodeID, term core.Term) bool {
	voters, free := c.Nodes()[id-1].Membership().Voters, 0
	for _, id := range voters {
		voter, err := c.Node(id)
		if err != nil {
			continue
		}
		state := voter.State()
		runsOrLeads := state.Role == core.Candidate || state.Role == core.Leader
		if runsOrLeads && state.Term == term {
			return false
		}
		if votes.CanVote(voter, term) {
			free++
		}
	}
	return free <= len(voters)/2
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
