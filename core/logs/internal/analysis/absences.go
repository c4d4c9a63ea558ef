package analysis

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// collectPeerReports fills in Member.peerReports. It ignores the lines of a process that is shutting down, which
// reports all its peers as lost, and connection errors that don't suggest that the peer is down.
func collectPeerReports(an *Cluster) {
	stopping, removed := map[fact.ID]bool{}, removalTimes(an)
	for _, f := range an.Facts {
		if at, is := removed[f.Member]; is && isConnectionLoss(f) && f.At > at-an.ElectionTimeout {
			continue
		}
		switch f.Kind {
		case fact.Signal, fact.Closing, fact.FatalError:
			stopping[f.Member] = true
		case fact.Launched, fact.Started:
			stopping[f.Member] = false
		}
		aboutConnection := f.Member != f.Peer && (isConnectionLoss(f) || isContact(f))
		if m := an.ByID[f.Peer]; m != nil && aboutConnection && !stopping[f.Member] {
			m.peerReports = append(m.peerReports, f)
		}
	}
}

// removalTimes returns when each member first logged that it was removed. Its peers close their connections to it, so
// it may report them as lost shortly before that time.
func removalTimes(an *Cluster) map[fact.ID]record.Time {
	times := map[fact.ID]record.Time{}
	for _, f := range slices.Backward(an.Facts) {
		if f.Kind == fact.RemovedMember && f.Peer == f.Member || f.Sign > 0 && f.Cause().ID == cause.MemberRemoved {
			times[f.Member] = f.At
		}
	}
	return times
}

// isConnectionLoss reports whether a fact may mean that its peer is down or cut off.
func isConnectionLoss(f *fact.Fact) bool {
	switch f.Fault {
	case fact.FaultSetup, fact.FaultCancelled, fact.FaultUnknown, fact.FaultOther:
		return false
	case fact.FaultRefused, fact.FaultTimeout:
		return f.IsConnectionLoss() || f.Kind == fact.Unreachable
	}
	return f.IsConnectionLoss() // A new connection that is closed proves nothing: only one side may be using TLS.
}

// isContact reports whether a fact proves that its peer was reachable: a connection was established or a
// message arrived.
func isContact(f *fact.Fact) bool {
	return f.IsAny(fact.PeerActive, fact.Connected, fact.GotVote, fact.GotRefusal, fact.Voted, fact.RefusedVote,
		fact.IgnoredVoteRequest, fact.HeardHigherTerm, fact.IgnoredLowerTerm)
}

// isLostToAllPeers reports whether all peers whose logs overlap an absence lost their connection to the
// absent member. At least one of these peers must still reach some other member, because a peer that is
// itself cut off reports everyone as lost.
func isLostToAllPeers(an *Cluster, a *Absence) bool {
	reaches := false
	for _, m := range an.Members {
		if m == a.Member || len(m.Facts) == 0 || m.Facts[0].At > a.To || m.Facts[len(m.Facts)-1].At < a.From {
			continue
		}
		reportsLoss, others := false, map[fact.ID]bool{}
		alone := false // m is campaigning, and has heard from nobody
		for _, f := range FactsBetween(m.Facts, a.From-an.GracePeriod(), a.To) {
			if f.At < a.To-an.ElectionTimeout {
				alone = (alone || f.Kind == fact.AskedForVote) && !(isContact(f) && f.Peer != m.ID)
			}
			if f.Peer == 0 || f.Peer == m.ID {
				continue
			}
			if isConnectionLoss(f) {
				reportsLoss = reportsLoss || f.Peer == a.Member.ID
				others[f.Peer] = true
			}
		}
		if !reportsLoss {
			return false
		}
		reaches = reaches || !alone && len(others) < len(an.Members)-1
	}
	return reaches
}

// findAbsences finds the periods in which members were down or unreachable. It looks at the gaps between
// the processes in each member's own log, and uses the peers' reports for the periods that this log does
// not cover.
func findAbsences(an *Cluster) {
	collectPeerReports(an)
	joinProcesses(an)
	for _, m := range an.Members {
		m.joined, m.isNew = findFirstStart(an, m)
	}
	for _, m := range an.Members {
		if len(m.Processes) == 0 {
			findAbsencesFromPeers(an, m, an.Start, an.End+1)
			continue
		}
		findAbsencesFromPeers(an, m, an.Start, m.Processes[0].From)
		for i, p := range m.Processes[:len(m.Processes)-1] {
			next := m.Processes[i+1]
			if p.To == 0 && next.From > 0 {
				continue // This process has only lines without a timestamp.
			}
			a := absenceAfter(an, m, p, max(p.To, next.From)) // the clock may have been set back
			a.Returned, a.EndedEarlier = true, !next.HasStart
			if f := reconnection(an, a, a.To+an.ElectionTimeout); f != nil && !next.HasStart {
				a.To, a.Contact, a.EndedEarlier = min(a.To, f.At), f, false
			}
			if a.HasUnknownStart() && isUninterrupted(an, p, next) {
				a.noteCrash()
			}
			an.Absences = append(an.Absences, a)
		}
		findAbsencesAfterLog(an, m)
	}
	slices.SortStableFunc(an.Absences, func(a, b *Absence) int { return cmp.Compare(a.From, b.From) })
}

// isUninterrupted reports whether the log is complete between two processes: the same stream shows p running and the
// startup settings of next. A shutdown message of p can then not have been cut off or filtered out.
func isUninterrupted(an *Cluster, p, next reading.Process) bool {
	isWatched := p.HasStart || p.To-p.From > an.GracePeriod()
	return isWatched && next.Stream == p.Stream && next.Name != ""
}

// noteCrash records that the process crashed, since it logged no exit. It does nothing for programs that don't use
// etcd's server, because this package may not know their shutdown messages.
func (a *Absence) noteCrash() {
	if !a.Member.nonEtcdServer {
		a.Ending = EndSudden
	}
}

// findAbsencesAfterLog finds a member's absences from the end of its log on.
func findAbsencesAfterLog(an *Cluster, m *Member) {
	p := m.Processes[len(m.Processes)-1]
	if p.To == 0 && an.End > 0 {
		return
	}
	a := absenceAfter(an, m, p, an.End)
	if a.Exit == nil {
		if m.hasMoved = isDialledAtOldURL(an, m, p); !m.hasMoved {
			findAbsencesFromPeers(an, m, p.To-clockNoise, an.End+1)
		}
		return
	}
	an.Absences = append(an.Absences, a)
	if f := reconnection(an, a, an.End); f != nil { // The log of the next process is missing.
		a.To, a.Returned, a.Contact, a.EndedEarlier = f.At, true, f, !showsReturn(an, f, a.From)
		findAbsencesFromPeers(an, m, f.At, an.End+1)
	}
}

// isDialledAtOldURL reports whether a process is running under a new peer URL: it connects to its peers, but their
// connections to its registered address are refused. A different advertised URL alone proves nothing, because etcd
// ignores that flag after the first start. If the process had simply stopped, its established connections would have
// broken too.
func isDialledAtOldURL(an *Cluster, m *Member, p reading.Process) bool {
	isAdvertised := func(address string) bool { return strings.Contains(p.Settings.PeerURLs+",", "//"+address+",") }
	reports := FactsBetween(m.peerReports, p.From, an.End)
	contact := slices.IndexFunc(reports, isContact)
	if contact < 0 || p.Settings.PeerURLs == "" || m.Address == "" || isAdvertised(m.Address) {
		return false
	}
	refused := false
	for _, f := range reports[contact:] {
		if f.Kind == fact.Disconnected && f.Fault != fact.FaultRefused || isAdvertised(dialledAddress(f.Quote)) {
			return false
		}
		refused = refused || f.Fault == fact.FaultRefused && f.At < p.To+clockNoise
	}
	return refused
}

// reconnection returns the first line up to a time in which a peer has a new connection to an absent member, or nil.
func reconnection(an *Cluster, a *Absence, until record.Time) *fact.Fact {
	reports := FactsBetween(a.Member.peerReports, a.From+reconnectMax, until)
	return First(reports, func(f *fact.Fact) bool { return f.IsAny(fact.PeerActive, fact.Connected) })
}

// absenceAfter returns the absence that follows a process, with the lines that show how the process ended, from the member's own
// log and from those of its peers.
func absenceAfter(an *Cluster, m *Member, p reading.Process, to record.Time) *Absence {
	a := &Absence{Member: m, From: p.To, To: to, Exit: p.Exit}
	var closing *fact.Fact
	for _, f := range FactsBetween(m.Facts, p.From, p.To) {
		if f.Stream == p.Stream && f.Line < p.FirstLine && p.HasStart { // the previous process, within the same second
			continue
		}
		if a.Last = f; f.Kind == fact.Closing {
			closing = f
		}
	}
	switch {
	case p.Exit == nil && closing == nil:
	case p.Exit == nil:
		a.Ending, a.Exit = EndClosing, closing
	case p.Exit.Kind == fact.Signal:
		a.Ending = EndSignal
	case isPartOfRemoval(an, p.Exit):
		a.Ending = EndRemoval
	case p.Starting:
		a.Ending = EndFailedStart
	default:
		a.Ending = EndError
	}
	if a.IsGraceful() || closing != nil {
		return a
	}
	reports := FactsBetween(m.peerReports, p.To-clockNoise, a.To) // the process was still running until its last line
	if i := slices.IndexFunc(reports, isConnectionLoss); i >= 0 {
		if a.Disconnect = reports[i]; a.Exit == nil {
			a.From = max(a.From, reports[i].At)
		}
		a.inferEnding(reports[i:], an.ElectionTimeout)
	}
	return a
}

// inferEnding infers from the peer reports how the member failed. The reports must begin with a.Disconnect.
func (a *Absence) inferEnding(reports []*fact.Fact, electionTimeout record.Time) {
	var early []fact.Fault // how the connections broke at the beginning
	for _, f := range reports {
		if !isConnectionLoss(f) {
			break
		}
		if f.Fault == fact.FaultEnded && a.Fault == nil && a.Disconnect.Fault == fact.FaultTimeout {
			continue // After a timeout, a graceful close only means that a running process dropped a stale connection.
		}
		if a.lastLossReport = f; stopEvidenceStrength(f) > stopEvidenceStrength(a.Fault) {
			a.Fault = f
		}
		if stopEvidenceStrength(f) > 0 && f.IsConnectionLoss() && f.At < a.From+electionTimeout {
			early = append(early, f.Fault)
		}
	}
	a.seenBreak = len(early) > 0
	switch {
	case a.Exit != nil:
	case slices.Contains(early, fact.FaultEnded):
		a.Ending = EndOrderly
	case slices.Contains(early, fact.FaultClosed) && a.Last != nil:
		a.noteCrash()
	}
}

// stopEvidenceStrength rates how well a line about a connection, which may be nil, shows that the process at the other end has stopped.
func stopEvidenceStrength(f *fact.Fact) int {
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
func findAbsencesFromPeers(an *Cluster, m *Member, from, to record.Time) {
	for reports := FactsBetween(m.peerReports, from, to-1); len(reports) > 0; {
		if !isConnectionLoss(reports[0]) {
			reports = reports[1:]
			continue
		}
		first, n := reports[0], len(reports)
		a := &Absence{Member: m, From: first.At, To: min(to, an.End), Returned: to <= an.End, Disconnect: first, Last: lastFactBefore(an, m, first.At)}
		if len(m.Processes) > 0 {
			a.EndedEarlier = a.Returned && !m.Processes[0].HasStart
		}
		if i := slices.IndexFunc(reports, isContact); i >= 0 {
			n, a.To, a.Returned, a.Contact, a.EndedEarlier = i, reports[i].At, true, reports[i], !showsReturn(an, reports[i], first.At)
		}
		a.inferEnding(reports[:n], an.ElectionTimeout)
		switch unseen := !first.IsConnectionLoss() && !ranBefore(an, m, first.At); {
		case unseen && a.Fault == nil:
			a.Ending = EndNeverReached
		case unseen:
			a.Ending = EndNeverRan
		case a.Fault == nil:
			a.Ending = EndSilence
		}
		if !isLateStart(an, a) && !isDoubtfulSilence(an, a, reports[:n]) && !a.isReconnection() {
			an.Absences = append(an.Absences, a)
		}
		reports = reports[n:]
	}
}

// isLateStart reports whether an absence is only that of a new member that is a little late.
func isLateStart(an *Cluster, a *Absence) bool {
	joinedSoon := a.To <= a.Member.joined+an.GracePeriod() && a.To-a.From < startDelayMax
	return a.Unseen() && a.Member.isNew && joinedSoon
}

// isDoubtfulSilence reports whether an absence rests on timeouts that are too weak as evidence, for example because
// they were brief or some peers still reached the member.
func isDoubtfulSilence(an *Cluster, a *Absence, reports []*fact.Fact) bool {
	if !a.TimedOut() {
		return false
	}
	showsSilence := func(f *fact.Fact) bool { return f.Fault == fact.FaultTimeout || f.Kind == fact.PeerInactive }
	return a.To-a.From <= an.ElectionTimeout || !isLostToAllPeers(an, a) || !slices.ContainsFunc(reports, showsSilence)
}

// isReconnection reports whether a member has only replaced a connection, or may be doing so when the logs end.
func (a *Absence) isReconnection() bool {
	if a.TimedOut() || a.To-a.From >= reconnectMax || a.Fault.Fault == fact.FaultRefused {
		return false
	}
	return a.Contact != nil || !a.Returned && a.Ending == EndOrderly
}

// showsReturn reports whether a contact marks the moment at which a member, absent from the time since, came back. The
// member may have been back earlier if the peer that logged the contact had only just started, or if that peer's log is
// filtered.
func showsReturn(an *Cluster, contact *fact.Fact, since record.Time) bool {
	m, at := an.ByID[contact.Member], contact.At
	if m == nil || len(m.Processes) == 0 {
		return !an.IsMixed() || showsReturnWithoutWriter(an, contact)
	}
	if contact.Kind == fact.Connected && !slices.ContainsFunc(FactsBetween(m.Facts, at-record.Second, at+record.Second), func(f *fact.Fact) bool { return f.Kind == fact.PeerActive }) {
		return false // The log has only warnings: etcd 3.4 logs new connections at that level.
	}
	p := m.processAtOrAfter(at)
	return p != nil && (p.From <= since+an.ElectionTimeout || p.From < at-startupMax)
}

// startupMax is how long a process takes at most to connect to the peers that are running.
const startupMax = 3 * record.Second

// ranBefore reports whether a line shows that a member was running before a time.
func ranBefore(an *Cluster, m *Member, at record.Time) bool {
	return len(m.Facts) > 0 && m.Facts[0].At < at || slices.ContainsFunc(FactsBetween(m.peerReports, an.Start, at), isContact) ||
		slices.ContainsFunc(an.Leaderships, func(r *Leadership) bool { return r.Leader == m && r.From < at })
}

// lastFactBefore returns a member's last fact before the given time. It returns nil if there is none, or if a stop
// signal at about that time may have been this member's: in a mixed stream, that line doesn't name its writer.
func lastFactBefore(an *Cluster, m *Member, at record.Time) *fact.Fact {
	own := FactsBetween(m.Facts, an.Start, at)
	stray := func(f *fact.Fact) bool { return f.Kind == fact.Signal && f.Member == 0 }
	if len(own) == 0 || slices.ContainsFunc(FactsBetween(an.Facts, at-an.GracePeriod(), at), stray) {
		return nil
	}
	return own[len(own)-1]
}

// showsReturnWithoutWriter is showsReturn for a line of a mixed stream. Any member may have written the line, so it
// returns false if any other member has just started. It also requires a PeerActive line nearby, because a log that
// lacks those lines has been filtered, and would lack the starts too.
func showsReturnWithoutWriter(an *Cluster, contact *fact.Fact) bool {
	near := FactsBetween(an.Facts, contact.At-startupMax, contact.At+record.Second)
	isActive := func(f *fact.Fact) bool { return f.Kind == fact.PeerActive }
	isOtherStart := func(f *fact.Fact) bool {
		starts := f.Kind == fact.Started || f.Kind == fact.Launched
		return starts && f.Member != 0 && f.Member != contact.Peer
	}
	return slices.ContainsFunc(near, isActive) && !slices.ContainsFunc(near, isOtherStart)
}

// findFirstStart returns when a new member first started. It returns false unless the logs show that the member
// then joined its peers.
func findFirstStart(an *Cluster, m *Member) (at record.Time, is bool) {
	if i := slices.IndexFunc(m.Facts, IsFirstStart); i >= 0 {
		return m.Facts[i].At, an.FirstLeaderFact(m, m.Facts[i].At) != nil
	}
	i := slices.IndexFunc(m.peerReports, isContact)
	if m.HasLog || i < 0 {
		return 0, false
	}
	at = m.peerReports[i].At
	return at, wasAddedBetween(an, m, at-startDelayMax, at) || slices.ContainsFunc(FactsBetween(an.Facts, at-startDelayMax, at), IsFirstStart)
}
