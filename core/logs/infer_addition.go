package logs

import (
	"slices"

	"glassraft/core/logs/internal/fact"
)

// addition is the addition of a voter that did not answer, and so cost the cluster its majority.
type addition struct {
	added    *fact.Fact // the line about the new member
	loss     *fact.Fact // the line in which the leader stepped down, or a follower lost it
	voters   int        // from then on; 0 if unknown
	repaired *leadership
}

// findCostlyAddition finds the last addition of a voter that cost the majority.
func (an *analysis) findCostlyAddition() {
	replayed := replayedChanges(an.facts)
	heard := map[fact.ID]bool{}
	var added *fact.Fact
	for _, f := range an.facts {
		switch {
		case isContact(f):
			heard[f.Peer] = true
		case f.Kind == fact.AddedMember && !f.Learner && f.Peer != f.Member && !replayed[f]:
			added = f
		case f.Kind == fact.LostQuorum && added != nil && !heard[added.Peer] && f.At-added.At <= an.gracePeriod():
			now := an.membershipAt(f.At)
			voters := len(now.voters)
			if !slices.Contains(now.voters, added.Peer) {
				voters = 0
			}
			// An odd number of voters needs no more votes than the even number before it.
			if voters%2 == 0 && !slices.Contains(now.learners, added.Peer) &&
				!slices.ContainsFunc(an.absencesStartingIn(added.At, f.At), func(a *absence) bool { return a.member.id != added.Peer }) {
				an.addition = &addition{added: added, loss: f, voters: voters}
			}
			added = nil
		}
	}
	if a, r := an.addition, an.leaderAt(an.end); a != nil && r != nil && r.from > a.loss.At {
		a.repaired = an.leaderships[slices.IndexFunc(an.leaderships, func(r *leadership) bool { return r.from > a.loss.At })]
	}
}
