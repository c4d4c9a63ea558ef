package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// membership is the set of voters and learners from a given time on.
type membership struct {
	at               record.Time
	voters, learners []fact.ID
	proof            *fact.Fact
}

func (m membership) quorum() int { return len(m.voters)/2 + 1 }

func (m membership) has(id fact.ID) bool {
	return slices.Contains(m.voters, id) || slices.Contains(m.learners, id)
}

func (m membership) equal(o membership) bool {
	return slices.Equal(m.voters, o.voters) && slices.Equal(m.learners, o.learners)
}

// findMemberships finds the membership changes. A starting process logs its old changes again, with new
// timestamps, until it logs "published local member". These replayed changes are ignored, except that the
// last one gives the initial membership.
func (an *analysis) findMemberships() {
	replaying := an.membersMidStartup() // the members that are replaying their log
	seen := map[fact.ID]int{}           // for each member, how many of an.memberships it has reported so far
	var replayed *membership
	for _, f := range an.facts {
		switch f.Kind {
		case fact.Started:
			replaying[f.Member] = true
		case fact.Published:
			replaying[f.Member] = false
		case fact.SwitchedConfig:
			now := membership{at: f.At, voters: f.Voters, learners: f.Learners, proof: f}
			switch {
			case f.Joint || len(f.Voters) == 0:
			case replaying[f.Member]:
				if len(an.memberships) == 0 {
					replayed = &now
				}
			default:
				from := seen[f.Member]
				if i := slices.IndexFunc(an.memberships[from:], now.equal); i >= 0 {
					seen[f.Member] = from + i + 1 // another member has already reported this change
					continue
				}
				an.memberships = append(an.memberships, now)
				seen[f.Member] = len(an.memberships)
			}
		}
	}
	if replayed != nil && !(len(an.memberships) > 0 && replayed.equal(an.memberships[0])) {
		replayed.at = an.start
		an.memberships = slices.Insert(an.memberships, 0, *replayed)
	}
	if len(an.memberships) == 0 {
		an.membershipsFromServerLines()
	}
}

// membersMidStartup returns the members whose logs begin in the middle of a process start: a "published"
// line comes without a newRaft line before it.
func (an *analysis) membersMidStartup() map[fact.ID]bool {
	all, known := map[fact.ID]bool{}, map[fact.ID]bool{}
	for _, f := range an.facts {
		if (f.Kind == fact.Started || f.Kind == fact.Published) && !known[f.Member] {
			known[f.Member], all[f.Member] = true, f.Kind == fact.Published
		}
	}
	return all
}

// membershipsFromServerLines finds the membership changes in logs before etcd 3.4, which lack raft's
// "switched to configuration" lines. It uses the server's lines about added, promoted and removed members.
// Every member logs each change, but repeats are easy to recognise, because ids are never reused.
func (an *analysis) membershipsFromServerLines() {
	replaying := an.membersMidStartup()
	known := map[fact.ID]bool{}        // the members that earlier lines mention
	changed := map[fact.ID]fact.Kind{} // each member's latest change; the kinds are ordered added < promoted < removed
	var changes []*fact.Fact
	now := an.membershipFromElections()
	for _, f := range an.facts {
		switch f.Kind {
		case fact.Started:
			replaying[f.Member] = true
		case fact.Published:
			replaying[f.Member] = false
		case fact.AddedMember, fact.PromotedMember, fact.RemovedMember:
			first := changed[f.Peer] == fact.None
			if f.Peer == 0 || replaying[f.Member] || changed[f.Peer] >= f.Kind || first && f.Kind == fact.AddedMember && known[f.Peer] {
				continue
			}
			if first { // A member's first change implies which role it had at the start of the logs.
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
	an.memberships = []membership{now}
	for _, f := range changes {
		now = now.apply(f)
		an.memberships = append(an.memberships, now)
	}
}

// apply returns the membership after a change.
func (m membership) apply(f *fact.Fact) membership {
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

func (m membership) without(id fact.ID) membership {
	is := func(other fact.ID) bool { return other == id }
	m.voters, m.learners = slices.DeleteFunc(slices.Clone(m.voters), is), slices.DeleteFunc(slices.Clone(m.learners), is)
	return m
}

// membershipFromElections returns a membership whose voters are the members that took part in
// elections.
func (an *analysis) membershipFromElections() membership {
	voters := map[fact.ID]bool{}
	for _, f := range an.facts {
		switch f.Kind {
		case fact.AskedForVote, fact.GotVote, fact.GotRefusal, fact.Voted, fact.RefusedVote, fact.LearnedLeader, fact.LostLeader:
			voters[f.Member], voters[f.Peer] = true, true
		}
	}
	delete(voters, 0)
	m := membership{at: an.start}
	for _, member := range an.members {
		if voters[member.id] {
			m.voters = append(m.voters, member.id)
		}
	}
	return m
}

// membershipAt returns the membership at a time.
func (an *analysis) membershipAt(at record.Time) membership {
	next, _ := slices.BinarySearchFunc(an.memberships, at+1, func(m membership, at record.Time) int { return cmp.Compare(m.at, at) })
	return an.memberships[max(next-1, 0)]
}

// wasRemoved reports whether a member no longer belongs to the cluster when the logs end.
func (an *analysis) wasRemoved(m *member) bool {
	last := an.memberships[len(an.memberships)-1]
	return len(an.memberships) > 1 && !last.has(m.id)
}

// absentVoters returns the absences of voters at a time.
func (an *analysis) absentVoters(at record.Time) (absent []*absence) {
	now := an.membershipAt(at)
	for _, a := range an.absences {
		if a.from <= at && (at < a.to || !a.returned) && slices.Contains(now.voters, a.member.id) {
			absent = append(absent, a)
		}
	}
	return absent
}
