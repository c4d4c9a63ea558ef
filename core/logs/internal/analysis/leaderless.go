package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// LeaderlessPeriod is a period in which a running member knew no leader.
type LeaderlessPeriod struct {
	Member    *Member
	From, To  record.Time
	LostLine  *fact.Fact
	FoundLine *fact.Fact // the line in which the member learned of a leader again; nil if there is none

	// firstContact is when the member first heard from a peer again. Until then, its log cannot show
	// whether the peers had a leader.
	firstContact record.Time
}

// wasOutOfContact reports whether the member heard from no other member for longer than an election
// timeout.
func (l *LeaderlessPeriod) wasOutOfContact(timeout record.Time) bool {
	return l.firstContact-l.From > timeout
}

// findLeaderlessPeriods finds the periods in which each member's own log shows no leader.
func findLeaderlessPeriods(an *Cluster) {
	for _, m := range an.Members {
		var l *LeaderlessPeriod
		for _, f := range m.Facts {
			switch f.Kind {
			case fact.LostLeader:
				if l == nil {
					l = &LeaderlessPeriod{Member: m, From: f.At, LostLine: f, To: an.End, firstContact: an.End}
					an.Leaderless = append(an.Leaderless, l)
				}
			case fact.LearnedLeader, fact.ChangedLeader, fact.BecameLeader, fact.Started:
				if l != nil {
					l.To, l.FoundLine, l.firstContact = f.At, f, min(l.firstContact, f.At)
				}
				l = nil
			case fact.Voted, fact.RefusedVote, fact.IgnoredVoteRequest, fact.GotVote, fact.GotRefusal, fact.HeardHigherTerm, fact.IgnoredLowerTerm:
				if l != nil && f.Peer != m.ID {
					l.firstContact = min(l.firstContact, f.At)
				}
			}
		}
	}
	// A member without a leader keeps logging elections, so end the period where its log goes silent.
	for _, l := range an.Leaderless {
		if p := l.Member.processAtOrAfter(l.From); p != nil && p.To < l.To-an.silenceMax() {
			l.To = p.To
		}
	}
	slices.SortStableFunc(an.Leaderless, func(a, b *LeaderlessPeriod) int { return cmp.Compare(a.From, b.From) })
}

// IsIsolation reports whether a member knew no leader for more than an election timeout while the others had one.
func (an *Cluster) IsIsolation(l *LeaderlessPeriod) bool {
	return an.IsolationEnd(l)-l.From > an.ElectionTimeout
}

// IsolationEnd returns the end of the part of a leaderless period in which the other members still had a leader. It
// returns l.From if there is no such part.
func (an *Cluster) IsolationEnd(l *LeaderlessPeriod) record.Time {
	if isDuringShutdown(an, l.From) {
		return l.From
	}
	until := l.To
	for _, g := range gapsFrom(an, l.From) {
		if g.From > l.To {
			break
		}
		if g.From <= l.From && (l.From <= g.To || g.Before.Leader == l.Member) {
			return l.From // the other members had no leader either
		}
		until = min(until, max(g.From, l.From))
	}
	if r := an.LeaderAt(l.From); r == nil || !an.LeaderStayed(r, l) && !l.wasOutOfContact(an.ElectionTimeout) {
		return l.From
	}
	return until
}

// leaderlessStartingIn returns the leaderless periods that begin between two times.
func leaderlessStartingIn(an *Cluster, from, to record.Time) []*LeaderlessPeriod {
	return sliceBetween(an.Leaderless, from, to, func(l *LeaderlessPeriod) record.Time { return l.From })
}

// logReaches reports whether a member's log goes on until a time.
func logReaches(an *Cluster, m *Member, at record.Time) bool {
	return len(m.Processes) == 0 || m.Processes[len(m.Processes)-1].To >= at-an.ElectionTimeout
}

// LeaderStayed reports whether a leader kept its role while another member had lost it.
func (an *Cluster) LeaderStayed(r *Leadership, l *LeaderlessPeriod) bool {
	foundLeader := l.FoundLine != nil && l.FoundLine.Kind != fact.Started // A restart only repeats the term.
	inTouch := !l.wasOutOfContact(an.ElectionTimeout)
	switch {
	case r.Leader == l.Member, foundLeader && l.FoundLine.Term > r.Term && inTouch:
		return false
	case foundLeader && l.FoundLine.Term == r.Term:
		return true
	case inTouch && slices.ContainsFunc(FactsBetween(l.Member.Facts, l.From, l.To-an.ElectionTimeout), isVoteResponse):
		return false // Members that still hear from a leader would have ignored the vote requests.
	}
	return r.Leader.HasLog && (r.Ended != nil || r == an.Final || logReaches(an, r.Leader, l.To))
}

// IsStillCutOff reports whether a member hears from no leader when its log ends, although the others may have one.
func (an *Cluster) IsStillCutOff(m *Member) bool {
	lasts := func(l *LeaderlessPeriod) bool {
		return l.Member == m && l.FoundLine == nil && l.To == an.End && an.IsIsolation(l)
	}
	return an.End > 0 && slices.ContainsFunc(an.Leaderless, lasts) && absenceAt(an, m, an.End) == nil
}
