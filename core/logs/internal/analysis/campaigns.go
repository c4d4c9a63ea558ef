package analysis

import (
	"cmp"
	"maps"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// Campaign is a series of elections or pre-votes that one member started without winning a majority.
type Campaign struct {
	Member   *Member
	Attempts []*fact.Fact // one line for each attempt
	Asked    []fact.ID    // the peers that it asked for their votes
	From, To record.Time
	Ended    bool       // the member found a leader, or its log goes on without more attempts
	Found    *fact.Fact // the line in which it found a leader; may be nil
	Silences []Silence  // how each peer responded to its vote requests, if at all
}

// campaignPauseMax is the longest time between two attempts of one campaign. A member tries again within two election timeouts, so
// after a longer pause it had a leader, even if the lines about that are missing.
const campaignPauseMax = 30 * record.Second

// findCampaigns finds up to two campaigns for each member: one that is still failing when its log ends, and the longest
// one that has ended.
func findCampaigns(an *Cluster) {
	failed := failedConnections(an)
	for _, m := range an.Members {
		var longest *Campaign
		for _, c := range campaignsOf(an, m) {
			switch {
			case !c.Ended:
				if isFailing(an, c, failed[m.ID]) && !isDuringShutdown(an, c.From) {
					an.Campaigns = append(an.Campaigns, c)
				}
			case c.To-c.From > startDelayMax && len(c.Attempts) > 2 && (longest == nil || c.To-c.From > longest.To-longest.From):
				longest = c
			}
		}
		if longest != nil {
			an.Campaigns = append(an.Campaigns, longest)
		}
	}
	for _, c := range an.Campaigns {
		c.Silences = silences(an, c, failed[c.Member.ID])
	}
}

// isFailing reports whether an unfinished campaign is really failing. Otherwise it may be an ordinary election, and the
// log just ends before the result.
func isFailing(an *Cluster, c *Campaign, failed []*fact.Fact) bool {
	if len(an.Leaderships) > 0 {
		return len(c.Attempts) > 2
	}
	if len(c.Attempts) > 1 || len(c.Asked) == 0 {
		return len(c.Attempts) > 1
	}
	return !slices.ContainsFunc(silences(an, c, failed), func(s Silence) bool {
		return s.Line == nil || !isConnectionFailure(s.Line) || an.TimeOf(s.Line) < c.From
	})
}

// campaignsOf splits a member's attempts to be elected into campaigns.
func campaignsOf(an *Cluster, m *Member) (all []*Campaign) {
	var c *Campaign
	// An attempt logs several kinds of lines. A filtered log may lack some, so count the most frequent kind.
	var lines [fact.KindCount][]*fact.Fact
	pauseMax := max(campaignPauseMax, an.silenceMax())
	for _, f := range m.Facts {
		switch f.Kind {
		case fact.LearnedLeader, fact.ChangedLeader, fact.BecameLeader, fact.Published:
			if c != nil {
				c.Ended, c.Found, c.To, c = true, f, f.At, nil
			}
		case fact.StartedElection, fact.BecamePreCandidate, fact.BecameCandidate, fact.AskedForVote:
			if c != nil && f.At-c.To > pauseMax {
				c.Ended, c = true, nil
			}
			if c == nil {
				c = &Campaign{Member: m, From: f.At}
				all = append(all, c)
				clear(lines[:])
			}
			if c.To = f.At; f.Kind == fact.AskedForVote && !slices.Contains(c.Asked, f.Peer) {
				c.Asked = append(c.Asked, f.Peer)
			}
			same := lines[f.Kind]
			if len(same) > 0 && (same[0].Peer != f.Peer || same[0].PreVote != f.PreVote) {
				continue
			}
			if lines[f.Kind] = append(same, f); len(same) == len(c.Attempts) {
				c.Attempts = lines[f.Kind]
			}
		}
	}
	if r := an.LeaderAt(an.End); c != nil && r != nil && r.From >= c.To && r.Term >= c.Attempts[len(c.Attempts)-1].Term {
		c.Ended = true // The member's log ends before an election that succeeded.
	}
	return all
}

// Silence describes what happened to the vote requests that a candidate sent to one peer. Despite the name, the peer
// may have answered.
type Silence struct {
	Peer    fact.ID
	Line    *fact.Fact // an answer to the request, or a connection that failed; nil if there is neither
	Absence *Absence   // the peer's process had ended; may be nil
}

// silences returns a Silence for each of the candidate's peers. failed lists the candidate's failed connections.
func silences(an *Cluster, c *Campaign, failed []*fact.Fact) (all []Silence) {
	from, to := c.From-an.GracePeriod(), c.To+an.GracePeriod()
	if c.Ended {
		to = c.To
	}
	failures, peers := map[fact.ID]*fact.Fact{}, slices.Clone(c.Asked)
	if len(peers) == 0 {
		peers = slices.Clone(an.MembershipAt(c.To).Voters)
	}
	for _, f := range failed {
		if at, best := an.TimeOf(f), failures[f.Peer]; at >= from && at <= to && (best == nil || detailLevel(f) >= detailLevel(best)) {
			if failures[f.Peer] = f; len(c.Asked) == 0 && !slices.Contains(peers, f.Peer) {
				peers = append(peers, f.Peer)
			}
		}
	}
	slices.SortFunc(peers, func(a, b fact.ID) int {
		return cmp.Or(cmp.Compare(slices.Index(an.Members, an.ByID[a]), slices.Index(an.Members, an.ByID[b])), cmp.Compare(a, b))
	})
	for _, id := range peers {
		if id == c.Member.ID {
			continue
		}
		s := Silence{Peer: id, Line: failures[id], Absence: absenceAt(an, an.ByID[id], c.Attempts[len(c.Attempts)-1].At)}
		if answer := lastAnswer(an, c, id); answer != nil && (s.Line == nil || an.TimeOf(s.Line) < answer.At) {
			s.Line = answer
		}
		all = append(all, s)
	}
	return all
}

// detailLevel rates how much a line says about the reason why a connection failed.
func detailLevel(f *fact.Fact) int {
	switch {
	case namesObstacle(f):
		return 3
	case f.Fault == fact.FaultRefused || f.Fault == fact.FaultTimeout:
		return 2
	}
	return 1
}

// lastAnswer returns the last line that shows a peer granting, refusing or ignoring one of a candidate's latest vote
// requests, or nil. If the campaign has ended, it skips the final attempt, which may have succeeded.
func lastAnswer(an *Cluster, c *Campaign, peer fact.ID) (last *fact.Fact) {
	n := len(c.Attempts)
	from, to := c.Attempts[max(n-3, 0)].At, c.To+an.ElectionTimeout
	if c.Ended {
		to = c.Attempts[n-1].At - an.ElectionTimeout/2
	}
	for _, f := range FactsBetween(an.Facts, from, to) {
		switch f.Kind {
		case fact.GotVote, fact.GotRefusal:
			saysLess := f.Kind == fact.GotRefusal && last != nil && last.Kind == fact.RefusedVote // The peer's own line has the reason.
			if f.Member == c.Member.ID && f.Peer == peer && !saysLess {
				last = f
			}
		case fact.RefusedVote, fact.IgnoredVoteRequest:
			if f.Member == peer && f.Peer == c.Member.ID {
				last = f
			}
		}
	}
	return last
}

// failedConnections returns the lines about connections to a known peer that failed, by their writer.
func failedConnections(an *Cluster) map[fact.ID][]*fact.Fact {
	all := map[fact.ID][]*fact.Fact{}
	for _, f := range slices.Concat(an.Facts, an.secondary) {
		if f.Peer != 0 && isConnectionFailure(f) {
			all[f.Member] = append(all[f.Member], f)
		}
	}
	return all
}

func isConnectionFailure(f *fact.Fact) bool { return f.Sign > 0 && f.Cause().Peers != 0 }

// namesObstacle reports whether a line says more than that a peer does not answer, such as that its certificate is wrong.
func namesObstacle(f *fact.Fact) bool {
	return f.Sign > 0 && f.Cause().Peers == cause.Obstructed
}

// SilenceReason is why a candidate did not get a peer's vote, judging by raft's messages and the type of network error.
type SilenceReason uint8

const (
	SilenceStopped SilenceReason = iota
	SilenceRefused
	SilenceTimedOut
	SilenceObstacle // a known cause, such as a bad certificate, blocks the connection
	SilenceIgnored
	SilenceRejected
	SilenceUnknown
	SilenceVoted
)

// IsAbsence reports whether the peer had stopped or was out of reach.
func (r SilenceReason) IsAbsence() bool {
	return r == SilenceStopped || r == SilenceRefused || r == SilenceTimedOut
}

// Reason returns why the peer did not vote for the candidate.
func (s Silence) Reason() SilenceReason {
	f := cmp.Or(s.Line, &fact.Fact{})
	switch {
	case f.Kind == fact.GotVote:
		return SilenceVoted
	case f.Kind == fact.IgnoredVoteRequest:
		return SilenceIgnored
	case f.Kind == fact.GotRefusal || f.Kind == fact.RefusedVote:
		return SilenceRejected
	case namesObstacle(f):
		return SilenceObstacle
	case s.Absence != nil && (s.Absence.Last != nil || s.Absence.Ending == EndOrderly) && !s.Absence.TimedOut():
		return SilenceStopped
	case f.Fault == fact.FaultRefused:
		return SilenceRefused
	case f.Fault == fact.FaultTimeout:
		return SilenceTimedOut
	}
	return SilenceUnknown
}

// LackedQuorum reports whether so many peers failed to answer a candidate that the rest could not have elected it. A
// peer that rejected or ignored the request was within reach, so it doesn't count.
func (an *Cluster) LackedQuorum(c *Campaign) bool {
	silent := Filter(c.Silences, func(s Silence) bool {
		return s.Reason().IsAbsence() || s.Reason() == SilenceObstacle || s.Reason() == SilenceUnknown
	})
	known := an.MembershipAt(c.To).Voters
	voters := max(len(c.Silences)+1, len(known))
	if len(c.Asked) == 0 { // Then the peers may include learners and removed members.
		voters, silent = len(known), Filter(silent, func(s Silence) bool { return slices.Contains(known, s.Peer) })
	}
	return (an.KnowsVoters || len(c.Asked) > 0) && voters-len(silent) <= voters/2
}

// PeersByReason returns the peers that did not vote for the candidate, by reason, and those reasons in order.
func (c *Campaign) PeersByReason() (peers map[SilenceReason][]fact.ID, reasons []SilenceReason) {
	peers = map[SilenceReason][]fact.ID{}
	for _, s := range c.Silences {
		if reason := s.Reason(); reason != SilenceVoted {
			peers[reason] = append(peers[reason], s.Peer)
		}
	}
	return peers, slices.Sorted(maps.Keys(peers))
}
