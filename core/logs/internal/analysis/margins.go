package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// quorumMargin records how many more voters the cluster could have lost, from a given time on. A negative
// number means that it had no majority.
type quorumMargin struct {
	From  record.Time
	Spare int
}

// findQuorumMargins computes the quorum margin over time, from the absences and the membership changes.
func findQuorumMargins(an *Cluster) {
	type change struct {
		at   record.Time
		who  fact.ID // the member that goes down or comes back; 0 for a membership change
		down int
	}
	if !an.KnowsVoters {
		an.Margins = []quorumMargin{{-reading.InfiniteOffset, 1}} // Nothing proves that the cluster had no voter to spare.
		return
	}
	changes := Map(an.Memberships, func(m Membership) change { return change{at: m.At} })
	for _, a := range an.Absences {
		if a.HasUnknownStart() {
			continue // The member may have run for almost all of that time.
		}
		changes = append(changes, change{a.From, a.Member.ID, 1})
		if a.Returned {
			changes = append(changes, change{max(a.From, a.provenEnd()), a.Member.ID, -1})
		}
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	an.Margins = []quorumMargin{{-reading.InfiniteOffset, len(an.Memberships[0].Voters) - an.Memberships[0].Quorum()}}
	down := map[fact.ID]int{}
	for i, c := range changes {
		if down[c.who] += c.down; i+1 < len(changes) && changes[i+1].at == c.at {
			continue
		}
		now := an.MembershipAt(c.at)
		spare := len(now.Voters) - now.Quorum()
		for _, id := range now.Voters {
			spare -= down[id]
		}
		if spare != an.Margins[len(an.Margins)-1].Spare {
			an.Margins = append(an.Margins, quorumMargin{c.at, spare})
		}
	}
}

// marginsFrom returns the margin in effect at the given time, followed by all later ones.
func marginsFrom(an *Cluster, at record.Time) []quorumMargin {
	next, _ := slices.BinarySearchFunc(an.Margins, at+1, func(m quorumMargin, at record.Time) int { return cmp.Compare(m.From, at) })
	return an.Margins[max(next-1, 0):]
}

// SpareVotersAt returns how many more voters the cluster could have lost at a time. It is negative without a majority.
func (an *Cluster) SpareVotersAt(at record.Time) int { return marginsFrom(an, at)[0].Spare }

// ZeroMarginEnd returns the end of the period in which an absence left the cluster without a spare voter.
// It returns 0 if the margin was not zero when the absence began.
func (an *Cluster) ZeroMarginEnd(a *Absence) record.Time {
	switch all := marginsFrom(an, a.From); {
	case all[0].Spare != 0 || a.HasUnknownStart():
		return 0
	case len(all) > 1:
		return all[1].From
	}
	return an.End
}
