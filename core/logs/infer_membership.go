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

// membershipFinder finds the changes of the membership.
type membershipFinder struct{ *analysis }

// findMemberships finds the membership changes. Replayed changes are ignored, except that the last one gives the initial membership.
func (an membershipFinder) findMemberships() {
	replayed := replayedChanges(an.facts)
	seen := map[fact.ID]int{}          // for each member, how many of an.memberships it has reported so far
	latest := map[fact.ID]*fact.Fact{} // the last membership that each member has replayed
	var complete, partial *fact.Fact
	var forced []*fact.Fact
	for _, f := range an.facts {
		switch {
		case f.Kind == fact.ForcedRestart && f.Member != 0: // Its replay ends with removals that have not happened before.
			forced = append(forced, f)
		case f.Kind == fact.Published && len(an.memberships) == 0 && forced == nil:
			complete = cmp.Or(latest[f.Member], complete)
		case f.Kind != fact.SwitchedConfig || f.Joint || len(f.Voters) == 0:
		case replayed[f]:
			if latest[f.Member] = f; partial == nil || len(f.Voters) >= len(partial.Voters) {
				partial = f
			}
		default:
			if len(an.memberships) == 0 && forced == nil {
				complete = cmp.Or(latest[f.Member], complete)
			}
			now, from := membershipOf(f, f.At), seen[f.Member]
			if i := slices.IndexFunc(an.memberships[from:], now.equal); i >= 0 {
				seen[f.Member] = from + i + 1 // another member has already reported this change
				continue
			}
			an.memberships = append(an.memberships, now)
			seen[f.Member] = len(an.memberships)
		}
	}
	if len(forced) > 0 && len(an.memberships) > 0 && forced[0].At < an.memberships[0].at {
		complete = cmp.Or(complete, partial)
	}
	an.knowsVoters = true
	switch {
	case complete != nil && (len(an.memberships) == 0 || !membershipOf(complete, 0).equal(an.memberships[0])):
		an.memberships = slices.Insert(an.memberships, 0, membershipOf(complete, an.start))
	case len(an.memberships) > 0:
	case partial != nil: // The logs may end before the replay does.
		now := membershipOf(partial, an.start)
		for _, id := range an.membershipFromElections().voters {
			if !now.has(id) {
				now.voters = append(slices.Clip(now.voters), id)
			}
		}
		an.memberships = []membership{now}
		an.knowsVoters = slices.ContainsFunc(factsBetween(an.facts, partial.At, an.end), func(f *fact.Fact) bool {
			return f.Member == partial.Member && (f.At > partial.At+an.electionTimeout/2 || f.Kind == fact.AskedForVote || f.Kind == fact.BecameLeader)
		})
	default:
		an.membershipsFromServerLines(replayed)
		an.knowsVoters = slices.ContainsFunc(an.facts, func(f *fact.Fact) bool { return f.Kind == fact.AskedForVote || f.Kind == fact.BecameLeader })
	}
	for _, f := range forced {
		an.dropOtherMembers(f)
	}
}

// dropOtherMembers adds the change that a start with --force-new-cluster makes.
func (an membershipFinder) dropOtherMembers(start *fact.Fact) {
	before, alone := an.membershipAt(start.At), membership{at: start.At, voters: []fact.ID{start.Member}, proof: start}
	if before.equal(alone) {
		return
	}
	next := len(an.memberships)
	for ; next > 1 && an.memberships[next-1].at > start.At; next-- {
		later := &an.memberships[next-1]
		for _, id := range slices.Concat(before.voters, before.learners) {
			if id != start.Member && later.proof.Kind != fact.SwitchedConfig { // Only raft's line lists the members itself.
				*later = later.without(id)
			}
		}
	}
	an.memberships = slices.Insert(an.memberships, next, alone)
}

// isForced reports whether a membership results from --force-new-cluster.
func (m membership) isForced() bool { return m.proof != nil && m.proof.Kind == fact.ForcedRestart }

func membershipOf(f *fact.Fact, at record.Time) membership {
	return membership{at: at, voters: f.Voters, learners: f.Learners, proof: f}
}

// replayMax is how long a process takes at most to log the old changes, once it has begun to.
const replayMax = 3 * record.Second

// replayedChanges returns the lines about changes of the membership that are memories, not events. A starting process logs its
// old changes again, with new timestamps, until it logs "published local member". A log may also begin in the middle of that.
func replayedChanges(facts []*fact.Fact) map[*fact.Fact]bool {
	type part struct {
		member fact.ID
		stream int
	}
	type state struct {
		from             record.Time
		known, replaying bool
		early            []*fact.Fact // the changes before the first line that shows whether the process is starting
	}
	all, parts := map[*fact.Fact]bool{}, map[part]*state{}
	settle := func(s *state, replayedUntil record.Time) {
		for _, f := range s.early {
			all[f] = f.At <= replayedUntil
		}
		s.known, s.early = true, nil
	}
	for _, f := range facts {
		s := parts[part{f.Member, f.Stream}]
		if s == nil {
			s = &state{from: f.At}
			parts[part{f.Member, f.Stream}] = s
		}
		switch f.Kind {
		case fact.Launched, fact.Started:
			settle(s, s.from+replayMax)
			s.replaying = true
		case fact.Published:
			settle(s, f.At)
			s.replaying = false
		case fact.LearnedLeader:
			settle(s, s.from+replayMax)
			s.known = f.At > s.from+replayMax || s.replaying
		case fact.LostQuorum:
			if len(s.early) <= 2 { // It has led since before its log begins, and these are the lines of one change.
				settle(s, -1)
			}
		case fact.SwitchedConfig, fact.AddedMember, fact.PromotedMember, fact.RemovedMember:
			if all[f] = s.replaying; !s.known {
				s.early = append(s.early, f)
			}
		}
	}
	for _, s := range parts {
		settle(s, s.from+replayMax)
	}
	return all
}

// membershipsFromServerLines finds the membership changes in logs before etcd 3.4, which lack raft's
// "switched to configuration" lines. It uses the server's lines about added, promoted and removed members.
// Every member logs each change, but repeats are easy to recognise, because ids are never reused.
func (an membershipFinder) membershipsFromServerLines(replayed map[*fact.Fact]bool) {
	known := map[fact.ID]bool{}        // the members that earlier lines mention
	changed := map[fact.ID]fact.Kind{} // each member's latest change; the kinds are ordered added < promoted < removed
	var changes []*fact.Fact
	now := an.membershipFromElections()
	for _, f := range an.facts {
		switch f.Kind {
		case fact.AddedMember, fact.PromotedMember, fact.RemovedMember:
			if an.isMixed() { // It doesn't show who is starting, and so repeats old changes.
				continue
			}
			first := changed[f.Peer] == fact.None
			isRepeat := changed[f.Peer] >= f.Kind || first && f.Kind == fact.AddedMember && known[f.Peer]
			if f.Peer == 0 || replayed[f] || isRepeat {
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
func (an membershipFinder) membershipFromElections() membership {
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

// wasRemoved reports whether a member belonged to the cluster, but doesn't when the logs end.
func (an *analysis) wasRemoved(m *member) bool {
	has := func(at membership) bool { return at.has(m.id) }
	return !has(an.memberships[len(an.memberships)-1]) && slices.ContainsFunc(an.memberships, has)
}

// wasAddedBetween reports whether a member was added to the cluster between two times.
func (an *analysis) wasAddedBetween(m *member, from, to record.Time) bool {
	return !an.membershipAt(from).has(m.id) && an.membershipAt(to).has(m.id)
}
