package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// quietTimeMin is how long the logs must go on without a slow write, a client's error or the like, until that counts as over.
const quietTimeMin = 10 * record.Minute

// isOver reports whether the logs show that the trouble of some lines, which are sorted by time, has ended.
func isOver(an *Cluster, lines []*fact.Fact) bool {
	last := lines[len(lines)-1]
	switch row := last.Cause(); {
	case last.At == 0: // Go prints a wrong flag or a panic without a time.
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
	case row.RaisesAlarm(): // An alarm leaves no line while nobody writes.
		return false
	}
	return an.IsOld(lines) || last.Cause().Passes && (hasRestarted(an, lines) || hasFoundLeader(an, lines))
}

// IsOld reports whether the log goes on for long after some lines, and for much longer than any pause between them.
func (an *Cluster) IsOld(lines []*fact.Fact) bool {
	last := lines[len(lines)-1]
	pause := record.Time(0)
	for i, f := range lines[1:] {
		pause = max(pause, an.TimeOf(f)-an.TimeOf(lines[i]))
	}
	return last.At > 0 && logEnd(an, last)-an.TimeOf(last) > max(quietTimeMin, 2*pause)
}

// clearedBy returns a later line which shows that the trouble of a line is over, or nil.
func clearedBy(an *Cluster, line *fact.Fact) *fact.Fact {
	return First(an.Signs, func(f *fact.Fact) bool {
		return f.Cause().Ends && f.Cause().Topic == line.Cause().Topic && an.TimeOf(f) > an.TimeOf(line)
	})
}

// isDisruptedSince reports whether a member has been missing, or without a leader, from about a time until the logs end.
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

// isFromStranger reports whether the failed connections of some lines came from outside the cluster: all its members work or are gone, and
// none has such trouble with another.
func isFromStranger(an *Cluster, lines []*fact.Fact) bool {
	row, now := lines[0].Cause(), an.MembershipAt(an.End)
	if row.Peers != cause.Obstructed || !row.IsAboutCallers() || !an.KnowsVoters || len(now.Voters) == 0 {
		return false
	}
	if row.ID == cause.ClusterIDMismatch && len(now.Voters) == 1 {
		return false // It may have lost its data, and be called by its old cluster.
	}
	for _, id := range slices.Concat(now.Voters, now.Learners) {
		m := an.ByID[id]
		// A connection outlives the certificate that opened it, so only a member's own log shows that it makes no calls in vain.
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

// cannotBeSource reports whether a member that is away when the logs end cannot be a caller that began at a time: it still worked
// then, or nothing listens at its address.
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

// hasJoinedLaterInLog reports whether a line's log goes on with a process that joins its cluster.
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

// allMembersWork reports whether the logs show all members, and each with a leader when they end.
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

// isRemovedAfter reports whether a member was removed after a time at which it failed with a line, which ends its trouble unless the
// removal is that trouble.
func isRemovedAfter(an *Cluster, m *Member, line *fact.Fact, at record.Time) bool {
	return at > 0 && an.RemovedAt(m) > at && (line.Sign == 0 || line.Cause().ID != cause.MemberRemoved)
}
