package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// campaign is a series of elections or pre-votes in which one member stood, and got no majority.
type campaign struct {
	member   *member
	attempts []*fact.Fact // one line for each
	asked    []fact.ID    // the peers that it asked for their votes
	from, to record.Time
	ended    bool       // the member found a leader, or its log goes on without more attempts
	found    *fact.Fact // the line in which it found a leader; may be nil
}

// campaignPauseMax is the longest time between two attempts of one campaign. A member tries again within two election timeouts, so
// after a longer pause it had a leader, even if the lines about that are missing.
const campaignPauseMax = 30 * record.Second

// findCampaigns finds the campaign with which each member's log ends, and its longest other one.
func (an *analysis) findCampaigns() {
	for _, m := range an.members {
		var longest *campaign
		for _, c := range an.campaignsOf(m) {
			switch {
			case !c.ended:
				if an.isInVain(c) && !an.isDuringShutdown(c.from) {
					an.campaigns = append(an.campaigns, c)
				}
			case c.to-c.from > startDelayMax && len(c.attempts) > 2 && (longest == nil || c.to-c.from > longest.to-longest.from):
				longest = c
			}
		}
		if longest != nil {
			an.campaigns = append(an.campaigns, longest)
		}
	}
}

// isInVain reports whether a campaign that has not ended is more than an ordinary election, which the log cuts short.
func (an *analysis) isInVain(c *campaign) bool {
	if len(an.leaderships) > 0 {
		return len(c.attempts) > 2
	}
	if len(c.attempts) > 1 || len(c.asked) == 0 {
		return len(c.attempts) > 1
	}
	return !slices.ContainsFunc(an.silences(c), func(s silence) bool {
		return s.line == nil || !isConnectionFailure(s.line) && !(s.line.PreVote && s.line.Kind == fact.RefusedVote) || an.timeOf(s.line) < c.from
	})
}

// campaignsOf splits a member's attempts to be elected into campaigns.
func (an *analysis) campaignsOf(m *member) (all []*campaign) {
	var c *campaign
	var lines [fact.KindCount][]*fact.Fact // An excerpt may have only one of the lines that each attempt leaves.
	pauseMax := max(campaignPauseMax, 3*an.electionTimeout)
	for _, f := range m.facts {
		switch f.Kind {
		case fact.LearnedLeader, fact.ChangedLeader, fact.BecameLeader, fact.Published:
			if c != nil {
				c.ended, c.found, c.to, c = true, f, f.At, nil
			}
		case fact.StartedElection, fact.BecamePreCandidate, fact.BecameCandidate, fact.AskedForVote:
			if c != nil && f.At-c.to > pauseMax {
				c.ended, c = true, nil
			}
			if c == nil {
				c = &campaign{member: m, from: f.At}
				all = append(all, c)
				clear(lines[:])
			}
			if c.to = f.At; f.Kind == fact.AskedForVote && !slices.Contains(c.asked, f.Peer) {
				c.asked = append(c.asked, f.Peer)
			}
			same := lines[f.Kind]
			if len(same) > 0 && (same[0].Peer != f.Peer || same[0].PreVote != f.PreVote) {
				continue
			}
			if lines[f.Kind] = append(same, f); len(same) == len(c.attempts) {
				c.attempts = lines[f.Kind]
			}
		}
	}
	if r := an.leaderAt(an.end); c != nil && r != nil && r.from >= c.to && r.term >= c.attempts[len(c.attempts)-1].Term {
		c.ended = true // The member's log ends before an election that succeeded.
	}
	return all
}

// silence is what the logs show about a peer whose vote a candidate needed.
type silence struct {
	peer    fact.ID
	line    *fact.Fact // an answer to the request, or a connection that failed; nil if there is neither
	absence *absence   // the peer's process had ended; may be nil
}

// silences returns what became of a candidate's requests to each peer.
func (an *analysis) silences(c *campaign) (all []silence) {
	from, to := c.from-an.gracePeriod(), c.to+an.gracePeriod()
	if c.ended {
		to = c.to
	}
	failures, peers := map[fact.ID]*fact.Fact{}, slices.Clone(c.asked)
	if len(peers) == 0 {
		peers = slices.Clone(an.membershipAt(c.to).voters)
	}
	for _, f := range an.failedConnections()[c.member.id] {
		if at, best := an.timeOf(f), failures[f.Peer]; at >= from && at <= to && (best == nil || tells(f) >= tells(best)) {
			if failures[f.Peer] = f; len(c.asked) == 0 && !slices.Contains(peers, f.Peer) {
				peers = append(peers, f.Peer)
			}
		}
	}
	slices.SortFunc(peers, func(a, b fact.ID) int {
		return cmp.Or(cmp.Compare(slices.Index(an.members, an.byID[a]), slices.Index(an.members, an.byID[b])), cmp.Compare(a, b))
	})
	for _, id := range peers {
		if id == c.member.id {
			continue
		}
		s := silence{peer: id, line: failures[id], absence: an.absenceAt(an.byID[id], c.attempts[len(c.attempts)-1].At)}
		if answer := an.lastAnswer(c, id); answer != nil && (s.line == nil || an.timeOf(s.line) < answer.At) {
			s.line = answer
		}
		all = append(all, s)
	}
	return all
}

// tells rates how much a line says about the reason why a connection failed.
func tells(f *fact.Fact) int {
	switch {
	case namesObstacle(f):
		return 3
	case f.Fault == fact.FaultRefused || f.Fault == fact.FaultTimeout:
		return 2
	case f.Sign > 0:
		return 1
	}
	return 0
}

// lastAnswer returns the last line that shows what a peer made of a candidate's latest requests, or nil. It leaves out the attempt
// that may have won.
func (an *analysis) lastAnswer(c *campaign, peer fact.ID) (last *fact.Fact) {
	n := len(c.attempts)
	from, to := c.attempts[max(n-3, 0)].At, c.to+an.electionTimeout
	if c.ended {
		to = c.attempts[n-1].At - an.electionTimeout/2
	}
	for _, f := range factsBetween(an.facts, from, to) {
		switch f.Kind {
		case fact.GotVote, fact.GotRefusal:
			if f.Member == c.member.id && f.Peer == peer && (last == nil || last.Kind != fact.RefusedVote || f.Kind == fact.GotVote) {
				last = f
			}
		case fact.RefusedVote, fact.IgnoredVoteRequest:
			if f.Member == peer && f.Peer == c.member.id {
				last = f
			}
		}
	}
	return last
}

// failedConnections returns the lines about connections to a known peer that failed, by their writer.
func (an *analysis) failedConnections() map[fact.ID][]*fact.Fact {
	if an.failedByWriter != nil {
		return an.failedByWriter
	}
	all := map[fact.ID][]*fact.Fact{}
	an.failedByWriter = all
	for _, facts := range [][]*fact.Fact{an.facts, an.secondary} {
		for _, f := range facts {
			if f.Peer != 0 && isConnectionFailure(f) {
				all[f.Member] = append(all[f.Member], f)
			}
		}
	}
	return all
}

func isConnectionFailure(f *fact.Fact) bool {
	if f.Sign > 0 {
		return f.Cause().Peers != 0
	}
	return f.Fault != fact.FaultNone && (f.Kind == fact.Disconnected || f.Kind == fact.PeerInactive || f.Kind == fact.Unreachable || f.Kind == fact.PeerSymptom)
}

// namesObstacle reports whether a line says more than that a peer does not answer, such as that its certificate is wrong.
func namesObstacle(f *fact.Fact) bool {
	return f.Sign > 0 && f.Cause().Peers == cause.Obstructed
}

// addition is the addition of a voter that did not answer, and so cost the cluster its majority.
type addition struct {
	added    *fact.Fact // the line about the new member
	loss     *fact.Fact // the line in which the leader stepped down, or a follower lost it
	voters   int        // from then on; 0 if unknown
	repaired *leadership
}

// findCostlyAddition finds the last addition of a voter that cost the majority.
func (an *analysis) findCostlyAddition() {
	replayed := an.replayedChanges()
	heard := map[fact.ID]bool{}
	var added *fact.Fact
	for _, f := range an.facts {
		switch {
		case isContact(f):
			heard[f.Peer] = true
		case f.Kind == fact.AddedMember && !f.Learner && f.Peer != 0 && f.Peer != f.Member && !replayed[f]:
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

// absenceAt returns the absence of a member at a time, or nil.
func (an *analysis) absenceAt(m *member, at record.Time) *absence {
	for _, a := range an.absences {
		if a.member == m && a.from <= at && (at < a.to || !a.returned) {
			return a
		}
	}
	return nil
}

// leaderAfter returns the leadership that ended a campaign, or nil.
func (an *analysis) leaderAfter(c *campaign) *leadership {
	if r := an.leaderAt(c.to); c.ended && r != nil && r.from >= c.attempts[len(c.attempts)-1].At-an.electionTimeout {
		return r
	}
	return nil
}
