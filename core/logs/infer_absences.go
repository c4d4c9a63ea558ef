package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// absence is a period in which a member was down or unreachable.
type absence struct {
	member   *member
	from, to record.Time
	returned bool // the member came back before the end of the logs

	signal       *fact.Fact // the line about the stop signal, if the stop was planned
	fatal        *fact.Fact // the fatal error that ended the process, if any; later ones are only its consequences
	closing      *fact.Fact // a line of an orderly shutdown
	disconnect   *fact.Fact // the first line in which a peer reports a broken connection to the member
	fault        *fact.Fact // the line that best shows the kind of failure
	last         *fact.Fact // the last fact in the member's own log; nil if that log does not cover the stop
	contact      *fact.Fact // the line in which a peer hears from the member again
	removed      bool       // the process shut down because the member had just been removed
	timedOut     bool       // connections only timed out, so the member may have been cut off, frozen or powered off
	sudden       bool       // the lines prove that the process ended without shutting down
	orderly      bool       // the peers saw the member close its connections in good order
	unseen       bool       // no line shows the member running before, so it may never have run
	failedStart  bool       // the process ended with an error before its raft node ran
	seenBreak    bool       // a peer logged the moment at which its connection broke
	lastSign     *fact.Fact // the last line in which a peer misses the member
	endedEarlier bool       // no log covers the return, so the member came back at some time before to
}

// hasUnknownStart reports whether the start of the absence is unknown. The logs then only show that the
// process ended some time after its last line.
func (a *absence) hasUnknownStart() bool {
	return a.disconnect == nil && !a.loggedEnd()
}

// loggedEnd reports whether the member's own log shows the end of its process.
func (a *absence) loggedEnd() bool { return a.signal != nil || a.fatal != nil || a.closing != nil }

// isGraceful reports whether the process shut down in good order, as it does when it is told to.
func (a *absence) isGraceful() bool {
	return a.fatal == nil && (a.signal != nil || a.closing != nil || a.orderly)
}

// beganEarlier reports whether the absence began at some unknown time before from: its first sign is not a
// connection that breaks, but an attempt to use one.
func (a *absence) beganEarlier() bool {
	return a.disconnect != nil && !a.seenBreak && a.fatal == nil
}

// provenEnd returns the time until which the member was away for certain.
func (a *absence) provenEnd() record.Time {
	switch {
	case !a.endedEarlier:
		return a.to
	case a.lastSign != nil:
		return max(a.from, a.lastSign.At)
	}
	return a.from
}

// stopEvidence returns the line that best shows that the process ended.
func (a *absence) stopEvidence() *fact.Fact {
	return cmp.Or(a.signal, a.fatal, a.closing, a.disconnect, a.last)
}

// collectPeerReports collects the other members' lines about their connections to each member. It
// ignores a process that is shutting down, which reports all its peers as lost, and failures that are no sign of an absence.
func (an *analysis) collectPeerReports() {
	stopping, removed := map[fact.ID]bool{}, an.removalTimes()
	for _, f := range an.facts {
		if at, is := removed[f.Member]; is && isLoss(f) && f.At > at-an.electionTimeout {
			continue
		}
		switch f.Kind {
		case fact.Signal, fact.Closing, fact.FatalError:
			stopping[f.Member] = true
		case fact.Launched, fact.Started:
			stopping[f.Member] = false
		}
		if m := an.byID[f.Peer]; m != nil && f.Member != f.Peer && !stopping[f.Member] && (isLoss(f) || isContact(f)) {
			m.peerReports = append(m.peerReports, f)
		}
	}
}

// removalTimes returns when members first logged that they were removed. Their peers close all connections to them, which they may
// notice a moment earlier.
func (an *analysis) removalTimes() map[fact.ID]record.Time {
	times := map[fact.ID]record.Time{}
	for _, f := range slices.Backward(an.facts) {
		if f.Kind == fact.RemovedMember && f.Peer == f.Member || f.Sign > 0 && f.Cause().ID == cause.MemberRemoved {
			times[f.Member] = f.At
		}
	}
	return times
}

// isLoss reports whether a fact may mean that its peer is down or cut off.
func isLoss(f *fact.Fact) bool {
	switch f.Fault {
	case fact.FaultSetup, fact.FaultCancelled, fact.FaultUnknown, fact.FaultOther:
		return false
	case fact.FaultRefused, fact.FaultTimeout:
		return isBreak(f) || f.Kind == fact.Unreachable
	}
	return isBreak(f) // A new connection is also closed if only one side speaks TLS.
}

// isBreak reports whether a fact is about a connection that had worked.
func isBreak(f *fact.Fact) bool { return f.Kind == fact.Disconnected || f.Kind == fact.PeerInactive }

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
		alone := false // it stands for election and hears nothing
		for _, f := range factsBetween(m.facts, a.from-10*an.electionTimeout, a.to) {
			if f.At < a.to-an.electionTimeout {
				alone = (alone || f.Kind == fact.AskedForVote) && !(isContact(f) && f.Peer != m.id)
			}
			if f.Peer == 0 || f.Peer == m.id {
				continue
			}
			if isLoss(f) {
				reportsLoss = reportsLoss || f.Peer == a.member.id
				others[f.Peer] = true
			}
		}
		if !reportsLoss {
			return false
		}
		reaches = reaches || !alone && len(others) < len(an.members)-1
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
		m.joined, m.isNew = an.findFirstStart(m)
	}
	for _, m := range an.members {
		if len(m.processes) == 0 {
			an.findAbsencesFromPeers(m, an.start, an.end+1)
			continue
		}
		an.findAbsencesFromPeers(m, an.start, m.processes[0].from)
		for i, p := range m.processes[:len(m.processes)-1] {
			next := m.processes[i+1]
			if p.to == 0 && next.from > 0 {
				continue // Only lines without a time are left of this process.
			}
			a := an.absenceAfter(m, p, max(p.to, next.from)) // the clock may have been set back
			a.returned, a.endedEarlier = true, !next.hasStart
			if f := an.reconnection(a, a.to+an.electionTimeout); f != nil && !next.hasStart {
				a.to, a.contact, a.endedEarlier = min(a.to, f.At), f, false
			}
			// If the log goes on with the settings of the next process, nothing is cut off or filtered out.
			a.sudden = a.sudden || a.hasUnknownStart() && next.stream == p.stream && next.name != "" && (p.hasStart || p.to-p.from > an.gracePeriod())
			an.absences = append(an.absences, a)
		}
		an.findAbsencesAfterLog(m)
	}
	slices.SortStableFunc(an.absences, func(a, b *absence) int { return cmp.Compare(a.from, b.from) })
}

// findAbsencesAfterLog finds a member's absences from the end of its log on.
func (an *analysis) findAbsencesAfterLog(m *member) {
	p := m.processes[len(m.processes)-1]
	if p.to == 0 && an.end > 0 {
		return
	}
	a := an.absenceAfter(m, p, an.end)
	if !a.loggedEnd() {
		an.findAbsencesFromPeers(m, p.to-clockNoise, an.end+1)
		return
	}
	an.absences = append(an.absences, a)
	if f := an.reconnection(a, an.end); f != nil { // The log of the next process is missing.
		a.to, a.returned, a.contact, a.endedEarlier = f.At, true, f, !an.showsReturn(f, a.from)
		an.findAbsencesFromPeers(m, f.At, an.end+1)
	}
}

// reconnection returns the first line up to a time in which a peer has a new connection to an absent member, or nil.
func (an *analysis) reconnection(a *absence, until record.Time) *fact.Fact {
	for _, f := range factsBetween(a.member.peerReports, a.from+reconnectMax, until) {
		if f.Kind == fact.PeerActive || f.Kind == fact.Connected {
			return f
		}
	}
	return nil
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

// absenceAfter returns the absence that follows a process, with the lines that show how the process ended, from the member's own
// log and from those of its peers.
func (an *analysis) absenceAfter(m *member, p process, to record.Time) *absence {
	a := &absence{member: m, from: p.to, to: to}
	for _, f := range factsBetween(m.facts, p.from, p.to) {
		if f.Stream == p.stream && f.Line < p.firstLine && p.hasStart { // the previous process, within the same second
			continue
		}
		a.last = f
		switch {
		case a.removed:
		case f.Kind == fact.FatalError && a.fatal == nil && a.signal == nil && an.isPartOfRemoval(f):
			a.closing, a.removed = f, true
		case f.Kind == fact.Signal && a.fatal == nil:
			a.signal = cmp.Or(a.signal, f)
		case f.Kind == fact.FatalError && a.signal == nil:
			a.fatal = cmp.Or(a.fatal, f)
		case f.Kind == fact.Closing:
			a.closing = f
		}
	}
	a.failedStart = a.fatal != nil && p.starting
	if a.signal != nil || a.closing != nil {
		return a
	}
	reports := factsBetween(m.peerReports, p.to-clockNoise, a.to) // the process was still running until its last line
	if i := slices.IndexFunc(reports, isLoss); i >= 0 {
		if a.disconnect = reports[i]; a.fatal == nil {
			a.from = max(a.from, reports[i].At)
		}
		a.judgeBy(reports[i:], an.electionTimeout)
	}
	return a
}

// judgeBy finds out from the peers' reports about an absence, which begin with a.disconnect, how the member failed.
func (a *absence) judgeBy(reports []*fact.Fact, electionTimeout record.Time) {
	broke := false
	for _, f := range reports {
		if !isLoss(f) {
			break
		}
		if f.Fault == fact.FaultEnded && a.fault == nil && a.disconnect.Fault == fact.FaultTimeout {
			continue // After a silence, this shows a process that runs and drops an old connection.
		}
		if f.Fault == fact.FaultRefused && (a.fault == nil || a.fault.Fault != fact.FaultRefused) || a.fault == nil && (f.Fault == fact.FaultClosed || f.Fault == fact.FaultEnded) {
			a.fault = f
		}
		a.lastSign = f
		a.seenBreak = a.seenBreak || (f.Fault == fact.FaultClosed || f.Fault == fact.FaultEnded || f.Fault == fact.FaultRefused && isBreak(f)) && f.At < a.from+electionTimeout
		broke = broke || f.Fault == fact.FaultClosed && f.At < a.from+electionTimeout
		a.orderly = a.orderly || f.Fault == fact.FaultEnded && f.At < a.from+electionTimeout
	}
	a.sudden = broke && !a.orderly && a.last != nil
}

// reconnectMax is the longest time that a member needs to replace a closed connection.
const reconnectMax = 200 * record.Millisecond

// findAbsencesFromPeers finds a member's absences in a period that its own log does not cover.
func (an *analysis) findAbsencesFromPeers(m *member, from, to record.Time) {
	for reports := factsBetween(m.peerReports, from, to-1); len(reports) > 0; {
		if !isLoss(reports[0]) {
			reports = reports[1:]
			continue
		}
		first, n := reports[0], len(reports)
		a := &absence{member: m, from: first.At, to: min(to, an.end), returned: to <= an.end, disconnect: first, last: an.lastFactBefore(m, first.At)}
		if len(m.processes) > 0 {
			a.endedEarlier = a.returned && !m.processes[0].hasStart
		}
		if i := slices.IndexFunc(reports, isContact); i >= 0 {
			n, a.to, a.returned, a.contact, a.endedEarlier = i, reports[i].At, true, reports[i], !an.showsReturn(reports[i], first.At)
		}
		a.judgeBy(reports[:n], an.electionTimeout)
		a.timedOut = a.fault == nil
		a.unseen = !isBreak(first) && !an.ranBefore(m, first.At)
		switch {
		case a.unseen && m.isNew && a.to <= m.joined+an.gracePeriod() && a.to-a.from < startDelayMax: // a new member is a little late
		case a.timedOut && (a.to-a.from <= an.electionTimeout || !an.isLostToAllPeers(a)):
		case a.timedOut && !slices.ContainsFunc(reports[:n], func(f *fact.Fact) bool { return f.Fault == fact.FaultTimeout || f.Kind == fact.PeerInactive }):
		case a.contact != nil && a.to-a.from < reconnectMax && !a.timedOut && a.fault.Fault != fact.FaultRefused:
		case !a.returned && a.to-a.from < reconnectMax && a.orderly && a.fault.Fault == fact.FaultEnded && a.from > 0: // It may only be replacing a connection.
		default:
			an.absences = append(an.absences, a)
		}
		reports = reports[n:]
	}
}

// showsReturn reports whether a contact shows the moment at which a member came back, which had been away since a time. It doesn't
// if its writer has only just started, or if lines are missing that would show that.
func (an *analysis) showsReturn(contact *fact.Fact, since record.Time) bool {
	m, at := an.byID[contact.Member], contact.At
	if m == nil || len(m.processes) == 0 {
		return !an.isMixed() || an.showsReturnWithoutWriter(contact)
	}
	if contact.Kind == fact.Connected && !slices.ContainsFunc(factsBetween(m.facts, at-record.Second, at+record.Second), func(f *fact.Fact) bool { return f.Kind == fact.PeerActive }) {
		return false // etcd 3.4 logs connections as warnings, and the rest has been filtered out
	}
	p := m.processUntil(at)
	return p != nil && (p.from <= since+an.electionTimeout || p.from < at-startupMax)
}

// startupMax is how long a process takes at most to connect to the peers that are running.
const startupMax = 3 * record.Second

// ranBefore reports whether a line shows that a member was running before a time.
func (an *analysis) ranBefore(m *member, at record.Time) bool {
	return len(m.facts) > 0 && m.facts[0].At < at || slices.ContainsFunc(factsBetween(m.peerReports, an.start, at), isContact) ||
		slices.ContainsFunc(an.leaderships, func(r *leadership) bool { return r.leader == m && r.from < at })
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
