package analysis

import (
	"cmp"
	"math"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// LeaderGap is a period without a working leader: either there was none, or the leader could not make
// progress.
type LeaderGap struct {
	Before, After *Leadership // After is nil if no leader follows in the logs
	From, To      record.Time
	Cause         GapCause
	Disruptor     *Member      // the member whose higher term deposed the leader, or probably did
	MissedBy      *Member      // a member that learned of the new leader late, if its log is the only evidence; may be the old leader
	Absences      []*Absence   // the leader's absence, or the absences that cost it the majority
	Decisive      []*Absence   // for CauseNoQuorum, the shortest prefix of Absences that leaves no majority
	Evidence      []*fact.Fact // the lines that show the cause
	Stall         record.Time  // how long the leader's disk or process froze
	Failed        []*Candidacy // the candidacies that failed
	Coarse        bool         // From or To has a resolution of only one second
	Planned       bool         // the gap is a part of the shutdown with which the logs end
	EndedEarlier  bool         // the gap may have ended at some unknown time before To
	BeganEarlier  bool         // the gap began at some unknown time before From
}

// Length returns how long there was no leader.
func (g *LeaderGap) Length() record.Time { return max(g.To-g.From, 0) }

// HasUnknownStart reports whether the leader may have been lost later than From.
func (g *LeaderGap) HasUnknownStart() bool {
	return g.Cause == CauseStopped && g.Absences[0].HasUnknownStart() && !g.BeganEarlier
}

// LikelyCause returns the cause, or the most likely one if it is unknown.
func (g *LeaderGap) LikelyCause() GapCause {
	if g.Cause == CauseUnknown && g.Disruptor != nil {
		return CauseHigherTerm
	}
	return g.Cause
}

// GapCause is the reason why a leader was lost.
type GapCause uint8

const (
	CauseUnknown     GapCause = iota
	CauseTransfer             // a leadership transfer
	CauseStopped              // the leader's process ended
	CauseNoQuorum             // the leader could not reach a majority
	CauseHigherTerm           // a member with a higher term came back
	CauseDisk                 // the leader's disk did not finish a write
	CausePause                // the leader's process froze
	CauseUnreachable          // the leader's messages did not arrive
)

// findGaps finds the periods without a working leader, and their causes.
func findGaps(an *Cluster) {
	for i, r := range an.Leaderships {
		g, nextTerm := &LeaderGap{Before: r, To: an.End}, uint64(math.MaxUint64)
		if i+1 < len(an.Leaderships) {
			g.After = an.Leaderships[i+1]
			g.To, g.Coarse, nextTerm = g.After.From, g.After.Began.Coarse, g.After.Term
		} else if r.Ended == nil && !leftAfter(an, r.Leader, r.From) && !isLostByAllFollowers(an, r) {
			continue // this leadership lasts until the end of the logs
		}
		findCause(an, g)
		if g.After != nil && g.Cause != CauseTransfer {
			mayMissLeader := nextTerm > r.Term+1 && !isCoveredByLog(an, g)
			g.EndedEarlier = g.After.BeganEarlier || mayMissLeader
		}
		g.Coarse = g.Coarse || len(g.Evidence) > 0 && g.Evidence[0].Coarse
		g.Failed = Filter(an.Candidacies(r.Term+1, nextTerm), func(t *Candidacy) bool { return !t.Won })
		an.Gaps = append(an.Gaps, g)
	}
}

// isLostByAllFollowers reports whether the leader has no log of its own, and every member that has one lost this
// leader and never found another.
func isLostByAllFollowers(an *Cluster, r *Leadership) bool {
	lost := Filter(an.Leaderless, func(l *LeaderlessPeriod) bool {
		return l.FoundLine == nil && l.LostLine.Peer == r.Leader.ID && l.From >= r.From
	})
	writers := Filter(an.Members, func(m *Member) bool { return m.HasLog })
	return !r.Leader.HasLog && len(writers) > 0 && len(lost) == len(writers)
}

// isCoveredByLog reports whether some member's log covers a whole gap, and so would show a leader in it.
func isCoveredByLog(an *Cluster, g *LeaderGap) bool {
	return slices.ContainsFunc(an.Members, func(m *Member) bool {
		p := m.processAtOrAfter(g.To)
		return len(m.Processes) == 0 && m.HasLog || p != nil && p.From <= g.From+an.ElectionTimeout
	})
}

// leftAfter reports whether a member's process ended after a time, or the member is out of reach when the logs end.
func leftAfter(an *Cluster, m *Member, at record.Time) bool {
	return slices.ContainsFunc(an.Absences, func(a *Absence) bool { return a.Member == m && (!a.Returned || a.From >= at && !a.TimedOut()) })
}

// UnplannedGaps returns the periods without a working leader that were not planned.
func (an *Cluster) UnplannedGaps() []*LeaderGap {
	return slices.DeleteFunc(slices.Clone(an.Gaps), func(g *LeaderGap) bool { return g.Cause == CauseTransfer || g.Planned || an.FollowsRemoval(g) })
}

// OpenGap returns the period without a leader that lasts until the logs end, or nil if there is none or it is planned.
func (an *Cluster) OpenGap() *LeaderGap {
	if n := len(an.Gaps); n > 0 && an.Gaps[n-1].After == nil && !an.Gaps[n-1].Planned {
		return an.Gaps[n-1]
	}
	return nil
}

// IsOneSided reports whether an ongoing gap appears only in the logs of followers. The leader may then be fine, and
// those followers cut off.
func (g *LeaderGap) IsOneSided() bool {
	return g.After == nil && !g.Before.Leader.HasLog && (g.Cause == CauseUnknown || g.Cause == CauseUnreachable)
}

// GapAt returns the period without a working leader that includes a time, or nil.
func (an *Cluster) GapAt(at record.Time) *LeaderGap {
	if gaps := gapsFrom(an, at); len(gaps) > 0 && gaps[0].From <= at && at <= gaps[0].To {
		return gaps[0]
	}
	return nil
}

// gapsFrom returns the last gap that began at or before the given time, followed by all later ones.
func gapsFrom(an *Cluster, at record.Time) []*LeaderGap {
	next, _ := slices.BinarySearchFunc(an.Gaps, at+1, func(g *LeaderGap, at record.Time) int { return cmp.Compare(g.From, at) })
	return an.Gaps[max(next-1, 0):]
}

// IsProven reports whether the logs show that the whole gap had no leader.
func (an *Cluster) IsProven(g *LeaderGap) bool {
	isBounded := !g.HasUnknownStart() && !g.EndedEarlier && g.MissedBy == nil
	return isBounded && (g.After != nil || an.EndsLeaderless())
}

// LostLeaderFacts returns the lines in which the other members gave up on the leader.
func (an *Cluster) LostLeaderFacts(g *LeaderGap) []*fact.Fact {
	lost := Filter(leaderlessStartingIn(an, g.Before.From, g.To), func(l *LeaderlessPeriod) bool {
		return l.Member != g.Before.Leader && l.LostLine.Peer == g.Before.Leader.ID
	})
	return Map(lost, func(l *LeaderlessPeriod) *fact.Fact { return l.LostLine })
}
