package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// quorumMargin is how many more voters the cluster could have lost from a given time on. Below 0, it had
// no majority.
type quorumMargin struct {
	from  record.Time
	spare int
}

// findQuorumMargins finds the times at which the margin changes.
func (an *analysis) findQuorumMargins() {
	type change struct {
		at   record.Time
		who  fact.ID // 0: the membership changes
		down int
	}
	var changes []change
	for _, m := range an.memberships {
		changes = append(changes, change{at: m.at})
	}
	for _, a := range an.absences {
		changes = append(changes, change{a.from, a.member.id, 1})
		if a.returned {
			changes = append(changes, change{max(a.from, a.to), a.member.id, -1})
		}
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	an.margins = []quorumMargin{{-unbounded, len(an.memberships[0].voters) - an.memberships[0].quorum()}}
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

// marginsFrom returns the margin at a moment, and all later ones.
func (an *analysis) marginsFrom(at record.Time) []quorumMargin {
	next, _ := slices.BinarySearchFunc(an.margins, at+1, func(m quorumMargin, at record.Time) int { return cmp.Compare(m.from, at) })
	return an.margins[max(next-1, 0):]
}

func (an *analysis) spareVotersAt(at record.Time) int { return an.marginsFrom(at)[0].spare }

// zeroMarginEnd returns the time until which the margin was zero after an absence began. It returns 0 if
// the margin was not zero.
func (an *analysis) zeroMarginEnd(a *absence) record.Time {
	switch all := an.marginsFrom(a.from); {
	case all[0].spare != 0:
		return 0
	case len(all) > 1:
		return all[1].from
	}
	return an.end
}
