package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// absence is a period in which a member was down or unreachable.
type absence struct {
	member   *member
	from, to record.Time
	returned bool // the member came back before the end of the logs

	signal     *fact.Fact // the line about the stop signal, if the stop was planned
	fatal      *fact.Fact // the fatal error that ended the process, if any
	disconnect *fact.Fact // the first line in which a peer reports a broken connection to the member
	fault      *fact.Fact // the line that best shows the kind of failure
	last       *fact.Fact // the last fact in the member's own log; nil if that log does not cover the stop
	contact    *fact.Fact // the line in which a peer hears from the member again
	timedOut   bool       // connections only timed out, so the member may have been cut off, frozen or powered off
}

// hasUnknownStart reports whether the start of the absence is unknown. The logs then only show that the
// process ended some time after its last line.
func (a *absence) hasUnknownStart() bool {
	return a.disconnect == nil && a.signal == nil && a.fatal == nil
}

// stopEvidence returns the line that best shows that the process ended.
func (a *absence) stopEvidence() *fact.Fact { return cmp.Or(a.signal, a.fatal, a.disconnect, a.last) }

// collectPeerReports collects the other members' lines about their connections to each member. It
// ignores a process that is shutting down, which reports all its peers as lost.
func (an *analysis) collectPeerReports() {
	stopping := map[fact.ID]bool{}
	for _, f := range an.facts {
		switch f.Kind {
		case fact.Signal:
			stopping[f.Member] = true
		case fact.Launched, fact.Started:
			stopping[f.Member] = false
		}
		reportsLoss := f.Kind == fact.Disconnected || f.Kind == fact.PeerInactive || f.Kind == fact.Unreachable
		if m := an.byID[f.Peer]; m != nil && f.Member != f.Peer && !stopping[f.Member] && (reportsLoss || isContact(f)) {
			m.peerReports = append(m.peerReports, f)
		}
	}
}

// isContact reports whether a fact proves that its peer was reachable: a connection was established or a
// message arrived.
func isContact(f *fact.Fact) bool {
	switch f.Kind {
	case fact.PeerActive, fact.Connected, fact.GotVote, fact.GotRefusal, fact.Voted, fact.RefusedVote, fact.IgnoredVoteRequest, fact.HeardHigherTerm, fact.IgnoredLowerTerm:
		return true
	}
	return false
}

// isLostToAllPeers reports whether all peers whose logs overlap an absence lost their connection to the
// absent member. At least one of these peers must still reach some other member, because a peer that is
// itself cut off reports everyone as lost.
func (an *analysis) isLostToAllPeers(a *absence) bool {
	reaches := false
	for _, m := range an.members {
		if m == a.member || len(m.facts) == 0 || m.facts[0].At > a.to || m.facts[len(m.facts)-1].At < a.from {
			continue
		}
		reportsLoss, others := false, map[fact.ID]bool{}
		for _, f := range factsBetween(m.facts, a.from-10*an.electionTimeout, a.to) {
			if f.Peer == 0 || f.Peer == m.id {
				continue
			}
			if f.Kind == fact.Disconnected || f.Kind == fact.PeerInactive || f.Kind == fact.Unreachable {
				reportsLoss = reportsLoss || f.Peer == a.member.id
				others[f.Peer] = true
			}
		}
		if !reportsLoss {
			return false
		}
		reaches = reaches || len(others) < len(an.members)-1
	}
	return reaches
}

// findAbsences finds the periods in which members were down or unreachable. It looks at the gaps between
// the processes in each member's own log, and uses the peers' reports for the periods that this log does
// not cover.
func (an *analysis) findAbsences() {
	an.collectPeerReports()
	for _, m := range an.members {
		m.mergeProcesses()
		if len(m.processes) == 0 {
			an.findAbsencesFromPeers(m, an.start, an.end+1)
			continue
		}
		if first := m.processes[0]; an.logBeginsWithRestart(m) {
			an.findAbsencesFromPeers(m, an.start, first.from)
		}
		for i, r := range m.processes {
			a := &absence{member: m, from: r.to, to: an.end}
			if i+1 < len(m.processes) {
				a.to, a.returned = max(r.to, m.processes[i+1].from), true // the clock may have been set back
			}
			a.collectEvidence(r)
			if a.returned || a.signal != nil || a.fatal != nil || a.isConfirmedByPeers() {
				an.absences = append(an.absences, a)
			}
		}
	}
	slices.SortStableFunc(an.absences, func(a, b *absence) int { return cmp.Compare(a.from, b.from) })
}

// logBeginsWithRestart reports whether a member's log begins with a restart, as opposed to the member's very first
// start.
func (an *analysis) logBeginsWithRestart(m *member) bool {
	for _, f := range m.facts {
		if f.Kind == fact.Started {
			return f.Term > 0 && f.At-m.processes[0].from < record.Minute
		}
	}
	return false
}

// collectEvidence finds the lines that show how a process ended, in the member's own log and in those of
// its peers.
func (a *absence) collectEvidence(r process) {
	for _, f := range factsBetween(a.member.facts, r.from, r.to) {
		a.last = f
		switch f.Kind {
		case fact.Signal:
			a.signal = f
		case fact.FatalError:
			a.fatal = f
		}
	}
	if a.signal != nil {
		return
	}
	for _, f := range factsBetween(a.member.peerReports, r.to-clockNoise, a.to) { // the process was still running until its last line
		if isContact(f) {
			continue
		}
		if a.disconnect == nil {
			a.disconnect = f
			a.from = max(a.from, f.At)
		}
		if f.Fault == fact.FaultRefused && a.fault == nil {
			a.fault = f
		}
	}
}

// isConfirmedByPeers reports whether the other members' logs show that the process ended and didn't
// come back.
func (a *absence) isConfirmedByPeers() bool {
	if a.disconnect == nil || a.fault == nil && a.disconnect.Fault == fact.FaultTimeout {
		return false
	}
	return !slices.ContainsFunc(factsBetween(a.member.peerReports, a.from+clockNoise, a.to), isContact)
}

// findAbsencesFromPeers finds a member's absences in a period that its own log does not cover.
func (an *analysis) findAbsencesFromPeers(m *member, from, to record.Time) {
	var a *absence
	end := func(at record.Time, back bool, contact *fact.Fact) {
		if a != nil {
			a.to, a.returned, a.contact = at, back, contact
			a.timedOut = a.fault == nil
			if !a.timedOut || a.to-a.from > an.electionTimeout && an.isLostToAllPeers(a) {
				an.absences = append(an.absences, a)
			}
			a = nil
		}
	}
	for _, f := range factsBetween(m.peerReports, from, to-1) {
		if isContact(f) {
			end(f.At, true, f)
			continue
		}
		if a == nil {
			a = &absence{member: m, from: f.At, disconnect: f, last: an.lastFactBefore(m, f.At)}
		}
		if a.fault == nil && f.Fault == fact.FaultClosed || f.Fault == fact.FaultRefused && (a.fault == nil || a.fault.Fault != fact.FaultRefused) {
			a.fault = f
		}
	}
	end(min(to, an.end), to <= an.end, nil)
}

// lastFactBefore returns a member's last fact before the given time. It returns nil if there is none, or if
// the member may then have got a stop signal: in merged logs, that line doesn't name the member.
func (an *analysis) lastFactBefore(m *member, at record.Time) *fact.Fact {
	own := factsBetween(m.facts, an.start, at)
	stray := func(f *fact.Fact) bool { return f.Kind == fact.Signal && f.Member == 0 }
	if len(own) == 0 || slices.ContainsFunc(factsBetween(an.facts, at-an.gracePeriod(), at), stray) {
		return nil
	}
	return own[len(own)-1]
}

// hostWasUp reports whether the member's host stayed up after the process ended, which refused connections
// prove.
func (a *absence) hostWasUp() bool {
	return a.fault != nil && a.fault.Fault == fact.FaultRefused && a.disconnect.Fault != fact.FaultTimeout
}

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
	slices.SortStableFunc(an.leaderless, func(a, b *leaderlessPeriod) int { return cmp.Compare(a.from, b.from) })
}
