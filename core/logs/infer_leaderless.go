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
		if p := l.member.processUntil(l.from); p != nil && p.to < l.to-an.silenceMax() {
			l.to = p.to
		}
	}
	slices.SortStableFunc(an.leaderless, func(a, b *leaderlessPeriod) int { return cmp.Compare(a.from, b.from) })
}

// isIsolation reports whether a member knew no leader for more than an election timeout while the others had one.
func (an *analysis) isIsolation(l *leaderlessPeriod) bool {
	return an.isolationEnd(l)-l.from > an.electionTimeout
}

// isolationEnd returns the end of the part of a leaderless period in which the other members still had a
// leader. It returns l.from if there is no such part.
func (an *analysis) isolationEnd(l *leaderlessPeriod) record.Time {
	if an.isDuringShutdown(l.from) {
		return l.from
	}
	until := l.to
	for _, g := range an.gapsFrom(l.from) {
		if g.from > l.to {
			break
		}
		if g.from <= l.from && (l.from <= g.to || g.before.leader == l.member) {
			return l.from // the other members had no leader either
		}
		until = min(until, max(g.from, l.from))
	}
	if r := an.leaderAt(l.from); r == nil || !an.leaderStayed(r, l) && !l.wasIsolated(an.electionTimeout) {
		return l.from
	}
	return until
}

// leaderlessStartingIn returns the leaderless periods that begin between two times.
func (an *analysis) leaderlessStartingIn(from, to record.Time) []*leaderlessPeriod {
	return sliceBetween(an.leaderless, from, to, func(l *leaderlessPeriod) record.Time { return l.from })
}

// logReaches reports whether a member's log goes on until a time.
func (an *analysis) logReaches(m *member, at record.Time) bool {
	return len(m.processes) == 0 || m.processes[len(m.processes)-1].to >= at-an.electionTimeout
}

// leaderStayed reports whether a leader kept its role while another member had lost it.
func (an *analysis) leaderStayed(r *leadership, l *leaderlessPeriod) bool {
	foundLeader := l.foundLine != nil && l.foundLine.Kind != fact.Started // A restart only repeats the term.
	inTouch := !l.wasIsolated(an.electionTimeout)
	switch {
	case r.leader == l.member, foundLeader && l.foundLine.Term > r.term && inTouch:
		return false
	case foundLeader && l.foundLine.Term == r.term:
		return true
	case inTouch && slices.ContainsFunc(factsBetween(l.member.facts, l.from, l.to-an.electionTimeout), isAnswer):
		return false // Members that hear a leader don't answer a candidate.
	}
	return r.leader.hasLog && (r.ended != nil || r == an.final || an.logReaches(r.leader, l.to))
}

// wasProbablyCutOff reports whether a member heard from nobody for long, although its peers ran and had a leader.
func (an *analysis) wasProbablyCutOff(l *leaderlessPeriod) bool {
	if !l.wasIsolated(an.longestTimeout()) || l.lostLine.Peer == l.member.id || len(an.absentVoters(l.from)) > 0 {
		return false
	}
	foundAnother := l.foundLine != nil && l.foundLine.Kind == fact.LearnedLeader && l.foundLine.Peer != l.member.id
	return foundAnother || an.leaderStayed(an.leaderAt(l.from), l)
}

// isStillCutOff reports whether a member hears from no leader when its log ends, although the others may have one.
func (an *analysis) isStillCutOff(m *member) bool {
	lasts := func(l *leaderlessPeriod) bool {
		return l.member == m && l.foundLine == nil && l.to == an.end && an.isIsolation(l)
	}
	return an.end > 0 && slices.ContainsFunc(an.leaderless, lasts) && an.absenceAt(m, an.end) == nil
}
