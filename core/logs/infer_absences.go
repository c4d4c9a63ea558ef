package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// absenceFinder finds the periods in which members were down or unreachable.
type absenceFinder struct{ *analysis }

// collectPeerReports collects the other members' lines about their connections to each member. It
// ignores a process that is shutting down, which reports all its peers as lost, and failures that are no sign of an absence.
func (an absenceFinder) collectPeerReports() {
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
		aboutConnection := f.Member != f.Peer && (isLoss(f) || isContact(f))
		if m := an.byID[f.Peer]; m != nil && aboutConnection && !stopping[f.Member] {
			m.peerReports = append(m.peerReports, f)
		}
	}
}

// removalTimes returns when members first logged that they were removed. Their peers close all connections to them, which they may
// notice a moment earlier.
func (an absenceFinder) removalTimes() map[fact.ID]record.Time {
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
		return f.IsBreak() || f.Kind == fact.Unreachable
	}
	return f.IsBreak() // A new connection is also closed if only one side speaks TLS.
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
func (an absenceFinder) isLostToAllPeers(a *absence) bool {
	reaches := false
	for _, m := range an.members {
		if m == a.member || len(m.facts) == 0 || m.facts[0].At > a.to || m.facts[len(m.facts)-1].At < a.from {
			continue
		}
		reportsLoss, others := false, map[fact.ID]bool{}
		alone := false // it stands for election and hears nothing
		for _, f := range factsBetween(m.facts, a.from-an.gracePeriod(), a.to) {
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
func (an absenceFinder) findAbsences() {
	an.collectPeerReports()
	an.joinProcesses()
	for _, m := range an.members {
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
			if a.hasUnknownStart() && an.isUninterrupted(p, next) {
				a.noteCrash()
			}
			an.absences = append(an.absences, a)
		}
		an.findAbsencesAfterLog(m)
	}
	slices.SortStableFunc(an.absences, func(a, b *absence) int { return cmp.Compare(a.from, b.from) })
}

// isUninterrupted reports whether one log has both a process and the settings of the next, so that nothing between them is cut off or
// filtered out.
func (an absenceFinder) isUninterrupted(p, next process) bool {
	isWatched := p.hasStart || p.to-p.from > an.gracePeriod()
	return isWatched && next.stream == p.stream && next.name != ""
}

// noteCrash notes that a process ended without a word. A program with its own server may have announced its end in words that this
// package does not know.
func (a *absence) noteCrash() {
	if !a.member.ownServer {
		a.ending = endSudden
	}
}

// findAbsencesAfterLog finds a member's absences from the end of its log on.
func (an absenceFinder) findAbsencesAfterLog(m *member) {
	p := m.processes[len(m.processes)-1]
	if p.to == 0 && an.end > 0 {
		return
	}
	a := an.absenceAfter(m, p, an.end)
	if a.exit == nil {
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
func (an absenceFinder) reconnection(a *absence, until record.Time) *fact.Fact {
	for _, f := range factsBetween(a.member.peerReports, a.from+reconnectMax, until) {
		if f.Kind == fact.PeerActive || f.Kind == fact.Connected {
			return f
		}
	}
	return nil
}

// absenceAfter returns the absence that follows a process, with the lines that show how the process ended, from the member's own
// log and from those of its peers.
func (an absenceFinder) absenceAfter(m *member, p process, to record.Time) *absence {
	a := &absence{member: m, from: p.to, to: to, exit: p.exit}
	var closing *fact.Fact
	for _, f := range factsBetween(m.facts, p.from, p.to) {
		if f.Stream == p.stream && f.Line < p.firstLine && p.hasStart { // the previous process, within the same second
			continue
		}
		if a.last = f; f.Kind == fact.Closing {
			closing = f
		}
	}
	switch {
	case p.exit == nil && closing == nil:
	case p.exit == nil:
		a.ending, a.exit = endClosing, closing
	case p.exit.Kind == fact.Signal:
		a.ending = endSignal
	case an.isPartOfRemoval(p.exit):
		a.ending = endRemoval
	case p.starting:
		a.ending = endFailedStart
	default:
		a.ending = endError
	}
	if a.isGraceful() || closing != nil {
		return a
	}
	reports := factsBetween(m.peerReports, p.to-clockNoise, a.to) // the process was still running until its last line
	if i := slices.IndexFunc(reports, isLoss); i >= 0 {
		if a.disconnect = reports[i]; a.exit == nil {
			a.from = max(a.from, reports[i].At)
		}
		a.judgeBy(reports[i:], an.electionTimeout)
	}
	return a
}

// judgeBy finds out from the peers' reports about an absence, which begin with a.disconnect, how the member failed.
func (a *absence) judgeBy(reports []*fact.Fact, electionTimeout record.Time) {
	var early []fact.Fault // how the connections broke at the beginning
	for _, f := range reports {
		if !isLoss(f) {
			break
		}
		if f.Fault == fact.FaultEnded && a.fault == nil && a.disconnect.Fault == fact.FaultTimeout {
			continue // After a silence, this shows a process that runs and drops an old connection.
		}
		if a.lastSign = f; provesStop(f) > provesStop(a.fault) {
			a.fault = f
		}
		if provesStop(f) > 0 && f.IsBreak() && f.At < a.from+electionTimeout {
			early = append(early, f.Fault)
		}
	}
	a.seenBreak = len(early) > 0
	switch {
	case a.exit != nil:
	case slices.Contains(early, fact.FaultEnded):
		a.ending = endOrderly
	case slices.Contains(early, fact.FaultClosed) && a.last != nil:
		a.noteCrash()
	}
}

// provesStop rates how well a line about a connection, which may be nil, shows that the process at the other end has stopped.
func provesStop(f *fact.Fact) int {
	switch {
	case f == nil:
		return 0
	case f.Fault == fact.FaultRefused:
		return 2
	case f.Fault == fact.FaultClosed || f.Fault == fact.FaultEnded:
		return 1
	}
	return 0
}

// reconnectMax is the longest time that a member needs to replace a closed connection.
const reconnectMax = 200 * record.Millisecond

// findAbsencesFromPeers finds a member's absences in a period that its own log does not cover.
func (an absenceFinder) findAbsencesFromPeers(m *member, from, to record.Time) {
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
		switch unseen := !first.IsBreak() && !an.ranBefore(m, first.At); {
		case unseen && a.fault == nil:
			a.ending = endNeverReached
		case unseen:
			a.ending = endNeverRan
		case a.fault == nil:
			a.ending = endSilence
		}
		if !an.isLateStart(a) && !an.isDoubtfulSilence(a, reports[:n]) && !a.isReconnection() {
			an.absences = append(an.absences, a)
		}
		reports = reports[n:]
	}
}

// isLateStart reports whether an absence is only that of a new member that is a little late.
func (an absenceFinder) isLateStart(a *absence) bool {
	joinedSoon := a.to <= a.member.joined+an.gracePeriod() && a.to-a.from < startDelayMax
	return a.unseen() && a.member.isNew && joinedSoon
}

// isDoubtfulSilence reports whether the reports about a member that did not answer are too little to call it absent.
func (an absenceFinder) isDoubtfulSilence(a *absence, reports []*fact.Fact) bool {
	if !a.timedOut() {
		return false
	}
	showsSilence := func(f *fact.Fact) bool { return f.Fault == fact.FaultTimeout || f.Kind == fact.PeerInactive }
	return a.to-a.from <= an.electionTimeout || !an.isLostToAllPeers(a) || !slices.ContainsFunc(reports, showsSilence)
}

// isReconnection reports whether a member has only replaced a connection, or may be doing so when the logs end.
func (a *absence) isReconnection() bool {
	if a.timedOut() || a.to-a.from >= reconnectMax || a.fault.Fault == fact.FaultRefused {
		return false
	}
	return a.contact != nil || !a.returned && a.ending == endOrderly
}

// showsReturn reports whether a contact shows the moment at which a member came back, which had been away since a time. It doesn't
// if its writer has only just started, or if lines are missing that would show that.
func (an absenceFinder) showsReturn(contact *fact.Fact, since record.Time) bool {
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
func (an absenceFinder) ranBefore(m *member, at record.Time) bool {
	return len(m.facts) > 0 && m.facts[0].At < at || slices.ContainsFunc(factsBetween(m.peerReports, an.start, at), isContact) ||
		slices.ContainsFunc(an.leaderships, func(r *leadership) bool { return r.leader == m && r.from < at })
}

// lastFactBefore returns a member's last fact before the given time. It returns nil if there is none, or if
// the member may then have got a stop signal: in merged logs, that line doesn't name the member.
func (an absenceFinder) lastFactBefore(m *member, at record.Time) *fact.Fact {
	own := factsBetween(m.facts, an.start, at)
	stray := func(f *fact.Fact) bool { return f.Kind == fact.Signal && f.Member == 0 }
	if len(own) == 0 || slices.ContainsFunc(factsBetween(an.facts, at-an.gracePeriod(), at), stray) {
		return nil
	}
	return own[len(own)-1]
}

// showsReturnWithoutWriter is showsReturn for a line of a mixed file, which any member that has just started may have
// written. Without a line about an active peer, the lines about starts have been filtered out, too.
func (an absenceFinder) showsReturnWithoutWriter(contact *fact.Fact) bool {
	near := factsBetween(an.facts, contact.At-startupMax, contact.At+record.Second)
	isActive := func(f *fact.Fact) bool { return f.Kind == fact.PeerActive }
	isOtherStart := func(f *fact.Fact) bool {
		starts := f.Kind == fact.Started || f.Kind == fact.Launched
		return starts && f.Member != 0 && f.Member != contact.Peer
	}
	return slices.ContainsFunc(near, isActive) && !slices.ContainsFunc(near, isOtherStart)
}

// findFirstStart returns when a new member first started. It returns false unless the logs show that the member
// then joined its peers.
func (an absenceFinder) findFirstStart(m *member) (at record.Time, is bool) {
	if i := slices.IndexFunc(m.facts, isFirstStart); i >= 0 {
		return m.facts[i].At, an.firstLeaderFact(m, m.facts[i].At) != nil
	}
	i := slices.IndexFunc(m.peerReports, isContact)
	if m.hasLog || i < 0 {
		return 0, false
	}
	at = m.peerReports[i].At
	return at, an.wasAddedBetween(m, at-startDelayMax, at) || slices.ContainsFunc(factsBetween(an.facts, at-startDelayMax, at), isFirstStart)
}
