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
func (an *analysis) isOver(lines []*fact.Fact) bool {
	last := lines[len(lines)-1]
	switch row := last.Cause(); {
	case last.At == 0:
		return false
	case an.clearedBy(last) != nil:
		return true
	case row.Rank == cause.Fatal || last.Kind == fact.FatalError:
		return an.hasRestarted(lines) || an.isOld(lines) && !slices.ContainsFunc(lines, func(f *fact.Fact) bool { return !an.worksAtEnd(an.writerOf(f)) })
	case row.Peers != 0:
		return an.logEnd(last)-an.timeOf(last) > an.gracePeriod() && an.hasReconnected(lines) || an.isOld(lines) && !an.isApartSince(an.timeOf(last))
	case row.RaisesAlarm(): // An alarm leaves no line while nobody writes.
		return false
	}
	return an.isOld(lines)
}

// isOld reports whether the log goes on for long after some lines, and for much longer than any pause between them.
func (an *analysis) isOld(lines []*fact.Fact) bool {
	last := lines[len(lines)-1]
	pause := record.Time(0)
	for i, f := range lines[1:] {
		pause = max(pause, an.timeOf(f)-an.timeOf(lines[i]))
	}
	return last.At > 0 && an.logEnd(last)-an.timeOf(last) > max(quietTimeMin, 2*pause)
}

// clearedBy returns a later line which shows that the trouble of a line is over, or nil.
func (an *analysis) clearedBy(line *fact.Fact) *fact.Fact {
	for _, f := range an.signs {
		if f.Cause().Ends && f.Cause().Topic == line.Cause().Topic && an.timeOf(f) > an.timeOf(line) {
			return f
		}
	}
	return nil
}

// isApartSince reports whether a member has been missing, or without a leader, from about a time until the logs end.
func (an *analysis) isApartSince(at record.Time) bool {
	at += an.gracePeriod()
	g := an.openGap()
	return g != nil && g.from <= at ||
		slices.ContainsFunc(an.lastAbsences(), func(a *absence) bool { return !a.returned && a.from <= at }) ||
		slices.ContainsFunc(an.campaigns, func(c *campaign) bool { return !c.ended && c.from <= at })
}

// worksAtEnd reports whether the logs show that a member, which may be nil, belongs to a cluster with a leader when they end.
func (an *analysis) worksAtEnd(m *member) bool {
	if m == nil || an.finalLeadership() == nil || slices.ContainsFunc(an.absences, func(a *absence) bool { return a.member == m && !a.returned }) {
		return false
	}
	if n := len(m.peerReports); !m.hasLog {
		return n > 0 && isContact(m.peerReports[n-1])
	}
	return an.lastView(m) == viewLeader
}

// isFromStranger reports whether the failed connections of some lines came from outside the cluster: all its members work, and
// none has such trouble with another.
func (an *analysis) isFromStranger(lines []*fact.Fact) bool {
	row, now := lines[0].Cause(), an.membershipAt(an.end)
	if row.Peers != cause.Obstructed || !row.IsAboutCallers() || !an.knowsVoters || len(now.voters) == 0 {
		return false
	}
	for _, id := range slices.Concat(now.voters, now.learners) {
		// A connection outlives the certificate that opened it, so only a member's own log shows that it makes no calls in vain.
		if m := an.byID[id]; !an.worksAtEnd(m) || len(an.reader.ownClusterStarts[id]) > 0 || !m.hasLog && row.ID != cause.ClusterIDMismatch {
			return false
		}
	}
	return !slices.ContainsFunc(an.signs, func(f *fact.Fact) bool {
		return f.Cause().Peers == cause.Obstructed && an.byID[f.Peer] != nil && (f.Member == 0 || an.byID[f.Member] != nil)
	})
}

// logEnd returns when the log of a line's writer ends.
func (an *analysis) logEnd(f *fact.Fact) record.Time {
	if m := an.byID[f.Member]; m != nil && len(m.processes) > 0 {
		return m.processes[len(m.processes)-1].to
	}
	return an.reader.streams[f.Stream].now
}

// hasRestarted reports whether each writer of some lines about fatal errors has since started again and joined its cluster, has been
// replaced by a member of the same name, or has been removed.
func (an *analysis) hasRestarted(lines []*fact.Fact) bool {
	last := map[*member]record.Time{}
	for _, f := range lines {
		last[an.writerOf(f)] = an.timeOf(f)
	}
	for m, at := range last {
		if an.isRemovedAfter(m, lines[0], at) {
			continue
		}
		if m == nil || at == 0 || !slices.ContainsFunc(factsBetween(an.facts, at+1, an.end), func(f *fact.Fact) bool {
			by := an.byID[f.Member]
			return f.Kind == fact.Published && by != nil && (by == m || m.ownName != "" && by.ownName == m.ownName)
		}) {
			return false
		}
	}
	return true
}

// hasReconnected reports whether each connection that failed in some lines has worked since.
func (an *analysis) hasReconnected(lines []*fact.Fact) bool {
	last := map[[2]fact.ID]record.Time{}
	for _, f := range lines {
		last[[2]fact.ID{f.Member, f.Peer}] = an.timeOf(f)
	}
	for ends, at := range last {
		// The prober reports a failure for some seconds after it has ended.
		if !slices.ContainsFunc(factsBetween(an.facts, at-an.gracePeriod()/2, an.end), func(f *fact.Fact) bool {
			return f.Member == ends[0] && f.Peer != f.Member && (ends[1] == 0 || f.Peer == ends[1]) && isContact(f) ||
				f.Kind == fact.RemovedMember && f.Peer == ends[1]
		}) {
			return false
		}
	}
	return true
}

// writerOf returns the member that wrote a line, or nil. A process that fails at its start may log its name, but no id.
func (an *analysis) writerOf(f *fact.Fact) *member {
	if m := an.byID[f.Member]; m != nil {
		return m
	}
	s := an.reader.streams[f.Stream]
	name := s.processes[s.processAt(f.Line)].name
	if name == "" || s.mixed {
		return nil
	}
	return an.bearerOf(name, f.At)
}

// bearerOf returns the member that had a name at a time, or nil. A replacement takes over the name when it is added or, if the logs
// lack that, when it first runs.
func (an *analysis) bearerOf(name string, at record.Time) (bearer *member) {
	var since record.Time
	for _, m := range an.members {
		if m.ownName != name {
			continue
		}
		from := an.start
		if i := slices.IndexFunc(an.memberships, func(in membership) bool { return in.has(m.id) }); i > 0 {
			from = an.memberships[i].at
		} else if len(m.facts) > 0 {
			from = m.facts[0].At
		}
		if bearer == nil || from <= at && from > since || since > at && from < since {
			bearer, since = m, from
		}
	}
	return bearer
}

// writersOf returns the members that are known to have written some lines.
func (an *analysis) writersOf(lines []*fact.Fact) (all []*member) {
	for _, f := range lines {
		if m := an.writerOf(f); m != nil && !slices.Contains(all, m) {
			all = append(all, m)
		}
	}
	return all
}

// timeOf returns the time of a fact by the cluster's clock. alignClocks doesn't correct secondary facts.
func (an *analysis) timeOf(f *fact.Fact) record.Time {
	if m := an.byID[f.Member]; m != nil && f.Kind.IsSecondary() {
		return f.At - m.clockOffset
	}
	return f.At
}

// findSigns goes through the facts that no incident accounts for. Those that show a known cause become signs, and the other warnings
// count as unexplained.
func (r *Reader) findSigns(ofEtcd []bool, candidates func(origin) []*analysis) {
	add := func(s *analysis, f *fact.Fact) {
		s.unexplained.kinds[f.Kind] = true
		switch file := r.streams[f.Stream].file; {
		case f.Sign > 0 && !s.dependsOnWriter(f):
			if ofEtcd[file] {
				s.signs = append(s.signs, f)
			}
		case f.Template > 0:
			s.unexplained.add(r.warnings.templates[f.Template-1], int(f.Count), position{file, f.Line})
		}
	}
	orphans := r.orphans
	for _, s := range r.analyses {
		if !s.isReportable() {
			orphans = append(append(orphans, s.facts...), s.secondary...)
			continue
		}
		for _, f := range s.unexplainedFacts() {
			add(s, f)
		}
	}
	for _, f := range orphans {
		for _, s := range candidates(origin{r.streams[f.Stream].file, f.Stream}) {
			if f.Template > 0 || f.Sign > 0 {
				add(s, f)
			} else if !f.Kind.IsSecondary() {
				s.unattributed = append(s.unattributed, f)
			}
		}
	}
	for _, s := range r.analyses {
		s.signs = withoutMentions(s.signs)
	}
}

// withoutMentions removes the signs within prose, if a real line shows a trouble that is at least as serious.
func withoutMentions(signs []*fact.Fact) []*fact.Fact {
	worst := cause.Symptom + 1
	for _, f := range signs {
		if !f.Mention {
			worst = min(worst, f.Cause().Rank)
		}
	}
	return slices.DeleteFunc(signs, func(f *fact.Fact) bool { return f.Mention && f.Cause().Rank >= worst })
}
