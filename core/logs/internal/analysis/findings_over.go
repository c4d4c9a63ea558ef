package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// quietTimeMin is how long the logs must continue without a problem, such as a slow write, before it counts as over.
const quietTimeMin = 10 * record.Minute

// isOver reports whether a problem has ended. lines are the signs of one known cause, sorted by time.
func isOver(an *Cluster, lines []*fact.Fact) bool {
	last := lines[len(lines)-1]
	switch row := last.Cause(); {
	case last.At == 0: // Go prints flag errors and panics without a timestamp.
		return last.EndsProcess() && hasJoinedLaterInLog(an, last)
	case clearedBy(an, last) != nil:
		return true
	case row.Rank == cause.Fatal || last.Kind == fact.FatalError:
		return hasRestarted(an, lines) || an.IsOld(lines) && !slices.ContainsFunc(lines, func(f *fact.Fact) bool { return !worksAtEnd(an, an.WriterOf(f)) })
	case row.ID == cause.RemovedPeerCalls && hasJoinedSince(an, an.ByID[last.Peer], an.TimeOf(last)):
		return true
	case row.Peers != 0:
		isQuiet := logEnd(an, last)-an.TimeOf(last) > an.GracePeriod() || allMembersWork(an)
		return isQuiet && hasReconnected(an, lines) || an.IsOld(lines) && !isDisruptedSince(an, an.TimeOf(last))
	case row.RaisesAlarm(): // An active alarm is not logged unless a client tries to write.
		return false
	}
	return an.IsOld(lines) || last.Cause().EndsWithLeader && (hasRestarted(an, lines) || hasFoundLeader(an, lines))
}

// IsOld reports whether the log continues long after the last of the lines: for more than quietTimeMin, and more than
// twice the longest interval between them.
func (an *Cluster) IsOld(lines []*fact.Fact) bool {
	last := lines[len(lines)-1]
	pause := record.Time(0)
	for i, f := range lines[1:] {
		pause = max(pause, an.TimeOf(f)-an.TimeOf(lines[i]))
	}
	return last.At > 0 && logEnd(an, last)-an.TimeOf(last) > max(quietTimeMin, 2*pause)
}

// clearedBy returns a later line that announces the end of the problem, such as a cleared alarm, or nil.
func clearedBy(an *Cluster, line *fact.Fact) *fact.Fact {
	return First(an.Signs, func(f *fact.Fact) bool {
		return f.Cause().EndsTopic && f.Cause().Topic == line.Cause().Topic && an.TimeOf(f) > an.TimeOf(line)
	})
}

// isDisruptedSince reports whether a gap, an absence or a campaign had begun by about the given time, and lasts until
// the logs end.
func isDisruptedSince(an *Cluster, at record.Time) bool {
	at += an.GracePeriod()
	g := an.OpenGap()
	return g != nil && g.From <= at ||
		slices.ContainsFunc(an.LastAbsences(), func(a *Absence) bool { return !a.Returned && a.From <= at }) ||
		slices.ContainsFunc(an.Campaigns, func(c *Campaign) bool { return !c.Ended && c.From <= at })
}

// worksAtEnd reports whether the logs show that a member, which may be nil, belongs to a cluster with a leader when they end.
func worksAtEnd(an *Cluster, m *Member) bool {
	if m == nil || an.Final == nil || slices.ContainsFunc(an.Absences, func(a *Absence) bool { return a.Member == m && !a.Returned }) {
		return false
	}
	if n := len(m.peerReports); !m.HasLog {
		return n > 0 && isContact(m.peerReports[n-1])
	}
	return lastView(an, m) == viewLeader
}

// isFromStranger reports whether the rejected connections in the lines came from a process outside the cluster. It
// concludes this if every member can be ruled out as the source, and no member reports such an error about another
// member.
func isFromStranger(an *Cluster, lines []*fact.Fact) bool {
	row, now := lines[0].Cause(), an.MembershipAt(an.End)
	if row.Peers != cause.Obstructed || !row.IsAboutCallers() || !an.KnowsVoters || len(now.Voters) == 0 {
		return false
	}
	if row.ID == cause.ClusterIDMismatch && len(now.Voters) == 1 {
		return false // The member may have lost its data, and the connections may come from its old peers.
	}
	for _, id := range slices.Concat(now.Voters, now.Learners) {
		m := an.ByID[id]
		// Established connections keep working after a certificate has become invalid, so only a member's own log can
		// show that its new connections don't fail.
		isRuledOut := worksAtEnd(an, m) && m.HasLog
		if row.ID == cause.ClusterIDMismatch {
			isRuledOut = worksAtEnd(an, m) || an.Final != nil && cannotBeSource(an, m, an.TimeOf(lines[0]))
		}
		if !isRuledOut || len(an.Logs.OwnClusterStarts[id]) > 0 {
			return false
		}
	}
	return !slices.ContainsFunc(an.Signs, func(f *fact.Fact) bool {
		return f.Cause().Peers == cause.Obstructed && an.ByID[f.Peer] != nil && (f.Member == 0 || an.ByID[f.Member] != nil)
	})
}

// cannotBeSource reports whether a member that is absent when the logs end can be ruled out as the source of rejected
// connections that began at the time since. It can if it was still working at that time, or if nothing listens at its
// address.
func cannotBeSource(an *Cluster, m *Member, since record.Time) bool {
	a := absenceAt(an, m, an.End)
	if a == nil {
		return false
	}
	stillWorked := !a.HasUnknownStart() && a.From > since+clockNoise
	return stillWorked || a.lastLossReport != nil && a.lastLossReport.Fault == fact.FaultRefused
}

// logEnd returns when the log of a line's writer ends.
func logEnd(an *Cluster, f *fact.Fact) record.Time {
	if m := an.ByID[f.Member]; m != nil && len(m.Processes) > 0 {
		return m.Processes[len(m.Processes)-1].To
	}
	return an.Logs.Streams[f.Stream].Now
}

// hasRestarted reports whether each writer of some lines about fatal errors has since started again and joined its cluster, has been
// replaced by a member of the same name, or has been removed.
func hasRestarted(an *Cluster, lines []*fact.Fact) bool {
	last := map[*Member]record.Time{}
	for _, f := range lines {
		last[an.WriterOf(f)] = an.TimeOf(f)
	}
	for m, at := range last {
		if !isRemovedAfter(an, m, lines[0], at) && !hasJoinedSince(an, m, at) {
			return false
		}
	}
	return true
}

// hasJoinedSince reports whether a member, which may be nil, or one that has replaced it has joined the cluster after a time.
func hasJoinedSince(an *Cluster, m *Member, at record.Time) bool {
	return m != nil && at > 0 && slices.ContainsFunc(FactsBetween(an.Facts, at+1, an.End), func(f *fact.Fact) bool {
		by := an.ByID[f.Member]
		return f.Kind == fact.Published && by != nil && by.isOrReplaces(m)
	})
}

// hasJoinedLaterInLog reports whether the stream of a line later shows a process joining its cluster. It compares line
// numbers, so the line needs no timestamp.
func hasJoinedLaterInLog(an *Cluster, line *fact.Fact) bool {
	joins := func(f *fact.Fact) bool {
		return f.Kind == fact.Published && f.Stream == line.Stream && f.Line > line.Line
	}
	return !an.IsMixed() && slices.ContainsFunc(an.Facts, joins)
}

// hasFoundLeader reports whether each writer of some lines has since found a leader, or has been removed.
func hasFoundLeader(an *Cluster, lines []*fact.Fact) bool {
	last := map[*Member]record.Time{}
	for _, f := range lines {
		last[an.WriterOf(f)] = an.TimeOf(f)
	}
	for m, at := range last {
		if m == nil || !an.WasRemoved(m) && (an.FirstLeaderFact(m, at+1) == nil || !worksAtEnd(an, m)) {
			return false
		}
	}
	return true
}

// hasReconnected reports whether each connection that failed in some lines has worked since, or one of its ends has been removed.
func hasReconnected(an *Cluster, lines []*fact.Fact) bool {
	last := map[[2]fact.ID]record.Time{}
	for _, f := range lines {
		at, ends := an.TimeOf(f), [2]fact.ID{f.Member, f.Peer}
		if f.Kind == fact.PeerSymptom {
			at -= an.GracePeriod() / 2 // The prober reports a failure for some seconds after it has ended.
		}
		last[ends] = max(last[ends], at)
	}
	for ends, at := range last {
		works := func(f *fact.Fact) bool {
			isSamePeer := f.Peer != f.Member && cmp.Or(ends[1], f.Peer) == f.Peer
			return f.Member == ends[0] && isSamePeer && isContact(f)
		}
		isMoot := an.RemovedAt(an.ByID[ends[0]]) > an.TimeOf(lines[0]) || an.RemovedAt(an.ByID[ends[1]]) > 0
		if !isMoot && !slices.ContainsFunc(FactsBetween(an.Facts, at, an.End), works) {
			return false
		}
	}
	return true
}

// allMembersWork reports whether the membership is known, and worksAtEnd holds for every voter and learner.
func allMembersWork(an *Cluster) bool {
	now := an.MembershipAt(an.End)
	fails := func(id fact.ID) bool { return !worksAtEnd(an, an.ByID[id]) }
	return an.KnowsVoters && len(now.Voters) > 0 && !slices.ContainsFunc(slices.Concat(now.Voters, now.Learners), fails)
}

// repairSince returns a later line that shows the repair for an alarm: a defragmentation, or the removal of a member. It may be nil.
func repairSince(an *Cluster, line *fact.Fact) *fact.Fact {
	for _, f := range slices.Concat(an.Facts, an.secondary) {
		isDefragmented := line.Cause().MayNeed == cause.MakeRoom && f.Kind == fact.Defragmented
		isRemoval := line.Cause().MayNeed == cause.ReplaceDiffering && f.Kind == fact.RemovedMember && an.RemovedAt(an.ByID[f.Peer]) > an.TimeOf(line)
		if (isDefragmented || isRemoval) && an.TimeOf(f) > an.TimeOf(line) {
			return f
		}
	}
	return nil
}

// isRemovedAfter reports whether a member that failed at the given time was removed afterwards, which resolves the
// failure. It returns false if line, the member's error, is itself about having been removed.
func isRemovedAfter(an *Cluster, m *Member, line *fact.Fact, at record.Time) bool {
	return at > 0 && an.RemovedAt(m) > at && (line.Sign == 0 || line.Cause().ID != cause.MemberRemoved)
}
