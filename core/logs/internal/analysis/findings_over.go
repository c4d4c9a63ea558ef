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
func (d *Diagnosis) isOver(lines []*fact.Fact) bool {
	last := lines[len(lines)-1]
	switch row := last.Cause(); {
	case last.At == 0: // Go prints a wrong flag or a panic without a time.
		return last.EndsProcess() && d.hasJoinedBelow(last)
	case d.clearedBy(last) != nil:
		return true
	case row.Rank == cause.Fatal || last.Kind == fact.FatalError:
		return d.hasRestarted(lines) || d.isOld(lines) && !slices.ContainsFunc(lines, func(f *fact.Fact) bool { return !d.worksAtEnd(d.WriterOf(f)) })
	case row.ID == cause.RemovedPeerCalls && d.hasJoinedSince(d.ByID[last.Peer], d.TimeOf(last)):
		return true
	case row.Peers != 0:
		isQuiet := d.logEnd(last)-d.TimeOf(last) > d.GracePeriod() || d.allMembersWork()
		return isQuiet && d.hasReconnected(lines) || d.isOld(lines) && !d.isApartSince(d.TimeOf(last))
	case row.RaisesAlarm(): // An alarm leaves no line while nobody writes.
		return false
	}
	return d.isOld(lines) || last.Cause().Passes && (d.hasRestarted(lines) || d.hasFoundLeader(lines))
}

// isOld reports whether the log goes on for long after some lines, and for much longer than any pause between them.
func (d *Diagnosis) isOld(lines []*fact.Fact) bool {
	last := lines[len(lines)-1]
	pause := record.Time(0)
	for i, f := range lines[1:] {
		pause = max(pause, d.TimeOf(f)-d.TimeOf(lines[i]))
	}
	return last.At > 0 && d.logEnd(last)-d.TimeOf(last) > max(quietTimeMin, 2*pause)
}

// clearedBy returns a later line which shows that the trouble of a line is over, or nil.
func (d *Diagnosis) clearedBy(line *fact.Fact) *fact.Fact {
	for _, f := range d.Signs {
		if f.Cause().Ends && f.Cause().Topic == line.Cause().Topic && d.TimeOf(f) > d.TimeOf(line) {
			return f
		}
	}
	return nil
}

// isApartSince reports whether a member has been missing, or without a leader, from about a time until the logs end.
func (d *Diagnosis) isApartSince(at record.Time) bool {
	at += d.GracePeriod()
	g := d.OpenGap()
	return g != nil && g.From <= at ||
		slices.ContainsFunc(d.LastAbsences(), func(a *Absence) bool { return !a.Returned && a.From <= at }) ||
		slices.ContainsFunc(d.Campaigns, func(c *Campaign) bool { return !c.Ended && c.From <= at })
}

// worksAtEnd reports whether the logs show that a member, which may be nil, belongs to a cluster with a leader when they end.
func (d *Diagnosis) worksAtEnd(m *Member) bool {
	if m == nil || d.Final == nil || slices.ContainsFunc(d.Absences, func(a *Absence) bool { return a.Member == m && !a.Returned }) {
		return false
	}
	if n := len(m.peerReports); !m.HasLog {
		return n > 0 && isContact(m.peerReports[n-1])
	}
	return d.lastView(m) == viewLeader
}

// isFromStranger reports whether the failed connections of some lines came from outside the cluster: all its members work or are gone, and
// none has such trouble with another.
func (d *Diagnosis) isFromStranger(lines []*fact.Fact) bool {
	row, now := lines[0].Cause(), d.MembershipAt(d.End)
	if row.Peers != cause.Obstructed || !row.IsAboutCallers() || !d.KnowsVoters || len(now.Voters) == 0 {
		return false
	}
	if row.ID == cause.ClusterIDMismatch && len(now.Voters) == 1 {
		return false // It may have lost its data, and be called by its old cluster.
	}
	for _, id := range slices.Concat(now.Voters, now.Learners) {
		m := d.ByID[id]
		// A connection outlives the certificate that opened it, so only a member's own log shows that it makes no calls in vain.
		isInnocent := d.worksAtEnd(m) && m.HasLog
		if row.ID == cause.ClusterIDMismatch {
			isInnocent = d.worksAtEnd(m) || d.Final != nil && d.cannotHaveCalled(m, d.TimeOf(lines[0]))
		}
		if !isInnocent || len(d.Logs.OwnClusterStarts[id]) > 0 {
			return false
		}
	}
	return !slices.ContainsFunc(d.Signs, func(f *fact.Fact) bool {
		return f.Cause().Peers == cause.Obstructed && d.ByID[f.Peer] != nil && (f.Member == 0 || d.ByID[f.Member] != nil)
	})
}

// cannotHaveCalled reports whether a member that is away when the logs end cannot be a caller that began at a time: it still worked
// then, or nothing listens at its address.
func (d *Diagnosis) cannotHaveCalled(m *Member, since record.Time) bool {
	a := d.absenceAt(m, d.End)
	if a == nil {
		return false
	}
	stillWorked := !a.HasUnknownStart() && a.From > since+clockNoise
	return stillWorked || a.lastSign != nil && a.lastSign.Fault == fact.FaultRefused
}

// logEnd returns when the log of a line's writer ends.
func (d *Diagnosis) logEnd(f *fact.Fact) record.Time {
	if m := d.ByID[f.Member]; m != nil && len(m.Processes) > 0 {
		return m.Processes[len(m.Processes)-1].To
	}
	return d.Logs.Streams[f.Stream].Now
}

// hasRestarted reports whether each writer of some lines about fatal errors has since started again and joined its cluster, has been
// replaced by a member of the same name, or has been removed.
func (d *Diagnosis) hasRestarted(lines []*fact.Fact) bool {
	last := map[*Member]record.Time{}
	for _, f := range lines {
		last[d.WriterOf(f)] = d.TimeOf(f)
	}
	for m, at := range last {
		if !d.isRemovedAfter(m, lines[0], at) && !d.hasJoinedSince(m, at) {
			return false
		}
	}
	return true
}

// hasJoinedSince reports whether a member, which may be nil, or one that has replaced it has joined the cluster after a time.
func (d *Diagnosis) hasJoinedSince(m *Member, at record.Time) bool {
	return m != nil && at > 0 && slices.ContainsFunc(FactsBetween(d.Facts, at+1, d.End), func(f *fact.Fact) bool {
		by := d.ByID[f.Member]
		return f.Kind == fact.Published && by != nil && by.standsFor(m)
	})
}

// hasJoinedBelow reports whether a line's log goes on with a process that joins its cluster.
func (d *Diagnosis) hasJoinedBelow(line *fact.Fact) bool {
	joins := func(f *fact.Fact) bool {
		return f.Kind == fact.Published && f.Stream == line.Stream && f.Line > line.Line
	}
	return !d.IsMixed() && slices.ContainsFunc(d.Facts, joins)
}

// hasFoundLeader reports whether each writer of some lines has since found a leader, or has been removed.
func (d *Diagnosis) hasFoundLeader(lines []*fact.Fact) bool {
	last := map[*Member]record.Time{}
	for _, f := range lines {
		last[d.WriterOf(f)] = d.TimeOf(f)
	}
	for m, at := range last {
		if m == nil || !d.WasRemoved(m) && (d.FirstLeaderFact(m, at+1) == nil || !d.worksAtEnd(m)) {
			return false
		}
	}
	return true
}

// hasReconnected reports whether each connection that failed in some lines has worked since, or one of its ends has been removed.
func (d *Diagnosis) hasReconnected(lines []*fact.Fact) bool {
	last := map[[2]fact.ID]record.Time{}
	for _, f := range lines {
		at, ends := d.TimeOf(f), [2]fact.ID{f.Member, f.Peer}
		if f.Kind == fact.PeerSymptom {
			at -= d.GracePeriod() / 2 // The prober reports a failure for some seconds after it has ended.
		}
		last[ends] = max(last[ends], at)
	}
	for ends, at := range last {
		works := func(f *fact.Fact) bool {
			isSamePeer := f.Peer != f.Member && cmp.Or(ends[1], f.Peer) == f.Peer
			return f.Member == ends[0] && isSamePeer && isContact(f)
		}
		isMoot := d.RemovedAt(d.ByID[ends[0]]) > d.TimeOf(lines[0]) || d.RemovedAt(d.ByID[ends[1]]) > 0
		if !isMoot && !slices.ContainsFunc(FactsBetween(d.Facts, at, d.End), works) {
			return false
		}
	}
	return true
}

// allMembersWork reports whether the logs show all members, and each with a leader when they end.
func (d *Diagnosis) allMembersWork() bool {
	now := d.MembershipAt(d.End)
	fails := func(id fact.ID) bool { return !d.worksAtEnd(d.ByID[id]) }
	return d.KnowsVoters && len(now.Voters) > 0 && !slices.ContainsFunc(slices.Concat(now.Voters, now.Learners), fails)
}

// repairSince returns a later line that shows the repair for an alarm: a defragmentation, or the removal of a member. It may be nil.
func (d *Diagnosis) repairSince(line *fact.Fact) *fact.Fact {
	for _, f := range slices.Concat(d.Facts, d.secondary) {
		isDefragmented := line.Cause().MayNeed == cause.MakeRoom && f.Kind == fact.Defragmented
		isRemoval := line.Cause().MayNeed == cause.ReplaceDiffering && f.Kind == fact.RemovedMember && d.RemovedAt(d.ByID[f.Peer]) > d.TimeOf(line)
		if (isDefragmented || isRemoval) && d.TimeOf(f) > d.TimeOf(line) {
			return f
		}
	}
	return nil
}

// isRemovedAfter reports whether a member was removed after a time at which it failed with a line, which ends its trouble unless the
// removal is that trouble.
func (d *Diagnosis) isRemovedAfter(m *Member, line *fact.Fact, at record.Time) bool {
	return at > 0 && d.RemovedAt(m) > at && (line.Sign == 0 || line.Cause().ID != cause.MemberRemoved)
}
