package analysis

import (
	"slices"

	"glassraft/core/logs/internal/fact"
)

// Addition describes a new voter that raised the quorum but did not respond, so that the cluster lost its majority.
type Addition struct {
	Added    *fact.Fact  // the line about the new member
	Loss     *fact.Fact  // the line in which the leader stepped down, or a follower lost it
	Voters   int         // the number of voters after the addition; 0 if unknown
	Repaired *Leadership // the first leadership after the loss; may be nil
}

// findQuorumBreakingAddition finds the last Addition in the logs.
func findQuorumBreakingAddition(an *Cluster) {
	replayed := replayedChanges(an.Facts)
	heard := map[fact.ID]bool{}
	var added *fact.Fact
	for _, f := range an.Facts {
		switch {
		case isContact(f):
			heard[f.Peer] = true
		case f.Kind == fact.AddedMember && !f.Learner && f.Peer != f.Member && !replayed[f]:
			added = f
		case f.Kind == fact.LostQuorum && added != nil && !heard[added.Peer] && f.At-added.At <= an.GracePeriod():
			now := an.MembershipAt(f.At)
			voters := len(now.Voters)
			if !slices.Contains(now.Voters, added.Peer) {
				voters = 0
			}
			// Adding a voter raises the quorum only if it makes the number of voters even.
			if voters%2 == 0 && !slices.Contains(now.Learners, added.Peer) &&
				!slices.ContainsFunc(an.AbsencesStartingIn(added.At, f.At), func(a *Absence) bool { return a.Member.ID != added.Peer }) {
				an.addition = &Addition{Added: added, Loss: f, Voters: voters}
			}
			added = nil
		}
	}
	if a, r := an.addition, an.LeaderAt(an.End); a != nil && r != nil && r.From > a.Loss.At {
		a.Repaired = First(an.Leaderships, func(r *Leadership) bool { return r.From > a.Loss.At })
	}
}
