package votes

import "glassraft/core"

// DetectSplit detects a split vote in an event. It returns the last candidate of the term, which
// gave up in this event, and the term; or 0 if there was no split vote.
//
// contested reports whether at least two nodes campaigned in a term, none won, and no split
// vote was reported for it yet: a node that is behind can still campaign in such a term.
func DetectSplit(c *core.Cluster, effects core.Effects, contested func(core.Term) bool) (core.NodeID, core.Term) {
	for _, fx := range effects {
		changed, is := fx.(core.StateChanged)
		if !is || changed.Before.Role != core.Candidate {
			continue
		}
		term, now := changed.Before.Term, changed.After
		if now.Term == term && (now.Role == core.Candidate || now.Role == core.Leader || now.Leader != 0) {
			continue
		}
		if isUnwinnable(c, changed.Node, term) && contested(term) {
			return changed.Node, term
		}
	}
	return 0, 0
}

// isUnwinnable reports whether a term has no leader and can no longer get one: it has no candidate,
// and the voters that have not voted in it are not a majority. The voters are those in the
// configuration of the node id.
func isUnwinnable(c *core.Cluster, id core.NodeID, term core.Term) bool {
	n, err := c.Node(id)
	if err != nil {
		return false
	}
	voters, free := n.Membership().Voters, 0
	for _, id := range voters {
		voter, err := c.Node(id)
		if err != nil {
			continue
		}
		vote := voter.Disk().Vote()
		if voter.Up() {
			state := voter.State()
			if state.Term == term && (state.Role == core.Candidate || state.Role == core.Leader) {
				return false
			}
			vote.Term, vote.Node = state.Term, state.Vote
		}
		if vote.Term < term || vote.Term == term && vote.Node == 0 {
			free++
		}
	}
	return free <= len(voters)/2
}
