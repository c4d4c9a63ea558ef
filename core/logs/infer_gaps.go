package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// leaderGap is a period without a working leader: either there was none, or the leader could not make
// progress.
type leaderGap struct {
	before, after *leadership // after is nil if no leader follows in the logs
	from, to      record.Time
	cause         gapCause
	disruptor     *member      // the member whose higher term deposed the leader, or probably did
	missedBy      *member      // the member whose log is the only evidence of the leader change, which it missed; may be the old leader
	absences      []*absence   // the leader's absence, or the absences that cost it the majority
	decisive      []*absence   // for a lost majority, the first of absences, up to the one that was one too many
	evidence      []*fact.Fact // the lines that show the cause
	stall         record.Time  // how long the leader's disk or process froze
	failed        []*candidacy // the candidacies that failed
	coarse        bool         // from or to has a resolution of only one second
	planned       bool         // the gap is a part of the shutdown with which the logs end
	endedEarlier  bool         // the gap may have ended at some unknown time before to
	beganEarlier  bool         // the gap began at some unknown time before from
}

// length returns how long there was no leader.
func (g *leaderGap) length() record.Time { return max(g.to-g.from, 0) }

// hasUnknownStart reports whether the leader may have been lost later than from.
func (g *leaderGap) hasUnknownStart() bool {
	return g.cause == causeStopped && g.absences[0].hasUnknownStart() && !g.beganEarlier
}

// likelyCause returns the cause, or the most likely one if it is unknown.
func (g *leaderGap) likelyCause() gapCause {
	if g.cause == causeUnknown && g.disruptor != nil {
		return causeHigherTerm
	}
	return g.cause
}

// gapCause is the reason why a leader was lost.
type gapCause uint8

const (
	causeUnknown     gapCause = iota
	causeTransfer             // a leadership transfer
	causeStopped              // the leader's process ended
	causeNoQuorum             // the leader could not reach a majority
	causeHigherTerm           // a member with a higher term came back
	causeDisk                 // the leader's disk did not finish a write
	causePause                // the leader's process froze
	causeUnreachable          // the leader's messages did not arrive
)

// gapFinder finds the periods without a working leader, and their causes.
type gapFinder struct{ *analysis }

// findGaps finds the periods without a working leader, and their causes.
func (an gapFinder) findGaps() {
	for i, r := range an.leaderships {
		var next *leadership
		if i+1 < len(an.leaderships) {
			next = an.leaderships[i+1]
		}
		g := &leaderGap{before: r, after: next, to: an.end}
		if next != nil {
			g.to = next.from
			g.coarse = next.began.Coarse
		} else if r.ended == nil && !an.leftAfter(r.leader, r.from) && !an.isLostByAllFollowers(r) {
			continue // this leadership lasts until the end of the logs
		}
		an.findCause(g)
		if next != nil && g.cause != causeTransfer {
			mayMissLeader := next.term > r.term+1 && !an.isWatched(g)
			g.endedEarlier = next.beganEarlier || mayMissLeader
		}
		g.coarse = g.coarse || len(g.evidence) > 0 && g.evidence[0].Coarse
		for _, e := range an.electionsFrom(r.term + 1) {
			if next != nil && e.term >= next.term {
				break
			}
			for _, t := range e.candidacies {
				if !t.won {
					g.failed = append(g.failed, t)
				}
			}
		}
		an.gaps = append(an.gaps, g)
	}
}

// isLostByAllFollowers reports whether the leader has no log of its own, and every member that has one lost this
// leader and never found another.
func (an gapFinder) isLostByAllFollowers(r *leadership) bool {
	lost := 0
	for _, l := range an.leaderless {
		if l.foundLine == nil && l.lostLine.Peer == r.leader.id && l.from >= r.from {
			lost++
		}
	}
	others := 0
	for _, m := range an.members {
		if m != r.leader && m.hasLog {
			others++
		}
	}
	return others > 0 && lost == others && !r.leader.hasLog
}

// isWatched reports whether some member's log covers a whole gap, and so would show a leader in it.
func (an gapFinder) isWatched(g *leaderGap) bool {
	return slices.ContainsFunc(an.members, func(m *member) bool {
		p := m.processUntil(g.to)
		return len(m.processes) == 0 && m.hasLog || p != nil && p.from <= g.from+an.electionTimeout
	})
}

// leftAfter reports whether a member's process ended after a time, or the member is out of reach when the logs end.
func (an gapFinder) leftAfter(m *member, at record.Time) bool {
	return slices.ContainsFunc(an.absences, func(a *absence) bool { return a.member == m && (!a.returned || a.from >= at && !a.timedOut()) })
}

// failures returns the periods without a working leader that were not planned.
func (an *analysis) failures() []*leaderGap {
	return slices.DeleteFunc(slices.Clone(an.gaps), func(g *leaderGap) bool { return g.cause == causeTransfer || g.planned || an.followsRemoval(g) })
}

// openGap returns the period without a leader that lasts until the logs end, or nil if there is none or it is planned.
func (an *analysis) openGap() *leaderGap {
	if n := len(an.gaps); n > 0 && an.gaps[n-1].after == nil && !an.gaps[n-1].planned {
		return an.gaps[n-1]
	}
	return nil
}

// isOneSided reports whether a gap that goes on shows only in the logs of followers, which may be the ones that are cut off.
func (g *leaderGap) isOneSided() bool {
	return g.after == nil && !g.before.leader.hasLog && (g.cause == causeUnknown || g.cause == causeUnreachable)
}

// gapAt returns the period without a working leader that includes a time, or nil.
func (an *analysis) gapAt(at record.Time) *leaderGap {
	if gaps := an.gapsFrom(at); len(gaps) > 0 && gaps[0].from <= at && at <= gaps[0].to {
		return gaps[0]
	}
	return nil
}

// gapsFrom returns the last gap that began at or before the given time, followed by all later ones.
func (an *analysis) gapsFrom(at record.Time) []*leaderGap {
	next, _ := slices.BinarySearchFunc(an.gaps, at+1, func(g *leaderGap, at record.Time) int { return cmp.Compare(g.from, at) })
	return an.gaps[max(next-1, 0):]
}

// isProven reports whether the logs show that the whole gap had no leader.
func (an *analysis) isProven(g *leaderGap) bool {
	isBounded := !g.hasUnknownStart() && !g.endedEarlier && g.missedBy == nil
	return isBounded && (g.after != nil || an.endsLeaderless())
}

// lostLeaderFacts returns the lines in which the other members gave up on the leader.
func (an *analysis) lostLeaderFacts(g *leaderGap) (lost []*fact.Fact) {
	for _, l := range an.leaderlessStartingIn(g.before.from, g.to) {
		if l.member != g.before.leader && l.lostLine.Peer == g.before.leader.id {
			lost = append(lost, l.lostLine)
		}
	}
	return lost
}
