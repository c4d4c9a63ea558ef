package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// margin is how many more voters the cluster could have lost from a moment on; below 0 it had no majority.
type margin struct {
	from  record.Time
	spare int
}

// findMargins finds the moments in which the margin changes.
func (s *story) findMargins() {
	type change struct {
		at   record.Time
		who  fact.ID // 0: the membership changes
		down int
	}
	var changes []change
	for _, m := range s.makeups {
		changes = append(changes, change{at: m.at})
	}
	for _, a := range s.absences {
		changes = append(changes, change{a.from, a.who.id, 1})
		if a.back {
			changes = append(changes, change{max(a.from, a.to), a.who.id, -1})
		}
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	s.margins = []margin{{-unbounded, len(s.makeups[0].voters) - s.makeups[0].quorum()}}
	down := map[fact.ID]int{}
	for i, c := range changes {
		if down[c.who] += c.down; i+1 < len(changes) && changes[i+1].at == c.at {
			continue
		}
		now := s.makeupAt(c.at)
		spare := len(now.voters) - now.quorum()
		for _, id := range now.voters {
			spare -= down[id]
		}
		if spare != s.margins[len(s.margins)-1].spare {
			s.margins = append(s.margins, margin{c.at, spare})
		}
	}
}

// marginsFrom returns the margin at a moment, and all later ones.
func (s *story) marginsFrom(at record.Time) []margin {
	next, _ := slices.BinarySearchFunc(s.margins, at+1, func(m margin, at record.Time) int { return cmp.Compare(m.from, at) })
	return s.margins[max(next-1, 0):]
}

func (s *story) spare(at record.Time) int { return s.marginsFrom(at)[0].spare }

// withoutSpare returns until when no further voter could be lost after an absence began; 0 if one could.
func (s *story) withoutSpare(a *absence) record.Time {
	switch all := s.marginsFrom(a.from); {
	case all[0].spare != 0:
		return 0
	case len(all) > 1:
		return all[1].from
	}
	return s.end
}
