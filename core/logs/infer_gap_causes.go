package logs

import (
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// findCause determines why the leader was lost, and when it stopped working. It tries the detectors in
// order, the most reliable first.
func (an gapFinder) findCause(g *leaderGap) {
	r, leader := g.before, g.before.leader
	noticed := g.to // when the first member noticed that the leader was gone
	for _, l := range an.leaderlessStartingIn(r.from, g.to) {
		if l.lostLine.Peer == leader.id {
			noticed = min(noticed, an.leaderLossTime(l))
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
		if an.leaderLossTime(l) != noticed || l.lostLine.Peer != leader.id {
			continue
		}
		g.evidence = append(g.evidence, l.lostLine)
		switch {
		case l.member == leader || g.beganEarlier:
		case l.wasIsolated(an.electionTimeout) && l.foundLine != nil && l.foundLine.At == l.firstContact:
			g.beganEarlier, g.missedBy = true, l.member
		case l.wasIsolated(an.electionTimeout) && l.firstContact < an.end && !an.preVote:
			g.beganEarlier, g.disruptor = true, l.member
		case l.wasIsolated(an.electionTimeout):
			g.beganEarlier = true
		case an.mayBeHandover(g, l):
			g.beganEarlier = true
		default: // the follower had already waited one election timeout before it reported the loss
			g.from, g.beganEarlier = max(noticed-an.electionTimeout, r.from), true
		}
	}
	if f := an.delayedVoteRequests(noticed); f != nil && g.cause == causeUnknown && g.disruptor == nil && f.Peer != leader.id {
		g.disruptor, g.evidence = an.byID[f.Peer], append([]*fact.Fact{f}, g.evidence...)
	}
	switch {
	case len(g.evidence) > 0:
		g.beganEarlier = true
	case r.ended != nil:
		g.beganEarlier = true
		g.evidence = append(g.evidence, r.ended)
		if g.learnedOfSuccessorLate() {
			g.missedBy = leader
		}
	case g.after != nil && g.after.began.Kind == fact.ChangedLeader: // the follower had already waited one election timeout
		g.evidence, g.from, g.beganEarlier = []*fact.Fact{g.after.began}, max(g.to-an.electionTimeout, r.from), true
	case g.after != nil:
		g.evidence, g.missedBy = []*fact.Fact{g.after.began}, an.byID[g.after.began.Member]
	}
}

// learnedOfSuccessorLate reports whether the first evidence of the next leader is in the old leader's log, which
// learned of it only after the election.
func (g *leaderGap) learnedOfSuccessorLate() bool {
	old, next := g.before, g.after
	return next != nil && next.leader != old.leader && next.began.Member == old.leader.id && old.ended.Term == next.term
}

// delayedVoteRequests returns the line about a burst of ignored vote requests shortly before the given
// time, or nil. Such a burst shows that the sender had been cut off and had campaigned repeatedly.
func (an gapFinder) delayedVoteRequests(before record.Time) *fact.Fact {
	attempts := 1 + uint32(record.Second/an.electionTimeout) // the most elections that a member can start in one second
	for _, f := range factsBetween(an.facts, before-an.longestTimeout(), before) {
		if f.Kind == fact.IgnoredVoteRequest && !f.PreVote && f.Count > attempts {
			return f
		}
	}
	return nil
}

// leaderLossTime returns the earliest time at which a leaderless period is evidence that the whole
// cluster had no leader. For an isolated member, that is when it reached its peers again.
func (an gapFinder) leaderLossTime(l *leaderlessPeriod) record.Time {
	if l.wasIsolated(an.electionTimeout) && l.lostLine.Peer != l.member.id {
		return l.firstContact
	}
	return l.from
}

func (an gapFinder) detectTransfer(g *leaderGap, _ record.Time) bool {
	if g.after == nil {
		return false
	}
	for _, f := range factsBetween(an.facts, max(g.before.from, g.to-an.gracePeriod()), g.to) {
		if from, to := handover(f); from == g.before.leader.id && to == g.after.leader.id {
			g.cause, g.evidence = causeTransfer, append(g.evidence, f)
		}
	}
	if f := an.voteWithoutPreVote(g); g.cause != causeTransfer && f != nil {
		g.cause, g.evidence = causeTransfer, []*fact.Fact{f}
	}
	if g.cause != causeTransfer && an.shutDownAfterChange(g) {
		g.cause, g.evidence = causeTransfer, []*fact.Fact{g.after.began}
	}
	if g.cause == causeTransfer {
		g.from = min(g.to, g.evidence[len(g.evidence)-1].At)
	}
	return g.cause == causeTransfer
}

// handover returns the leader and its chosen successor if a line is about a handover, and zeros otherwise.
func handover(f *fact.Fact) (from, to fact.ID) {
	switch f.Kind {
	case fact.TransferStarted:
		return f.Member, f.Peer
	case fact.GotTimeoutNow:
		return f.Peer, f.Member
	}
	return 0, 0
}

// shutDownAfterChange reports whether a follower went straight from one leader to the next, and the old one closed its connections in
// good order right after that. A follower sees no more of a handover if the new leader's entries overtake its request for a vote.
func (an gapFinder) shutDownAfterChange(g *leaderGap) bool {
	change, old := g.after.began, g.before.leader
	isDirect := change.Kind == fact.ChangedLeader && change.Member != old.id && g.after.term == g.before.term+1
	if hasExactTime := change.At != 0 && !change.Coarse; !isDirect || !hasExactTime {
		return false
	}
	reports := factsBetween(old.peerReports, change.At-an.electionTimeout, change.At+an.electionTimeout/2)
	i := slices.IndexFunc(reports, func(f *fact.Fact) bool { return isLoss(f) && f.At >= g.before.from })
	return i >= 0 && reports[i].At >= change.At && reports[i].Fault == fact.FaultEnded && !old.hasLog
}

// voteWithoutPreVote returns the line in which a third member votes for the next leader although it had not been asked for a
// pre-vote, or nil. Where pre-vote is on, only a candidate to which the leader has handed over skips it.
func (an gapFinder) voteWithoutPreVote(g *leaderGap) *fact.Fact {
	t := an.winningCandidacy(g.after)
	if t == nil || t.began.Kind != fact.Voted || g.after.term != g.before.term+1 || g.after.leader == g.before.leader {
		return nil
	}
	voter, since := an.byID[t.began.Member], t.at-an.longestTimeout()
	if voter == g.before.leader || len(voter.facts) == 0 || !an.preVote {
		return nil
	}
	for _, f := range slices.Backward(factsBetween(voter.facts, since, t.at)) {
		if f.Kind == fact.LearnedLeader && f.Peer == g.before.leader.id { // The old leader was still at work after all earlier lines.
			return t.began
		}
		missesLeader := isLoss(f) && f.Peer == g.before.leader.id
		if f.PreVote || f.IsAny(fact.Started, fact.StartedElection) || missesLeader {
			return nil
		}
	}
	if voter.facts[0].At > since {
		return nil
	}
	return t.began
}

// mayBeHandover reports whether a member may have lost its leader in a handover, and so before any election timeout had run out.
func (an gapFinder) mayBeHandover(g *leaderGap, l *leaderlessPeriod) bool {
	may := l.member.facts[0].At > l.from-reconnectMax // the lines that would tell are cut off
	for _, f := range factsBetween(l.member.facts, l.from-an.electionTimeout, l.from+clockNoise) {
		switch {
		case f.Kind == fact.GotTimeoutNow:
			return true
		case f.PreVote || f.Kind == fact.BecamePreCandidate || f.Kind == fact.StartedElection && !may:
			return false
		}
		may = may || f.Kind == fact.Voted && f.Term == g.before.term+1
	}
	return may
}

func (an gapFinder) detectStop(g *leaderGap, noticed record.Time) bool {
	for _, a := range an.absencesStartingIn(g.before.from, noticed+an.gracePeriod()) { // A shutdown takes a while.
		cameFirst := a.from <= noticed || a.ending == endSignal && a.exit.At <= noticed
		if a.member == g.before.leader && !a.timedOut() && cameFirst && an.ledUntil(g, a) {
			g.cause, g.from, g.absences = causeStopped, min(a.from, noticed), []*absence{a}
			g.beganEarlier = a.beganEarlier()
			waited := func(l *leaderlessPeriod) bool { return l.member != a.member && l.from == noticed }
			if a.hasUnknownStart() && slices.ContainsFunc(an.leaderlessStartingIn(g.before.from, g.to), waited) { // The peers received heartbeats until one election timeout before they noticed.
				g.from, g.beganEarlier = max(a.from, noticed-an.electionTimeout), true
			}
			return true
		}
	}
	return false
}

// ledUntil reports whether the logs show that a leader had not been replaced already when it stopped.
func (an gapFinder) ledUntil(g *leaderGap, a *absence) bool {
	missesNoTerm := g.after == nil || g.after.term == g.before.term+1 && !g.after.predatesLogs
	ownLogShowsStop := a.exit != nil || a.ending == endSudden || a.hasUnknownStart()
	return missesNoTerm || ownLogShowsStop || len(an.lostLeaderFacts(g)) > 0
}

func (an gapFinder) detectQuorumLoss(g *leaderGap, _ record.Time) bool {
	for _, f := range factsBetween(g.before.leader.facts, g.before.from, g.to) {
		if f.Kind != fact.LostQuorum {
			continue
		}
		g.cause, g.evidence = causeNoQuorum, []*fact.Fact{f}
		g.from, g.beganEarlier = max(f.At-an.electionTimeout, g.before.from), true // the leader had already gone one election timeout without a quorum
		absent, members := an.absentVoters(f.At), an.membershipAt(f.At)
		if !an.knowsVoters || len(members.voters)-len(absent) >= members.quorum() {
			return true // no log shows that the majority was down
		}
		g.absences = absent
		g.decisive = g.absences[:min(len(g.absences), len(members.voters)-members.quorum()+1)]
		for _, a := range g.absences {
			if an.spareVotersAt(a.from) < 0 && !a.hasUnknownStart() && !a.beganEarlier() { // this absence left the cluster without a majority
				g.from, g.beganEarlier = min(g.from, a.from), false
				break
			}
		}
		return true
	}
	return false
}

func (an gapFinder) detectHigherTerm(g *leaderGap, _ record.Time) bool {
	for _, f := range factsBetween(g.before.leader.facts, g.before.from, g.to) {
		if f.Kind != fact.HeardHigherTerm || f.Term != g.before.term {
			continue
		}
		if g.after != nil && g.after.term == f.PeerTerm {
			return false // the higher term is just that of the next leader, so it is not the cause
		}
		if slices.ContainsFunc(factsBetween(g.before.leader.facts, f.At-an.electionTimeout, f.At), func(t *fact.Fact) bool { return t.Kind == fact.TransferStarted && t.Peer == f.Peer }) {
			return false // the leader had asked for it
		}
		isFromLeader := slices.Contains([]string{"MsgApp", "MsgHeartbeat", "MsgSnap"}, f.Text)
		if isFromLeader || f.Text == "MsgVote" && an.preVote {
			return false // the sender had been elected already, or had the backing of a majority or of the leader
		}
		g.cause, g.from, g.disruptor, g.evidence = causeHigherTerm, f.At, an.byID[f.Peer], []*fact.Fact{f}
		return !an.detectStall(g, f.At) // the higher term may only be a consequence of a stall
	}
	return false
}

// stallMax is the longest disk write or process pause that the analysis looks for.
const stallMax = record.Hour

// detectStall looks for a slow disk write or a process pause on the leader that was in progress when its
// peers lost it. etcd logs both only when they end, so the start is the line's time minus the duration.
func (an gapFinder) detectStall(g *leaderGap, noticed record.Time) bool {
	for _, f := range factsBetween(g.before.leader.facts, noticed-an.electionTimeout, noticed+stallMax) {
		took := f.Took
		if f.Kind == fact.LateHeartbeat {
			took += an.heartbeatInterval() // etcd reports only the delay beyond two heartbeat intervals, so add one interval
		}
		if f.Took < an.stallMin() || f.At-took > noticed {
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

func (an gapFinder) detectUnreachable(g *leaderGap, noticed record.Time) bool {
	for _, f := range factsBetween(g.before.leader.peerReports, noticed-an.gracePeriod()/2, g.to+an.gracePeriod()) {
		cutOff := func(l *leaderlessPeriod) bool { return l.member.id == f.Member && l.wasIsolated(an.electionTimeout) }
		if f.Fault == fact.FaultTimeout && !slices.ContainsFunc(an.leaderlessStartingIn(g.before.from, g.to), cutOff) && an.blamesPeer(f) {
			g.cause, g.evidence = causeUnreachable, []*fact.Fact{f}
			return true
		}
	}
	return false
}

// blamesPeer reports whether a timeout points to the peer. It doesn't if a new connection works at once, or if its writer lost all
// other peers in the same way.
func (an gapFinder) blamesPeer(f *fact.Fact) bool {
	m := an.byID[f.Member]
	if m == nil {
		return !an.isMixed() // The writer may be the one that was away.
	}
	if slices.ContainsFunc(factsBetween(m.facts, f.At, f.At+reconnectMax), func(o *fact.Fact) bool { return o.Peer == f.Peer && o.Kind == fact.PeerActive }) {
		return false
	}
	near, peers := factsBetween(m.facts, f.At-an.electionTimeout, f.At+an.electionTimeout), 0
	for _, id := range an.membershipAt(f.At).voters {
		if id == m.id || id == f.Peer {
			continue
		}
		if peers++; !slices.ContainsFunc(near, func(o *fact.Fact) bool { return o.Peer == id && isTimeout(o) }) {
			return true
		}
	}
	return peers == 0
}
