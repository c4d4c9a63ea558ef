package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// quorumMargin records how many more voters the cluster could have lost, from a given time on. A negative
// number means that it had no majority.
type quorumMargin struct {
	from  record.Time
	spare int
}

// findQuorumMargins computes the quorum margin over time, from the absences and the membership changes.
func (an *analysis) findQuorumMargins() {
	type change struct {
		at   record.Time
		who  fact.ID // the member that goes down or comes back; 0 for a membership change
		down int
	}
	if !an.knowsVoters {
		an.margins = []quorumMargin{{-infiniteOffset, 1}} // Nothing proves that the cluster had no voter to spare.
		return
	}
	var changes []change
	for _, m := range an.memberships {
		changes = append(changes, change{at: m.at})
	}
	for _, a := range an.absences {
		if a.hasUnknownStart() {
			continue // The member may have run for almost all of that time.
		}
		changes = append(changes, change{a.from, a.member.id, 1})
		if a.returned {
			changes = append(changes, change{max(a.from, a.provenEnd()), a.member.id, -1})
		}
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	an.margins = []quorumMargin{{-infiniteOffset, len(an.memberships[0].voters) - an.memberships[0].quorum()}}
	down := map[fact.ID]int{}
	for i, c := range changes {
		if down[c.who] += c.down; i+1 < len(changes) && changes[i+1].at == c.at {
			continue
		}
		now := an.membershipAt(c.at)
		spare := len(now.voters) - now.quorum()
		for _, id := range now.voters {
			spare -= down[id]
		}
		if spare != an.margins[len(an.margins)-1].spare {
			an.margins = append(an.margins, quorumMargin{c.at, spare})
		}
	}
}

// marginsFrom returns the margin in effect at the given time, followed by all later ones.
func (an *analysis) marginsFrom(at record.Time) []quorumMargin {
	next, _ := slices.BinarySearchFunc(an.margins, at+1, func(m quorumMargin, at record.Time) int { return cmp.Compare(m.from, at) })
	return an.margins[max(next-1, 0):]
}

func (an *analysis) spareVotersAt(at record.Time) int { return an.marginsFrom(at)[0].spare }

// zeroMarginEnd returns the end of the period in which an absence left the cluster without a spare voter.
// It returns 0 if the margin was not zero when the absence began.
func (an *analysis) zeroMarginEnd(a *absence) record.Time {
	switch all := an.marginsFrom(a.from); {
	case all[0].spare != 0 || a.hasUnknownStart():
		return 0
	case len(all) > 1:
		return all[1].from
	}
	return an.end
}
