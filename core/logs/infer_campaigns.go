package logs

import (
	"cmp"
	"maps"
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
	silences []silence  // what became of its requests to each peer
}

// campaignFinder finds the campaigns in vain.
type campaignFinder struct {
	*analysis

	failed map[fact.ID][]*fact.Fact // see failedConnections
}

// campaignPauseMax is the longest time between two attempts of one campaign. A member tries again within two election timeouts, so
// after a longer pause it had a leader, even if the lines about that are missing.
const campaignPauseMax = 30 * record.Second

// findCampaigns finds the campaign with which each member's log ends, and its longest other one.
func (an campaignFinder) findCampaigns() {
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
	for _, c := range an.campaigns {
		c.silences = an.silences(c)
	}
}

// isInVain reports whether a campaign that has not ended is more than an ordinary election, which the log cuts short.
func (an campaignFinder) isInVain(c *campaign) bool {
	if len(an.leaderships) > 0 {
		return len(c.attempts) > 2
	}
	if len(c.attempts) > 1 || len(c.asked) == 0 {
		return len(c.attempts) > 1
	}
	return !slices.ContainsFunc(an.silences(c), func(s silence) bool {
		return s.line == nil || !isConnectionFailure(s.line) || an.timeOf(s.line) < c.from
	})
}

// campaignsOf splits a member's attempts to be elected into campaigns.
func (an campaignFinder) campaignsOf(m *member) (all []*campaign) {
	var c *campaign
	var lines [fact.KindCount][]*fact.Fact // An excerpt may have only one of the lines that each attempt leaves.
	pauseMax := max(campaignPauseMax, an.silenceMax())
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
func (an campaignFinder) silences(c *campaign) (all []silence) {
	from, to := c.from-an.gracePeriod(), c.to+an.gracePeriod()
	if c.ended {
		to = c.to
	}
	failures, peers := map[fact.ID]*fact.Fact{}, slices.Clone(c.asked)
	if len(peers) == 0 {
		peers = slices.Clone(an.membershipAt(c.to).voters)
	}
	for _, f := range an.failed[c.member.id] {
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
func (an campaignFinder) lastAnswer(c *campaign, peer fact.ID) (last *fact.Fact) {
	n := len(c.attempts)
	from, to := c.attempts[max(n-3, 0)].At, c.to+an.electionTimeout
	if c.ended {
		to = c.attempts[n-1].At - an.electionTimeout/2
	}
	for _, f := range factsBetween(an.facts, from, to) {
		switch f.Kind {
		case fact.GotVote, fact.GotRefusal:
			saysLess := f.Kind == fact.GotRefusal && last != nil && last.Kind == fact.RefusedVote // The peer's own line has the reason.
			if f.Member == c.member.id && f.Peer == peer && !saysLess {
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
	all := map[fact.ID][]*fact.Fact{}
	for _, facts := range [][]*fact.Fact{an.facts, an.secondary} {
		for _, f := range facts {
			if f.Peer != 0 && isConnectionFailure(f) {
				all[f.Member] = append(all[f.Member], f)
			}
		}
	}
	return all
}

func isConnectionFailure(f *fact.Fact) bool { return f.Sign > 0 && f.Cause().Peers != 0 }

// namesObstacle reports whether a line says more than that a peer does not answer, such as that its certificate is wrong.
func namesObstacle(f *fact.Fact) bool {
	return f.Sign > 0 && f.Cause().Peers == cause.Obstructed
}

// leaderAfter returns the leadership that ended a campaign, or nil.
func (an *analysis) leaderAfter(c *campaign) *leadership {
	if r := an.leaderAt(c.to); c.ended && r != nil && r.from >= c.attempts[len(c.attempts)-1].At-an.electionTimeout {
		return r
	}
	return nil
}

// silenceReason is why a candidate did not get a peer's vote, as far as raft's lines and the kind of a network error say it. Rows of
// the table of causes say more.
type silenceReason uint8

const (
	silenceStopped silenceReason = iota
	silenceRefused
	silenceTimedOut
	silenceObstacle // a row of the table of causes says why
	silenceIgnored
	silenceRejected
	silenceUnknown
	silenceVoted
)

// isAbsence reports whether the peer had stopped or was out of reach.
func (r silenceReason) isAbsence() bool {
	return r == silenceStopped || r == silenceRefused || r == silenceTimedOut
}

// reason returns why the peer did not vote for the candidate.
func (s silence) reason() silenceReason {
	f := cmp.Or(s.line, &fact.Fact{})
	switch {
	case f.Kind == fact.GotVote:
		return silenceVoted
	case f.Kind == fact.IgnoredVoteRequest:
		return silenceIgnored
	case f.Kind == fact.GotRefusal || f.Kind == fact.RefusedVote:
		return silenceRejected
	case namesObstacle(f):
		return silenceObstacle
	case s.absence != nil && (s.absence.last != nil || s.absence.ending == endOrderly) && !s.absence.timedOut():
		return silenceStopped
	case f.Fault == fact.FaultRefused:
		return silenceRefused
	case f.Fault == fact.FaultTimeout:
		return silenceTimedOut
	}
	return silenceUnknown
}

// peersBy returns the peers that did not vote for the candidate, by reason, and those reasons in order.
func (c *campaign) peersBy() (peers map[silenceReason][]fact.ID, reasons []silenceReason) {
	peers = map[silenceReason][]fact.ID{}
	for _, s := range c.silences {
		if reason := s.reason(); reason != silenceVoted {
			peers[reason] = append(peers[reason], s.peer)
		}
	}
	return peers, slices.Sorted(maps.Keys(peers))
}
