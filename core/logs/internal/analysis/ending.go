package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// shutdownSpanMax is how long it may take to stop all members, one after the other.
const shutdownSpanMax = record.Minute

// findShutdown detects whether the logs end with a planned shutdown, in which every member that has a log was told to
// stop. The cluster loses its majority and its leader during a shutdown, which must not be reported as a problem.
func findShutdown(an *Cluster) {
	recent := an.AbsencesStartingIn(an.End-shutdownSpanMax, an.End)
	stops := Filter(recent, func(a *Absence) bool { return !a.Returned && a.IsGraceful() && !isInRestartLoop(an, a) })
	if len(stops) == 0 || slices.ContainsFunc(an.Members, func(m *Member) bool {
		return m.HasLog && !an.WasRemoved(m) && !slices.ContainsFunc(stops, func(a *Absence) bool { return a.Member == m && a.Ending == EndSignal })
	}) {
		return
	}
	slices.SortStableFunc(stops, func(a, b *Absence) int { return cmp.Compare(a.StopEvidence().At, b.StopEvidence().At) })
	an.Shutdown = stops
	if n := len(an.Gaps); n > 0 {
		g := an.Gaps[n-1]
		g.Planned = g.After == nil && isDuringShutdown(an, g.From+an.ElectionTimeout) && slices.Contains([]GapCause{CauseUnknown, CauseStopped, CauseNoQuorum}, g.Cause) &&
			!slices.ContainsFunc(g.Absences, func(a *Absence) bool { return !slices.Contains(stops, a) })
	}
}

// isInRestartLoop reports whether an absence is at least the member's third within loopPauseMax, which is too often for
// maintenance.
func isInRestartLoop(an *Cluster, a *Absence) bool {
	n := 0
	for _, o := range slices.Backward(an.AbsencesStartingIn(a.From-loopPauseMax, a.From)) {
		if o.Member != a.Member {
			continue
		}
		if n++; n == 3 {
			return true
		}
	}
	return false
}

// isDuringShutdown reports whether the logs end with a planned shutdown that had begun by the given time.
func isDuringShutdown(an *Cluster, at record.Time) bool {
	return len(an.Shutdown) > 0 && at >= an.Shutdown[0].StopEvidence().At
}

// findFinalLeadership returns the leadership that lasts until the end of the logs, or nil; see also EndsLeaderless.
func findFinalLeadership(an *Cluster) *Leadership {
	if len(an.Leaderships) == 0 || len(an.Gaps) > 0 && an.Gaps[len(an.Gaps)-1].After == nil {
		return nil
	}
	r := an.Leaderships[len(an.Leaderships)-1]
	for _, f := range FactsBetween(an.Facts, r.From, an.End) {
		// A later term can show that the leader is gone. Members that still hear from a leader ignore vote requests,
		// and with PreVote a candidate can't even raise its term until they respond.
		isOfLaterTerm := r.Term > 0 && f.Term > r.Term && f.Kind != fact.Started
		if isOfLaterTerm && (an.PreVote || isVoteResponse(f)) {
			return nil
		}
		if campaignsAgain(r, f) {
			return nil // The leader must have stepped down, although the logs lack that line.
		}
		if f.Kind == fact.LateHeartbeat && f.Member == r.Leader.ID && f.Took > an.longestTimeout() && f.At > an.End-an.ElectionTimeout {
			return nil // The leader has only just resumed after a pause, and may have been replaced.
		}
	}
	if an.HasTooFewFollowers() || !slices.ContainsFunc(an.Members, func(m *Member) bool { return lastView(an, m) == viewLeader }) {
		return nil // A frozen leader writes nothing, so its own log proves nothing.
	}
	return r
}

// campaignsAgain reports whether a fact shows the leader of r starting another election. A delayed vote request from
// the election that it won doesn't count: the last entry in such a request is from an older term.
func campaignsAgain(r *Leadership, f *fact.Fact) bool {
	switch f.Kind {
	case fact.StartedElection, fact.BecamePreCandidate:
		return r.Term > 0 && f.Member == r.Leader.ID && f.Term >= r.Term
	case fact.Voted, fact.RefusedVote, fact.IgnoredVoteRequest:
		return r.Term > 0 && f.Peer == r.Leader.ID && f.PeerLast.Term >= r.Term
	}
	return false
}

// isVoteResponse reports whether a fact shows that one member answered another's request for a vote.
func isVoteResponse(f *fact.Fact) bool {
	return f.Peer != f.Member && f.IsAny(fact.Voted, fact.RefusedVote, fact.GotVote, fact.GotRefusal)
}

// EndsLeaderless reports whether the logs prove that there is no leader when they end: the leader has only just been
// lost, or too many voters are down or know no leader.
func (an *Cluster) EndsLeaderless() bool {
	if len(an.Gaps) == 0 || an.Gaps[len(an.Gaps)-1].After != nil {
		return false
	}
	if g := an.Gaps[len(an.Gaps)-1]; !g.IsOneSided() && an.End-g.From <= an.longestTimeout() {
		return true
	}
	return an.HasTooFewFollowers()
}

// HasTooFewFollowers reports whether so many voters are down or know no leader when the logs end that the rest are no majority.
func (an *Cluster) HasTooFewFollowers() bool {
	now := an.MembershipAt(an.End)
	left := len(now.Voters)
	for _, id := range now.Voters {
		m := an.ByID[id]
		if lastView(an, m) == viewNoLeader || slices.ContainsFunc(an.Absences, func(a *Absence) bool { return a.Member == m && !a.Returned && !a.TimedOut() }) {
			left--
		}
	}
	return an.KnowsVoters && len(now.Voters) > 0 && left < now.Quorum()
}

// ShowsMajority reports whether a majority of the voters show in their own logs that they know the last leader when the
// logs end.
func (an *Cluster) ShowsMajority() bool {
	now := an.MembershipAt(an.End)
	follows := func(id fact.ID) bool {
		return worksAtEnd(an, an.ByID[id]) && an.ByID[id].HasLog && !an.EndsWithError(an.ByID[id])
	}
	return an.KnowsVoters && len(Filter(now.Voters, follows)) >= now.Quorum()
}

// EndsWithError reports whether a member's log ends with an error, whether from etcd or from another program.
func (an *Cluster) EndsWithError(m *Member) bool {
	if len(m.Processes) == 0 {
		return false
	}
	s := an.Logs.Streams[m.Processes[len(m.Processes)-1].Stream]
	return slices.ContainsFunc(an.Logs.Files[s.File].Endings, func(e record.Ending) bool { return e.Writer == s.Writer && e.IsError() })
}

// leaderView is what a member knows about the leader.
type leaderView uint8

const (
	viewUnknown leaderView = iota
	viewLeader
	viewNoLeader
)

// lastView returns whether a member knows the last leader when the logs end. an.Leaderships must not be empty.
func lastView(an *Cluster, m *Member) leaderView {
	if n := len(m.Processes); n > 0 {
		if all := an.Logs.Streams[m.Processes[n-1].Stream].Processes; all[len(all)-1].From-m.ClockOffset > m.Processes[n-1].To {
			return viewUnknown // Its log goes on with a process that has another id.
		}
	}
	leader := an.Leaderships[len(an.Leaderships)-1].Leader
	if isViewOutdated(an, m, leader) {
		return viewUnknown
	}
	for _, f := range slices.Backward(m.Facts) {
		switch f.Kind {
		case fact.LearnedLeader, fact.ChangedLeader, fact.BecameLeader:
			if f.Term < an.Leaderships[len(an.Leaderships)-1].Term {
				return viewUnknown // Its log ends before the last election.
			}
			if f.At < an.End-an.silenceMax() && mayHaveWoken(an, m, leader) {
				return viewUnknown // It has just resumed after a pause, and would not have noticed a lost leader yet.
			}
			return viewLeader
		case fact.LostLeader, fact.Started, fact.Launched, fact.BecameCandidate, fact.BecamePreCandidate, fact.LostQuorum:
			if m.Facts[len(m.Facts)-1].At < an.End-an.silenceMax() {
				return viewUnknown
			}
			return viewNoLeader
		case fact.Signal, fact.FatalError:
			if f.At < an.End-an.longestTimeout() {
				return viewUnknown
			}
		}
	}
	return viewUnknown
}

// isViewOutdated reports whether m's log is too old to show that the leader is still there. That is the case if another
// member lost the leader after m's last line, and m may have stopped by then: either a connection to m broke, or m's
// log has only raft's messages, which would not show a stop.
func isViewOutdated(an *Cluster, m, leader *Member) bool {
	if len(m.Facts) == 0 {
		return false
	}
	since := m.Facts[len(m.Facts)-1].At + 1
	return slices.ContainsFunc(leaderlessStartingIn(an, since, an.End), func(l *LeaderlessPeriod) bool {
		return l.LostLine.Peer == leader.ID && (l.FoundLine == nil || l.FoundLine.Kind == fact.Started)
	}) && (!m.hasServerLines() || slices.ContainsFunc(FactsBetween(m.peerReports, since, an.End), func(f *fact.Fact) bool {
		return isConnectionLoss(f) && f.Fault != fact.FaultTimeout
	}))
}

// RecentSlowWrite returns a member's last slow disk write if its log ends soon after it, so that the disk
// may still be slow. Otherwise it returns nil.
func (an *Cluster) RecentSlowWrite(m *Member) *fact.Fact {
	if len(m.Processes) == 0 || an.End == 0 {
		return nil
	}
	end := m.Processes[len(m.Processes)-1].To
	return lastOf(FactsBetween(m.Facts, end-an.GracePeriod(), end), func(f *fact.Fact) bool { return f.Kind == fact.SlowDisk })
}
