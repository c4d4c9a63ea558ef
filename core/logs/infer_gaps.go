package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// leaderGap is a period without a working leader: between two leaders, or while a leader could do
// nothing.
type leaderGap struct {
	before, after *leadership // after is nil if no leader follows in the logs
	from, to      record.Time
	cause         gapCause
	disruptor     *member      // the member whose higher term deposed the leader, or probably did
	missedBy      *member      // the member that missed the change of leader, if no other log shows it; may be the old leader
	absences      []*absence   // the absence of the leader, or those of the members that the majority lacked
	evidence      []*fact.Fact // the lines that show the cause
	stall         record.Time  // how long the leader's disk or process froze
	failed        []*candidacy // the candidacies that failed
	coarse        bool         // from or to is only known to the second
	beganEarlier  bool         // it began before from, at an unknown time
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

// missingNoun returns what the cluster lacked, for a sentence. A leader that has lost its majority or is frozen
// keeps its role for a while.
func (g *leaderGap) missingNoun() string {
	switch g.cause {
	case causeNoQuorum:
		return "majority"
	case causeDisk, causePause:
		return "working leader"
	}
	return "leader"
}

// gapCause is why a leader was lost. commonReason, causeClause and explainCause put it into words.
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

// findGaps finds the times without a leader and their causes.
func (an *analysis) findGaps() {
	for i, r := range an.leaderships {
		var next *leadership
		if i+1 < len(an.leaderships) {
			next = an.leaderships[i+1]
		}
		g := &leaderGap{before: r, after: next, to: an.end}
		if next != nil {
			g.to = next.from
			g.coarse = next.began.Coarse
		} else if r.ended == nil && an.absenceAt(r.leader, an.end) == nil && !an.lostByAll(r) {
			continue // it is still the leader when the logs end
		}
		an.findCause(g)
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

// electionsFrom returns the elections from a term on.
func (an *analysis) electionsFrom(term uint64) []*election {
	i, _ := slices.BinarySearchFunc(an.elections, term, func(e *election, term uint64) int { return cmp.Compare(e.term, term) })
	return an.elections[i:]
}

// leaderlessStartingIn returns the leaderless periods that begin between two times.
func (an *analysis) leaderlessStartingIn(from, to record.Time) []*leaderlessPeriod {
	return sliceBetween(an.leaderless, from, to, func(l *leaderlessPeriod) record.Time { return l.from })
}

func (an *analysis) absencesStartingIn(from, to record.Time) []*absence {
	return sliceBetween(an.absences, from, to, func(a *absence) record.Time { return a.from })
}

// lostByAll reports whether every other member that has a log lost this leader and found none.
func (an *analysis) lostByAll(r *leadership) bool {
	lost := 0
	for _, l := range an.leaderless {
		if l.found == nil && l.lost.Peer == r.leader.id && l.from > r.from {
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

// absenceAt returns the absence of a member at a time, or nil.
func (an *analysis) absenceAt(m *member, at record.Time) *absence {
	for _, a := range an.absences {
		if a.member == m && a.from <= at && at <= a.to {
			return a
		}
	}
	return nil
}

// findCause finds out why the leader was lost and since when it could not do its work. The order
// matters: the most reliable signs come first.
func (an *analysis) findCause(g *leaderGap) {
	r, leader := g.before, g.before.leader
	noticed := g.to // when the first member noticed that the leader was gone
	for _, l := range an.leaderlessStartingIn(r.from, g.to) {
		if l.lost.Peer == leader.id {
			noticed = min(noticed, an.noticedLeaderLoss(l))
		}
	}
	if r.ended != nil {
		noticed = min(noticed, r.ended.At)
	}
	g.from = noticed
	detectors := []func(*leaderGap, record.Time) bool{an.detectTransfer, an.detectStop, an.detectQuorumLoss, an.detectHigherTerm, an.detectStall, an.detectUnreachable}
	for _, detect := range detectors {
		if detect(g, noticed) {
			break
		}
	}
	if g.cause != causeUnknown && g.cause != causeUnreachable {
		return
	}
	for _, l := range an.leaderlessStartingIn(r.from, g.to) {
		if an.noticedLeaderLoss(l) != noticed || l.lost.Peer != leader.id {
			continue
		}
		g.evidence = append(g.evidence, l.lost)
		switch {
		case l.member == leader || g.beganEarlier:
		case l.wasIsolated(an.electionTimeout) && l.found != nil && l.found.At == l.firstContact:
			g.beganEarlier, g.missedBy = true, l.member
		case l.wasIsolated(an.electionTimeout):
			g.beganEarlier, g.disruptor = true, l.member
		default: // a follower gives its leader up after one election timeout
			g.from, g.beganEarlier = max(noticed-an.electionTimeout, r.from), true
		}
	}
	if f := an.delayedVoteRequests(noticed); f != nil && g.cause == causeUnknown && g.disruptor == nil && f.Peer != leader.id {
		g.disruptor, g.evidence = an.byID[f.Peer], append([]*fact.Fact{f}, g.evidence...)
	}
	switch {
	case len(g.evidence) > 0:
	case r.ended != nil:
		g.evidence = append(g.evidence, r.ended)
		if g.heardOfSuccessor() {
			g.missedBy = leader
		}
	case g.after != nil && g.after.began.Kind == fact.ChangedLeader: // here, too, the follower waited for one election timeout
		g.evidence, g.from, g.beganEarlier = []*fact.Fact{g.after.began}, max(g.to-an.electionTimeout, r.from), true
	case g.after != nil:
		g.evidence, g.missedBy = []*fact.Fact{g.after.began}, an.byID[g.after.began.Member]
	}
}

// heardOfSuccessor reports whether only the old leader's log shows the next one, which led already.
func (g *leaderGap) heardOfSuccessor() bool {
	old, next := g.before, g.after
	return next != nil && next.leader != old.leader && next.began.Member == old.leader.id &&
		old.ended.Kind == fact.BecameFollower && old.ended.Term == next.term
}

// delayedVoteRequests returns the line about a burst of vote requests shortly before a time, or nil.
// Their sender was cut off and campaigned again and again.
func (an *analysis) delayedVoteRequests(before record.Time) *fact.Fact {
	attempts := 1 + uint32(record.Second/an.electionTimeout) // the elections that a member can start in a second
	for _, f := range factsBetween(an.facts, before-2*an.electionTimeout, before) {
		if f.Kind == fact.IgnoredVoteRequest && !f.PreVote && f.Count > attempts {
			return f
		}
	}
	return nil
}

// noticedLeaderLoss returns the time from which a leaderless member knows that the others have no
// leader either.
func (an *analysis) noticedLeaderLoss(l *leaderlessPeriod) record.Time {
	if l.wasIsolated(an.electionTimeout) {
		return l.firstContact
	}
	return l.from
}

func (an *analysis) detectTransfer(g *leaderGap, _ record.Time) bool {
	if g.after == nil {
		return false
	}
	for _, f := range factsBetween(an.facts, max(g.before.from, g.to-10*an.electionTimeout), g.to) {
		if f.Kind == fact.TransferStarted && f.Member == g.before.leader.id && f.Peer == g.after.leader.id ||
			f.Kind == fact.GotTimeoutNow && f.Peer == g.before.leader.id && f.Member == g.after.leader.id {
			g.cause, g.evidence = causeTransfer, append(g.evidence, f)
		}
	}
	if g.cause == causeTransfer {
		g.from = min(g.to, g.evidence[len(g.evidence)-1].At)
	}
	return g.cause == causeTransfer
}

func (an *analysis) detectStop(g *leaderGap, noticed record.Time) bool {
	for _, a := range an.absencesStartingIn(g.before.from, noticed) {
		if a.member == g.before.leader && !a.timedOut {
			g.cause, g.from, g.absences = causeStopped, a.from, []*absence{a}
			if a.hasUnknownStart() && len(an.lostLeaderFacts(g)) > 0 { // Others heard it until one election timeout before.
				g.from, g.beganEarlier = max(a.from, noticed-an.electionTimeout), true
			}
			return true
		}
	}
	return false
}

// lostLeaderFacts returns the lines in which the other members gave up on the leader.
func (an *analysis) lostLeaderFacts(g *leaderGap) (lost []*fact.Fact) {
	for _, l := range an.leaderlessStartingIn(g.before.from, g.to) {
		if l.member != g.before.leader && l.lost.Peer == g.before.leader.id {
			lost = append(lost, l.lost)
		}
	}
	return lost
}

func (an *analysis) detectQuorumLoss(g *leaderGap, _ record.Time) bool {
	for _, f := range factsBetween(g.before.leader.facts, g.before.from, g.to) {
		if f.Kind != fact.LostQuorum {
			continue
		}
		g.cause, g.evidence = causeNoQuorum, []*fact.Fact{f}
		g.from, g.beganEarlier = max(f.At-an.electionTimeout, g.before.from), true // it has heard no majority for an election timeout
		if an.spareVotersAt(f.At) >= 0 {
			return true // no log shows that the majority was down
		}
		g.absences = an.absentVoters(f.At)
		for _, a := range g.absences {
			if an.spareVotersAt(a.from) < 0 && !a.hasUnknownStart() { // this absence cost the majority
				g.from, g.beganEarlier = min(g.from, a.from), false
				break
			}
		}
		return true
	}
	return false
}

func (an *analysis) detectHigherTerm(g *leaderGap, _ record.Time) bool {
	for _, f := range factsBetween(g.before.leader.facts, g.before.from, g.to) {
		if f.Kind != fact.HeardHigherTerm || f.Term != g.before.term {
			continue
		}
		if g.after != nil && g.after.term == f.PeerTerm {
			return false // the next leader was elected without it
		}
		g.cause, g.from, g.disruptor, g.evidence = causeHigherTerm, f.At, an.byID[f.Peer], []*fact.Fact{f}
		return !an.detectStall(g, f.At) // a slow leader also hears of higher terms
	}
	return false
}

// stallMax is the longest pause that is looked for.
const stallMax = record.Hour

// detectStall finds a disk write or a pause of the leader that was in progress when the others lost it.
// etcd reports both when they end, so their length has to be subtracted.
func (an *analysis) detectStall(g *leaderGap, noticed record.Time) bool {
	for _, f := range factsBetween(g.before.leader.facts, noticed-an.electionTimeout, noticed+stallMax) {
		took := f.Took
		if f.Kind == fact.LateHeartbeat {
			took += an.electionTimeout / 10 // etcd counts from the second heartbeat that is missing
		}
		if f.Took < an.electionTimeout/2 || f.At-took > noticed {
			continue
		}
		switch {
		case f.Kind == fact.SlowDisk:
			g.cause = causeDisk
		case f.Kind == fact.LateHeartbeat && g.cause != causeDisk:
			g.cause = causePause
		default:
			continue
		}
		g.from, g.stall, g.disruptor = f.At-took, took, nil
		g.evidence = []*fact.Fact{f}
		if g.cause == causeDisk {
			return true
		}
	}
	return g.cause == causePause
}

func (an *analysis) detectUnreachable(g *leaderGap, noticed record.Time) bool {
	for _, f := range factsBetween(g.before.leader.peerReports, noticed-5*an.electionTimeout, g.to+10*an.electionTimeout) {
		if f.Fault == fact.FaultTimeout {
			g.cause, g.evidence = causeUnreachable, []*fact.Fact{f}
			return true
		}
	}
	return false
}
