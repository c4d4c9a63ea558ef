package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// makeup is who belongs to the cluster from a moment on.
type makeup struct {
	at               record.Time
	voters, learners []fact.ID
	proof            *fact.Fact
}

func (m makeup) quorum() int { return len(m.voters)/2 + 1 }

func (m makeup) equal(o makeup) bool {
	return slices.Equal(m.voters, o.voters) && slices.Equal(m.learners, o.learners)
}

// findMakeups finds the changes of the membership. A process that starts repeats old changes
// with new times until it has published itself. These are memories, not changes; the last one
// before the first change is what the cluster began with.
func (s *story) findMakeups() {
	reading := s.midStart()   // members that still read the past
	seen := map[fact.ID]int{} // the number of changes that each member has reported
	var memory *makeup
	for _, f := range s.facts {
		switch f.Kind {
		case fact.Started:
			reading[f.Member] = true
		case fact.Published:
			reading[f.Member] = false
		case fact.Configured:
			now := makeup{at: f.At, voters: f.Voters, learners: f.Learners, proof: f}
			switch {
			case f.Joint || len(f.Voters) == 0:
			case reading[f.Member]:
				if len(s.makeups) == 0 {
					memory = &now
				}
			default:
				from := seen[f.Member]
				if i := slices.IndexFunc(s.makeups[from:], now.equal); i >= 0 {
					seen[f.Member] = from + i + 1 // another member reported it first
					continue
				}
				s.makeups = append(s.makeups, now)
				seen[f.Member] = len(s.makeups)
			}
		}
	}
	if memory != nil && !(len(s.makeups) > 0 && memory.equal(s.makeups[0])) {
		memory.at = s.start
		s.makeups = slices.Insert(s.makeups, 0, *memory)
	}
	if len(s.makeups) == 0 {
		s.guessMakeups()
	}
}

// midStart returns the members whose logs begin while they start: they publish themselves without a start before it.
func (s *story) midStart() map[fact.ID]bool {
	all, known := map[fact.ID]bool{}, map[fact.ID]bool{}
	for _, f := range s.facts {
		if (f.Kind == fact.Started || f.Kind == fact.Published) && !known[f.Member] {
			known[f.Member], all[f.Member] = true, f.Kind == fact.Published
		}
	}
	return all
}

// guessMakeups finds the changes of the membership without the lines of raft, which etcd writes from 3.4 on.
// The server's own lines name one member each. Every member repeats them, and no id is ever used again.
func (s *story) guessMakeups() {
	reading := s.midStart()
	known := map[fact.ID]bool{}        // members that somebody has heard of
	changed := map[fact.ID]fact.Kind{} // the last change of a member: it is added, promoted and removed
	var changes []*fact.Fact
	now := s.electorate()
	for _, f := range s.facts {
		switch f.Kind {
		case fact.Started:
			reading[f.Member] = true
		case fact.Published:
			reading[f.Member] = false
		case fact.AddedMember, fact.PromotedMember, fact.RemovedMember:
			first := changed[f.Peer] == fact.None
			if f.Peer == 0 || reading[f.Member] || changed[f.Peer] >= f.Kind || first && f.Kind == fact.AddedMember && known[f.Peer] {
				continue
			}
			if first { // What was it when the logs begin?
				now = now.without(f.Peer)
				switch f.Kind {
				case fact.PromotedMember:
					now.learners = append(now.learners, f.Peer)
				case fact.RemovedMember:
					now.voters = append(now.voters, f.Peer)
				}
			}
			changed[f.Peer] = f.Kind
			changes = append(changes, f)
		default:
			known[f.Member], known[f.Peer] = true, true
		}
	}
	s.makeups = []makeup{now}
	for _, f := range changes {
		now = now.after(f)
		s.makeups = append(s.makeups, now)
	}
}

// after returns who belongs to the cluster after a change.
func (m makeup) after(f *fact.Fact) makeup {
	next := m.without(f.Peer)
	next.at, next.proof = f.At, f
	switch {
	case f.Kind == fact.AddedMember && f.Learner:
		next.learners = append(next.learners, f.Peer)
	case f.Kind != fact.RemovedMember:
		next.voters = append(next.voters, f.Peer)
	}
	return next
}

// without returns the makeup without a member.
func (m makeup) without(id fact.ID) makeup {
	is := func(other fact.ID) bool { return other == id }
	m.voters, m.learners = slices.DeleteFunc(slices.Clone(m.voters), is), slices.DeleteFunc(slices.Clone(m.learners), is)
	return m
}

// electorate takes the members that took part in elections as the voters.
func (s *story) electorate() makeup {
	voters := map[fact.ID]bool{}
	for _, f := range s.facts {
		switch f.Kind {
		case fact.AskedForVote, fact.GotVote, fact.GotRefusal, fact.Voted, fact.Refused, fact.Follows, fact.LostLeader:
			voters[f.Member], voters[f.Peer] = true, true
		}
	}
	delete(voters, 0)
	m := makeup{at: s.start}
	for _, member := range s.members {
		if voters[member.id] {
			m.voters = append(m.voters, member.id)
		}
	}
	return m
}

// makeupAt returns who belongs to the cluster at a moment.
func (s *story) makeupAt(at record.Time) makeup {
	next, _ := slices.BinarySearchFunc(s.makeups, at+1, func(m makeup, at record.Time) int { return cmp.Compare(m.at, at) })
	return s.makeups[max(next-1, 0)]
}

// removed reports whether a member no longer belongs to the cluster when the logs end.
func (s *story) removed(m *member) bool {
	last := s.makeups[len(s.makeups)-1]
	return len(s.makeups) > 1 && !slices.Contains(last.voters, m.id) && !slices.Contains(last.learners, m.id)
}

// down returns the voters that are absent at a moment.
func (s *story) down(at record.Time) (absent []*absence) {
	now := s.makeupAt(at)
	for _, a := range s.absences {
		if a.from <= at && (at < a.to || !a.back) && slices.Contains(now.voters, a.who.id) {
			absent = append(absent, a)
		}
	}
	return absent
}
