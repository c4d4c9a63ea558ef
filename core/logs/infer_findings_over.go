package logs

import (
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// quietTimeMin is how long the logs must go on without a slow write, a client's error or the like, until that counts as over.
const quietTimeMin = 10 * record.Minute

// isOver reports whether the logs show that the trouble of some lines, which are sorted by time, has ended.
func (d *diagnosis) isOver(lines []*fact.Fact) bool {
	last := lines[len(lines)-1]
	switch row := last.Cause(); {
	case last.At == 0:
		return false
	case d.clearedBy(last) != nil:
		return true
	case row.Rank == cause.Fatal || last.Kind == fact.FatalError:
		return d.hasRestarted(lines) || d.isOld(lines) && !slices.ContainsFunc(lines, func(f *fact.Fact) bool { return !d.worksAtEnd(d.writerOf(f)) })
	case row.Peers != 0:
		return d.logEnd(last)-d.timeOf(last) > d.gracePeriod() && d.hasReconnected(lines) || d.isOld(lines) && !d.isApartSince(d.timeOf(last))
	case row.RaisesAlarm(): // An alarm leaves no line while nobody writes.
		return false
	}
	return d.isOld(lines)
}

// isOld reports whether the log goes on for long after some lines, and for much longer than any pause between them.
func (d *diagnosis) isOld(lines []*fact.Fact) bool {
	last := lines[len(lines)-1]
	pause := record.Time(0)
	for i, f := range lines[1:] {
		pause = max(pause, d.timeOf(f)-d.timeOf(lines[i]))
	}
	return last.At > 0 && d.logEnd(last)-d.timeOf(last) > max(quietTimeMin, 2*pause)
}

// clearedBy returns a later line which shows that the trouble of a line is over, or nil.
func (d *diagnosis) clearedBy(line *fact.Fact) *fact.Fact {
	for _, f := range d.signs {
		if f.Cause().Ends && f.Cause().Topic == line.Cause().Topic && d.timeOf(f) > d.timeOf(line) {
			return f
		}
	}
	return nil
}

// isApartSince reports whether a member has been missing, or without a leader, from about a time until the logs end.
func (d *diagnosis) isApartSince(at record.Time) bool {
	at += d.gracePeriod()
	g := d.openGap()
	return g != nil && g.from <= at ||
		slices.ContainsFunc(d.lastAbsences(), func(a *absence) bool { return !a.returned && a.from <= at }) ||
		slices.ContainsFunc(d.campaigns, func(c *campaign) bool { return !c.ended && c.from <= at })
}

// worksAtEnd reports whether the logs show that a member, which may be nil, belongs to a cluster with a leader when they end.
func (d *diagnosis) worksAtEnd(m *member) bool {
	if m == nil || d.final == nil || slices.ContainsFunc(d.absences, func(a *absence) bool { return a.member == m && !a.returned }) {
		return false
	}
	if n := len(m.peerReports); !m.hasLog {
		return n > 0 && isContact(m.peerReports[n-1])
	}
	return d.lastView(m) == viewLeader
}

// isFromStranger reports whether the failed connections of some lines came from outside the cluster: all its members work, and
// none has such trouble with another.
func (d *diagnosis) isFromStranger(lines []*fact.Fact) bool {
	row, now := lines[0].Cause(), d.membershipAt(d.end)
	if row.Peers != cause.Obstructed || !row.IsAboutCallers() || !d.knowsVoters || len(now.voters) == 0 {
		return false
	}
	for _, id := range slices.Concat(now.voters, now.learners) {
		// A connection outlives the certificate that opened it, so only a member's own log shows that it makes no calls in vain.
		if m := d.byID[id]; !d.worksAtEnd(m) || len(d.reader.ownClusterStarts[id]) > 0 || !m.hasLog && row.ID != cause.ClusterIDMismatch {
			return false
		}
	}
	return !slices.ContainsFunc(d.signs, func(f *fact.Fact) bool {
		return f.Cause().Peers == cause.Obstructed && d.byID[f.Peer] != nil && (f.Member == 0 || d.byID[f.Member] != nil)
	})
}

// logEnd returns when the log of a line's writer ends.
func (d *diagnosis) logEnd(f *fact.Fact) record.Time {
	if m := d.byID[f.Member]; m != nil && len(m.processes) > 0 {
		return m.processes[len(m.processes)-1].to
	}
	return d.reader.streams[f.Stream].now
}

// hasRestarted reports whether each writer of some lines about fatal errors has since started again and joined its cluster, has been
// replaced by a member of the same name, or has been removed.
func (d *diagnosis) hasRestarted(lines []*fact.Fact) bool {
	last := map[*member]record.Time{}
	for _, f := range lines {
		last[d.writerOf(f)] = d.timeOf(f)
	}
	for m, at := range last {
		if d.isRemovedAfter(m, lines[0], at) {
			continue
		}
		if m == nil || at == 0 || !slices.ContainsFunc(factsBetween(d.facts, at+1, d.end), func(f *fact.Fact) bool {
			by := d.byID[f.Member]
			return f.Kind == fact.Published && by != nil && by.standsFor(m)
		}) {
			return false
		}
	}
	return true
}

// hasReconnected reports whether each connection that failed in some lines has worked since.
func (d *diagnosis) hasReconnected(lines []*fact.Fact) bool {
	last := map[[2]fact.ID]record.Time{}
	for _, f := range lines {
		last[[2]fact.ID{f.Member, f.Peer}] = d.timeOf(f)
	}
	for ends, at := range last {
		// The prober reports a failure for some seconds after it has ended.
		if !slices.ContainsFunc(factsBetween(d.facts, at-d.gracePeriod()/2, d.end), func(f *fact.Fact) bool {
			isSameConnection := f.Member == ends[0] && f.Peer != f.Member && (ends[1] == 0 || f.Peer == ends[1])
			return isSameConnection && isContact(f) || f.Kind == fact.RemovedMember && f.Peer == ends[1]
		}) {
			return false
		}
	}
	return true
}

// isRemovedAfter reports whether a member was removed after a time at which it failed with a line, which ends its trouble unless the
// removal is that trouble.
func (d *diagnosis) isRemovedAfter(m *member, line *fact.Fact, at record.Time) bool {
	return at > 0 && d.removedAt(m) > at && (line.Sign == 0 || line.Cause().ID != cause.MemberRemoved)
}
