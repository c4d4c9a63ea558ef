package logs

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// member holds what the logs show about one etcd member, whose own log may be missing.
type member struct {
	id        fact.ID
	name      string
	ownName   string       // the name that the member has in etcd; empty if unknown
	numbered  bool         // the lines give it no name, so it is called S1, S2 or the like
	address   string       // the host and port of its peer URL; empty if unknown
	facts     []*fact.Fact // the facts from the member's own log, sorted by time
	processes []process    // the member's etcd processes, as far as its log shows them
	ownServer bool         // its program shares only the raft library with etcd
	hasLog    bool         // the member's own log is among those that were read

	peerReports []*fact.Fact // the facts that other members logged about their connections to this one, sorted by time

	isNew  bool        // the logs show the member's first start, and that it joined its peers
	joined record.Time // the time of that start

	clockOffset record.Time // how far the member's clock was ahead of the other members' clocks
	clockError  record.Time // the uncertainty of clockOffset
}

// hasServerLines reports whether a member's log has more than the lines of raft, which say nothing about a follower that stops.
func (m *member) hasServerLines() bool {
	return slices.ContainsFunc(m.facts, func(f *fact.Fact) bool { return !f.Kind.IsFromRaft() })
}

// processUntil returns the member's first process whose lines reach a time, or nil.
func (m *member) processUntil(at record.Time) *process {
	i, _ := slices.BinarySearchFunc(m.processes, at, func(p process, at record.Time) int { return cmp.Compare(p.to, at) })
	if i == len(m.processes) {
		return nil
	}
	return &m.processes[i]
}

// refusedConnections reports whether a member's host refused connections between two times.
func (m *member) refusedConnections(from, to record.Time) bool {
	for _, f := range factsBetween(m.peerReports, from, to) {
		if f.Fault == fact.FaultRefused {
			return true
		}
	}
	return false
}

// writerOf returns the member that wrote a line, or nil. A process that fails at its start may log its name, but no id.
func (an *analysis) writerOf(f *fact.Fact) *member {
	if m := an.byID[f.Member]; m != nil {
		return m
	}
	name := an.reader.processOf(f).name
	if name == "" || an.reader.streams[f.Stream].mixed {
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
		isCloser := from <= at && from > since || since > at && from < since
		if bearer == nil || isCloser {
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

// membersWithoutLog returns the members whose logs are missing.
func (an *analysis) membersWithoutLog() []*member {
	return slices.DeleteFunc(slices.Clone(an.members), func(m *member) bool { return m.hasLog })
}

// joinProcesses joins the parts of each member's processes.
func (an *analysis) joinProcesses() {
	for _, m := range an.members {
		m.processes = joinProcesses(m.processes, m.refusedConnections)
	}
}

// snapshotReceiver returns the member that got a snapshot according to a fact. It returns nil if the fact is about something
// else or about a new member, which starts with a snapshot as a matter of course.
func (an *analysis) snapshotReceiver(f *fact.Fact) *member {
	var m *member
	switch {
	case f.Kind == fact.RestoredSnapshot:
		m = an.byID[f.Member]
	case f.Kind == fact.SnapshotSent && f.Peer != 0 && !an.byID[f.Peer].hasLog:
		m = an.byID[f.Peer]
	}
	if m == nil {
		return nil
	}
	if m.isNew && (f.At-m.joined).Abs() < startDelayMax {
		return nil
	}
	return m
}

// standsFor reports whether a member is another, or has replaced it under the same name.
func (m *member) standsFor(other *member) bool {
	return m == other || other.ownName != "" && m.ownName == other.ownName
}

// writer is what the logs show about who wrote a line: a member, or else a name, or else only a file.
type writer struct {
	member *member
	name   string
	file   int // the index of the file, unless the member is known
}

// identify finds out who wrote a line, even if no line has that member's id.
func (an *analysis) identify(f *fact.Fact) writer {
	if m := an.writerOf(f); m != nil {
		return writer{member: m}
	}
	s := an.reader.streams[f.Stream]
	name := s.writer
	if named := s.latest[fact.Named]; named != nil && !s.mixed {
		name, _, _ = strings.Cut(named.Text, "\n")
	}
	if name == "default" || !isName(name) {
		name = ""
	}
	return writer{name: name, file: s.file}
}

// identifyWriters returns those who wrote some lines.
func (an *analysis) identifyWriters(lines []*fact.Fact) (all []writer) {
	seen := map[writer]bool{}
	for i, f := range lines {
		if i > 0 && f.Stream == lines[i-1].Stream && f.Member == lines[i-1].Member {
			continue
		}
		if w := an.identify(f); !seen[w] {
			all, seen[w] = append(all, w), true
		}
	}
	return all
}

// silentAlarmsRelease is the first release of etcd that can raise an alarm and refuse writes without a line.
const silentAlarmsRelease = 36

// mayRefuseSilently reports whether a full database can refuse a write without a line.
func (an *analysis) mayRefuseSilently() bool {
	newest := uint8(0)
	for _, f := range an.facts {
		newest = max(newest, f.Release)
	}
	return newest == 0 || newest >= silentAlarmsRelease
}
