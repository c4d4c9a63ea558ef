package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// leaderlessPeriod is a period in which a running member knew no leader.
type leaderlessPeriod struct {
	member    *member
	from, to  record.Time
	lostLine  *fact.Fact
	foundLine *fact.Fact // the line in which the member learned of a leader again; nil if there is none

	// firstContact is when the member first heard from a peer again. Until then, its log cannot show
	// whether the peers had a leader.
	firstContact record.Time
}

// wasIsolated reports whether the member heard from no other member for longer than an election
// timeout.
func (l *leaderlessPeriod) wasIsolated(timeout record.Time) bool {
	return l.firstContact-l.from > timeout
}

// silenceMax is the number of election timeouts within which a member without a leader stands for election, and so writes a line.
const silenceMax = 3

// findLeaderlessPeriods finds the periods in which each member's own log shows no leader.
func (an *analysis) findLeaderlessPeriods() {
	for _, m := range an.members {
		var l *leaderlessPeriod
		for _, f := range m.facts {
			switch f.Kind {
			case fact.LostLeader:
				if l == nil {
					l = &leaderlessPeriod{member: m, from: f.At, lostLine: f, to: an.end, firstContact: an.end}
					an.leaderless = append(an.leaderless, l)
				}
				continue
			case fact.LearnedLeader, fact.ChangedLeader, fact.BecameLeader, fact.Started:
				if l != nil {
					l.to, l.foundLine, l.firstContact = f.At, f, min(l.firstContact, f.At)
				}
				l = nil
			case fact.Voted, fact.RefusedVote, fact.IgnoredVoteRequest, fact.GotVote, fact.GotRefusal, fact.HeardHigherTerm, fact.IgnoredLowerTerm:
				if l != nil && f.Peer != m.id {
					l.firstContact = min(l.firstContact, f.At)
				}
			}
		}
	}
	for _, l := range an.leaderless { // A member without a leader logs all the time, so a silence is no part of the period.
		if p := l.member.processUntil(l.from); p != nil && p.to < l.to-silenceMax*an.electionTimeout {
			l.to = p.to
		}
	}
	slices.SortStableFunc(an.leaderless, func(a, b *leaderlessPeriod) int { return cmp.Compare(a.from, b.from) })
}
