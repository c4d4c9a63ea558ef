package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// Casualty is a server that cannot take part in its cluster when the logs end.
type Casualty struct {
	Member   *Member    // nil if the logs don't show its id
	Name     string     // its name in etcd; may be empty
	Line     *fact.Fact // the line that shows why
	Settings fact.Settings
	Repeats  bool // the previous process failed with an error about its data
}

// Casualties returns the servers that cannot run when the logs end. It leaves out those about which there is any doubt.
func (an *Cluster) Casualties() (all []Casualty) {
	for _, l := range an.lifelines {
		n := len(l.processes)
		for n > 1 && !l.processes[n-1].HasRun() {
			n--
		}
		last := &l.processes[n-1]
		if l.mixed || last.Cause == nil || !isStillDown(an, last) || !belongsToCluster(an, last) {
			continue
		}
		c := Casualty{Member: an.WriterOf(last.Cause), Name: last.Name, Line: last.Cause, Settings: last.Settings}
		c.Repeats = n > 1 && l.processes[n-2].Cause != nil && l.processes[n-2].Cause.Cause().MayNeed.IsAboutOwnData()
		if m := c.Member; m != nil {
			c.Name, c.Settings = cmp.Or(c.Name, m.OwnName), c.Settings.Or(m.Settings)
		}
		isSame := func(other Casualty) bool { return other.Member == c.Member && other.Name == c.Name && c.Name != "" }
		if !slices.ContainsFunc(all, isSame) {
			all = append(all, c)
		}
	}
	return all
}

// belongsToCluster reports whether the logs show that a failed process belonged to this cluster. A matching member name
// or file proves little, because different clusters often use the same names.
func belongsToCluster(an *Cluster, p *reading.Process) bool {
	m := an.WriterOf(p.Cause)
	switch {
	case hasLoggedOwnID(p) || len(an.Members) == 0:
		return true
	// Less proof is needed here, because the lack of a majority rules out the repairs that could hit the wrong server.
	case m == nil && an.LacksMajority():
		return len(an.MembersWithoutLog()) > 0
	case m == nil:
		return slices.ContainsFunc(an.MissingMembers(), func(m *Member) bool { return !m.HasLog && isReportedDownDuring(m, p) })
	}
	known := lastProcessWithID(m, p.From)
	if known != nil && (differ(known.Settings.PeerURLs, p.Settings.PeerURLs) || differ(known.Settings.ClientURLs, p.Settings.ClientURLs)) {
		return false
	}
	isAtSameAddress := known != nil && hasSameAddress(known, p) && !p.FailsAfterSilence
	return isAtSameAddress || isReportedDownDuring(m, p)
}

// lastProcessWithID returns a member's last process before a time that has logged its id, or nil.
func lastProcessWithID(m *Member, before record.Time) *reading.Process {
	for i := len(m.Processes) - 1; i >= 0; i-- {
		if p := &m.Processes[i]; p.From < before && hasLoggedOwnID(p) {
			return p
		}
	}
	return nil
}

// hasSameAddress reports whether two processes have logged the same name, data directory, and peer or client URLs.
func hasSameAddress(a, b *reading.Process) bool {
	x, y := a.Settings, b.Settings
	sharesURLs := x.PeerURLs != "" && x.PeerURLs == y.PeerURLs || x.ClientURLs != "" && x.ClientURLs == y.ClientURLs
	return a.Name == b.Name && x.DataDir == y.DataDir && sharesURLs
}

// hasLoggedOwnID reports whether a process has logged its member id. If startup lines are missing, a failed start can
// look like the end of the previous process. So it returns false for an error that is typical of a start, unless the
// log shows that the process had just started.
func hasLoggedOwnID(p *reading.Process) bool {
	if p.Cause != nil && (p.Cause.Cause().AtStart || p.Cause.Cause().ProvesPeer) && !hasJustStarted(p) {
		return false
	}
	return p.HasOwnID && !p.FailsAfterSilence
}

func hasJustStarted(p *reading.Process) bool { return p.HasStart && p.To-p.From < reading.SilenceMax }

// isReportedDownDuring reports whether the last peer report about a member is a connection loss, at about the time when
// p ended.
func isReportedDownDuring(m *Member, p *reading.Process) bool {
	n := len(m.peerReports)
	return n > 0 && isConnectionLoss(m.peerReports[n-1]) && (m.peerReports[n-1].At-p.To).Abs() < reading.SilenceMax
}

// isStillDown reports whether the server of a failed process has neither run again nor been replaced, as far as the
// logs show.
func isStillDown(an *Cluster, p *reading.Process) bool {
	isCurrent := an.HasOngoing(func(f *Finding) bool { return f.Row == p.Cause.Cause() })
	if !isCurrent || hasRestarted(an, []*fact.Fact{p.Cause}) || hasLaterProcess(an, p) {
		return false
	}
	lastSign := max(p.To, an.TimeOf(p.Cause))
	if m := an.WriterOf(p.Cause); m != nil {
		if an.WasRemoved(m) && p.Cause.Cause().ID != cause.MemberRemoved {
			return false
		}
		for _, f := range FactsBetween(m.peerReports, lastSign+reconnectMax, an.End) {
			if isContact(f) {
				return false
			}
			lastSign = f.At
		}
	}
	return an.End-lastSign < quietTimeMin // Peers complain every few seconds about a member that is down.
}

// hasLaterProcess reports whether any log has a later process of the same server.
func hasLaterProcess(an *Cluster, p *reading.Process) bool {
	for _, s := range an.Logs.Streams {
		for _, other := range s.Processes {
			isSame := p.Member != 0 && other.Member == p.Member || p.Name != "" && other.Name == p.Name
			continuesLog := s.Index == p.Stream && other.FirstLine > p.FirstLine
			if (isSame || continuesLog) && other.HasRun() && other.From > p.To+clockNoise+clockOffsetOf(an, p) {
				return true
			}
		}
	}
	return false
}

// clockOffsetOf returns the offset that alignClocks has subtracted from the times of a process's member.
func clockOffsetOf(an *Cluster, p *reading.Process) record.Time {
	if m := an.ByID[p.Member]; m != nil {
		return m.ClockOffset
	}
	return 0
}

// IsRunning reports whether a member's own log shows a process that has not ended, and no peer has lost it since.
func (an *Cluster) IsRunning(m *Member) bool {
	n := len(m.Processes)
	return n > 0 && m.Processes[n-1].ExitReason() == nil && !slices.Contains(an.MissingMembers(), m)
}
