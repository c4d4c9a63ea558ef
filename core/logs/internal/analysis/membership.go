package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// Membership is the set of voters and learners from a given time on.
type Membership struct {
	At               record.Time
	Voters, Learners []fact.ID
	Proof            *fact.Fact
}

func (m Membership) Quorum() int { return len(m.Voters)/2 + 1 }

func (m Membership) has(id fact.ID) bool {
	return slices.Contains(m.Voters, id) || slices.Contains(m.Learners, id)
}

func (m Membership) equal(o Membership) bool {
	return slices.Equal(m.Voters, o.Voters) && slices.Equal(m.Learners, o.Learners)
}

// findMemberships finds the membership changes. Changes that a starting process replays (see replayedChanges) are not
// new, but the last of them gives the initial membership.
func findMemberships(an *Cluster) {
	replayed := replayedChanges(an.Facts)
	seen := map[fact.ID]int{}          // for each member, how many of an.Memberships it has reported so far
	latest := map[fact.ID]*fact.Fact{} // the last membership that each member has replayed
	var complete, partial *fact.Fact
	var forced []*fact.Fact
	for _, f := range an.Facts {
		switch {
		// A forced restart appends new removals to the changes that it replays.
		case f.Kind == fact.ForcedRestart && f.Member != 0:
			forced = append(forced, f)
		case f.Kind == fact.Published && len(an.Memberships) == 0 && forced == nil:
			complete = cmp.Or(latest[f.Member], complete)
		case f.Kind != fact.SwitchedConfig || f.Joint || len(f.Voters) == 0:
		case replayed[f]:
			if latest[f.Member] = f; partial == nil || len(f.Voters) >= len(partial.Voters) {
				partial = f
			}
		default:
			if len(an.Memberships) == 0 && forced == nil {
				complete = cmp.Or(latest[f.Member], complete)
			}
			now, from := membershipOf(f, f.At), seen[f.Member]
			if i := slices.IndexFunc(an.Memberships[from:], now.equal); i >= 0 {
				seen[f.Member] = from + i + 1 // another member has already reported this change
				continue
			}
			an.Memberships = append(an.Memberships, now)
			seen[f.Member] = len(an.Memberships)
		}
	}
	if len(forced) > 0 && len(an.Memberships) > 0 && forced[0].At < an.Memberships[0].At {
		complete = cmp.Or(complete, partial)
	}
	an.KnowsVoters = true
	switch {
	case complete != nil && (len(an.Memberships) == 0 || !membershipOf(complete, 0).equal(an.Memberships[0])):
		an.Memberships = slices.Insert(an.Memberships, 0, membershipOf(complete, an.Start))
	case len(an.Memberships) > 0:
	case partial != nil: // The logs may end before the replay does.
		now := membershipOf(partial, an.Start)
		for _, id := range membershipFromElections(an).Voters {
			if !now.has(id) {
				now.Voters = append(slices.Clip(now.Voters), id)
			}
		}
		an.Memberships = []Membership{now}
		an.KnowsVoters = slices.ContainsFunc(FactsBetween(an.Facts, partial.At, an.End), func(f *fact.Fact) bool {
			return f.Member == partial.Member && (f.At > partial.At+an.ElectionTimeout/2 || f.Kind == fact.AskedForVote || f.Kind == fact.BecameLeader)
		})
	default:
		membershipsFromServerLines(an, replayed)
		an.KnowsVoters = slices.ContainsFunc(an.Facts, func(f *fact.Fact) bool { return f.Kind == fact.AskedForVote || f.Kind == fact.BecameLeader })
	}
	for _, f := range forced {
		dropOtherMembers(an, f)
	}
}

// dropOtherMembers adds the change that a start with --force-new-cluster makes.
func dropOtherMembers(an *Cluster, start *fact.Fact) {
	before, alone := an.MembershipAt(start.At), Membership{At: start.At, Voters: []fact.ID{start.Member}, Proof: start}
	if before.equal(alone) {
		return
	}
	next := len(an.Memberships)
	for ; next > 1 && an.Memberships[next-1].At > start.At; next-- {
		later := &an.Memberships[next-1]
		for _, id := range slices.Concat(before.Voters, before.Learners) {
			// A SwitchedConfig line lists all members itself. Other memberships were derived from the previous one, and
			// still contain the dropped members.
			if id != start.Member && later.Proof.Kind != fact.SwitchedConfig {
				*later = later.without(id)
			}
		}
	}
	an.Memberships = slices.Insert(an.Memberships, next, alone)
}

// IsForced reports whether a membership results from --force-new-cluster.
func (m Membership) IsForced() bool { return m.Proof != nil && m.Proof.Kind == fact.ForcedRestart }

func membershipOf(f *fact.Fact, at record.Time) Membership {
	return Membership{At: at, Voters: f.Voters, Learners: f.Learners, Proof: f}
}

// replayMax is the longest time that a starting process takes to replay its old membership changes.
const replayMax = 3 * record.Second

// replayedChanges returns the lines about membership changes that only replay old changes. A starting process logs its
// old changes again, with new timestamps, until it logs "published local member". A log may also begin in the middle of
// a replay.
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
			// The member was already leader, so it is not starting. One real change logs up to two lines.
			if len(s.early) <= 2 {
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
func membershipsFromServerLines(an *Cluster, replayed map[*fact.Fact]bool) {
	known := map[fact.ID]bool{}        // the members that earlier lines mention
	changed := map[fact.ID]fact.Kind{} // each member's latest change; the kinds are ordered added < promoted < removed
	var changes []*fact.Fact
	now := membershipFromElections(an)
	for _, f := range an.Facts {
		switch f.Kind {
		case fact.AddedMember, fact.PromotedMember, fact.RemovedMember:
			if an.IsMixed() { // A mixed stream doesn't show who is starting, so any change may be a replay.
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
					now.Learners = append(now.Learners, f.Peer)
				case fact.RemovedMember:
					now.Voters = append(now.Voters, f.Peer)
				}
			}
			changed[f.Peer] = f.Kind
			changes = append(changes, f)
		default:
			known[f.Member], known[f.Peer] = true, true
		}
	}
	an.Memberships = []Membership{now}
	for _, f := range changes {
		now = now.apply(f)
		an.Memberships = append(an.Memberships, now)
	}
}

// apply returns the membership after a change.
func (m Membership) apply(f *fact.Fact) Membership {
	next := m.without(f.Peer)
	next.At, next.Proof = f.At, f
	switch {
	case f.Kind == fact.AddedMember && f.Learner:
		next.Learners = append(next.Learners, f.Peer)
	case f.Kind != fact.RemovedMember:
		next.Voters = append(next.Voters, f.Peer)
	}
	return next
}

func (m Membership) without(id fact.ID) Membership {
	is := func(other fact.ID) bool { return other == id }
	m.Voters, m.Learners = slices.DeleteFunc(slices.Clone(m.Voters), is), slices.DeleteFunc(slices.Clone(m.Learners), is)
	return m
}

// membershipFromElections returns a membership whose voters are the members that took part in
// elections.
func membershipFromElections(an *Cluster) Membership {
	voters := map[fact.ID]bool{}
	for _, f := range an.Facts {
		switch f.Kind {
		case fact.AskedForVote, fact.GotVote, fact.GotRefusal, fact.Voted, fact.RefusedVote, fact.LearnedLeader, fact.LostLeader:
			voters[f.Member], voters[f.Peer] = true, true
		}
	}
	m := Membership{At: an.Start}
	for _, member := range an.Members {
		if voters[member.ID] {
			m.Voters = append(m.Voters, member.ID)
		}
	}
	return m
}

// MembershipAt returns the membership at a time.
func (an *Cluster) MembershipAt(at record.Time) Membership {
	next, _ := slices.BinarySearchFunc(an.Memberships, at+1, func(m Membership, at record.Time) int { return cmp.Compare(m.At, at) })
	return an.Memberships[max(next-1, 0)]
}

// WasRemoved reports whether a member belonged to the cluster, but doesn't when the logs end.
func (an *Cluster) WasRemoved(m *Member) bool {
	has := func(at Membership) bool { return at.has(m.ID) }
	return !has(an.Memberships[len(an.Memberships)-1]) && slices.ContainsFunc(an.Memberships, has)
}

// wasAddedBetween reports whether a member was added to the cluster between two times.
func wasAddedBetween(an *Cluster, m *Member, from, to record.Time) bool {
	return !an.MembershipAt(from).has(m.ID) && an.MembershipAt(to).has(m.ID)
}
