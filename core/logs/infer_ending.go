package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// shutdownSpanMax is how long it may take to stop all members, one after the other.
const shutdownSpanMax = record.Minute

// findShutdown finds out whether the logs end because all their writers were told to stop. On the way, the cluster loses its
// majority and its leader, and that is no trouble.
func (an *analysis) findShutdown() {
	var stops []*absence
	for _, a := range an.absencesStartingIn(an.end-shutdownSpanMax, an.end) {
		if !a.returned && a.isGraceful() && !an.isRepeated(a) {
			stops = append(stops, a)
		}
	}
	if len(stops) == 0 || slices.ContainsFunc(an.members, func(m *member) bool {
		return m.hasLog && !an.wasRemoved(m) && !slices.ContainsFunc(stops, func(a *absence) bool { return a.member == m && a.ending == endSignal })
	}) {
		return
	}
	slices.SortStableFunc(stops, func(a, b *absence) int { return cmp.Compare(a.stopEvidence().At, b.stopEvidence().At) })
	an.shutdown = stops
	if n := len(an.gaps); n > 0 {
		g := an.gaps[n-1]
		g.planned = g.after == nil && an.isDuringShutdown(g.from+an.electionTimeout) && slices.Contains([]gapCause{causeUnknown, causeStopped, causeNoQuorum}, g.cause) &&
			!slices.ContainsFunc(g.absences, func(a *absence) bool { return !slices.Contains(stops, a) })
	}
}

// isRepeated reports whether an absence is a member's third within a few minutes, which no maintenance needs.
func (an *analysis) isRepeated(a *absence) bool {
	n := 0
	for _, o := range slices.Backward(an.absencesStartingIn(a.from-loopPauseMax, a.from)) {
		if o.member != a.member {
			continue
		}
		if n++; n == 3 {
			return true
		}
	}
	return false
}

// isDuringShutdown reports whether the shutdown with which the logs end has begun at a time.
func (an *analysis) isDuringShutdown(at record.Time) bool {
	return len(an.shutdown) > 0 && at >= an.shutdown[0].stopEvidence().At
}

// findFinalLeadership returns the leadership that lasts until the end of the logs, or nil; see also endsLeaderless.
func (an *analysis) findFinalLeadership() *leadership {
	if len(an.leaderships) == 0 || len(an.gaps) > 0 && an.gaps[len(an.gaps)-1].after == nil {
		return nil
	}
	r := an.leaderships[len(an.leaderships)-1]
	for _, f := range factsBetween(an.facts, r.from, an.end) {
		// Members that hear a leader don't answer a candidate, and with pre-vote nobody raises its term without their answers.
		isOfLaterTerm := r.term > 0 && f.Term > r.term && f.Kind != fact.Started
		if isOfLaterTerm && (an.preVote || isAnswer(f)) {
			return nil
		}
		if standsAgain(r, f) {
			return nil // It has stepped down, in lines that are missing.
		}
		if f.Kind == fact.LateHeartbeat && f.Member == r.leader.id && f.Took > an.longestTimeout() && f.At > an.end-an.electionTimeout {
			return nil // The leader has only just woken up, and may have been replaced.
		}
	}
	if slices.ContainsFunc(an.members, func(m *member) bool { return an.lastView(m) == viewLeader }) {
		return r
	}
	return nil
}

// standsAgain reports whether a fact shows a leader standing for election after its own term began. Its old requests, which can arrive
// late, have no entry of that term.
func standsAgain(r *leadership, f *fact.Fact) bool {
	switch f.Kind {
	case fact.StartedElection, fact.BecamePreCandidate:
		return r.term > 0 && f.Member == r.leader.id && f.Term >= r.term
	case fact.Voted, fact.RefusedVote, fact.IgnoredVoteRequest:
		return r.term > 0 && f.Peer == r.leader.id && f.PeerLast.Term >= r.term
	}
	return false
}

// isAnswer reports whether a fact shows that one member answered another's request for a vote.
func isAnswer(f *fact.Fact) bool {
	return f.Peer != f.Member && f.IsAny(fact.Voted, fact.RefusedVote, fact.GotVote, fact.GotRefusal)
}

// endsLeaderless reports whether the logs prove that nobody leads when they end: the leader has only just been lost, or too few
// voters are left that could have one.
func (an *analysis) endsLeaderless() bool {
	if len(an.gaps) == 0 || an.gaps[len(an.gaps)-1].after != nil {
		return false
	}
	if g := an.gaps[len(an.gaps)-1]; !g.isOneSided() && an.end-g.from <= an.longestTimeout() {
		return true
	}
	now := an.membershipAt(an.end)
	left := len(now.voters)
	for _, id := range now.voters {
		m := an.byID[id]
		if an.lastView(m) == viewNoLeader || slices.ContainsFunc(an.absences, func(a *absence) bool { return a.member == m && !a.returned && !a.timedOut() }) {
			left--
		}
	}
	return an.knowsVoters && left < now.quorum()
}

// view is what a member knows about the leader.
type view uint8

const (
	viewUnknown view = iota
	viewLeader
	viewNoLeader
)

// lastView returns what a member knows at the end of the logs, which must show a leader.
func (an *analysis) lastView(m *member) view {
	if n := len(m.processes); n > 0 {
		if all := an.reader.streams[m.processes[n-1].stream].processes; all[len(all)-1].from-m.clockOffset > m.processes[n-1].to {
			return viewUnknown // Its log goes on with a process that has another id.
		}
	}
	leader := an.leaderships[len(an.leaderships)-1].leader
	if an.isViewOutdated(m, leader) {
		return viewUnknown
	}
	for _, f := range slices.Backward(m.facts) {
		switch f.Kind {
		case fact.LearnedLeader, fact.ChangedLeader, fact.BecameLeader:
			if f.Term < an.leaderships[len(an.leaderships)-1].term {
				return viewUnknown // Its log ends before the last election.
			}
			if f.At < an.end-an.silenceMax() && an.mayHaveWoken(m, leader) {
				return viewUnknown // It has not had the time to miss its leader.
			}
			return viewLeader
		case fact.LostLeader, fact.Started, fact.Launched, fact.BecameCandidate, fact.BecamePreCandidate, fact.LostQuorum:
			if m.facts[len(m.facts)-1].At < an.end-an.silenceMax() {
				return viewUnknown
			}
			return viewNoLeader
		case fact.Signal, fact.FatalError:
			if f.At < an.end-an.longestTimeout() {
				return viewUnknown
			}
		}
	}
	return viewUnknown
}

// isViewOutdated reports whether another member has lost the leader since a member's last line, and the member may have stopped
// meanwhile: a connection to it broke, or its log has only raft's lines, which would not show a stop.
func (an *analysis) isViewOutdated(m, leader *member) bool {
	if len(m.facts) == 0 {
		return false
	}
	since := m.facts[len(m.facts)-1].At + 1
	return slices.ContainsFunc(an.leaderlessStartingIn(since, an.end), func(l *leaderlessPeriod) bool {
		return l.lostLine.Peer == leader.id && (l.foundLine == nil || l.foundLine.Kind == fact.Started)
	}) && (!m.hasServerLines() || slices.ContainsFunc(factsBetween(m.peerReports, since, an.end), func(f *fact.Fact) bool {
		return isLoss(f) && f.Fault != fact.FaultTimeout
	}))
}

// recentSlowWrite returns a member's last slow disk write if its log ends soon after it, so that the disk
// may still be slow. Otherwise it returns nil.
func (an *analysis) recentSlowWrite(m *member) *fact.Fact {
	if len(m.processes) == 0 || an.end == 0 {
		return nil
	}
	end := m.processes[len(m.processes)-1].to
	for _, f := range slices.Backward(factsBetween(m.facts, end-an.gracePeriod(), end)) {
		if f.Kind == fact.SlowDisk {
			return f
		}
	}
	return nil
}
