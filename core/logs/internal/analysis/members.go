package analysis

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// Member holds what the logs show about one etcd member, whose own log may be missing.
type Member struct {
	ID            fact.ID
	Name          string
	OwnName       string            // the name that the member has in etcd; empty if unknown
	Numbered      bool              // the lines give it no name, so it is called S1, S2 or the like
	Address       string            // the host and port of its peer URL; empty if unknown
	Settings      fact.Settings     // the latest value of each setting that the logs show
	Facts         []*fact.Fact      // the facts from the member's own log, sorted by time
	Processes     []reading.Process // the member's etcd processes, as far as its log shows them
	nonEtcdServer bool              // its program uses the raft library, but not etcd's server
	HasLog        bool              // the member's own log is among those that were read

	peerReports []*fact.Fact // the facts that other members logged about their connections to this one, sorted by time

	hasMoved bool // its last process advertises another peer URL than the one that its peers dial

	isNew  bool        // the logs show the member's first start, and that it joined its peers
	joined record.Time // the time of that start

	ClockOffset record.Time // how far the member's clock was ahead of the other members' clocks
	ClockError  record.Time // the uncertainty of ClockOffset
}

// LastStart returns the member's last Started fact, or nil.
func (m *Member) LastStart() *fact.Fact {
	return lastOf(m.Facts, func(f *fact.Fact) bool { return f.Kind == fact.Started })
}

// hasServerLines reports whether a member's log has messages from the etcd server, and not only from raft. raft logs
// nothing when a follower stops.
func (m *Member) hasServerLines() bool {
	return slices.ContainsFunc(m.Facts, func(f *fact.Fact) bool { return !f.Kind.IsFromRaft() })
}

// processAtOrAfter returns the member's process at the given time, or else its next process, or nil.
func (m *Member) processAtOrAfter(at record.Time) *reading.Process {
	i, _ := slices.BinarySearchFunc(m.Processes, at, func(p reading.Process, at record.Time) int { return cmp.Compare(p.To, at) })
	if i == len(m.Processes) {
		return nil
	}
	return &m.Processes[i]
}

// refusedConnections reports whether a member's host refused connections between two times.
func (m *Member) refusedConnections(from, to record.Time) bool {
	return slices.ContainsFunc(FactsBetween(m.peerReports, from, to), func(f *fact.Fact) bool { return f.Fault == fact.FaultRefused })
}

// WriterOf returns the member that wrote a line, or nil. A process that fails at its start may log its name, but no id.
func (an *Cluster) WriterOf(f *fact.Fact) *Member {
	if m := an.ByID[f.Member]; m != nil {
		return m
	}
	name := an.Logs.ProcessOf(f).Name
	if name == "" || an.Logs.Streams[f.Stream].Mixed {
		return nil
	}
	return memberNamed(an, name, f.At)
}

// memberNamed returns the member that had a name at the given time, or nil. A replacement takes over the name when it
// is added or, if the logs don't show the addition, when it first runs.
func memberNamed(an *Cluster, name string, at record.Time) (bearer *Member) {
	var since record.Time
	for _, m := range an.Members {
		if m.OwnName != name {
			continue
		}
		from := an.Start
		if i := slices.IndexFunc(an.Memberships, func(in Membership) bool { return in.has(m.ID) }); i > 0 {
			from = an.Memberships[i].At
		} else if len(m.Facts) > 0 {
			from = m.Facts[0].At
		}
		isCloser := from <= at && from > since || since > at && from < since
		if bearer == nil || isCloser {
			bearer, since = m, from
		}
	}
	return bearer
}

// WritersOf returns the members that are known to have written some lines.
func (an *Cluster) WritersOf(lines []*fact.Fact) (all []*Member) {
	for _, f := range lines {
		if m := an.WriterOf(f); m != nil && !slices.Contains(all, m) {
			all = append(all, m)
		}
	}
	return all
}

// TimeOf returns the time of a fact by the cluster's clock. alignClocks doesn't correct secondary facts.
func (an *Cluster) TimeOf(f *fact.Fact) record.Time {
	if m := an.ByID[f.Member]; m != nil && f.Kind.IsSecondary() {
		return f.At - m.ClockOffset
	}
	return f.At
}

// MembersWithoutLog returns the members whose logs are missing. It omits a member whose log shows it bootstrapping a
// cluster of its own.
func (an *Cluster) MembersWithoutLog() []*Member {
	return slices.DeleteFunc(slices.Clone(an.Members), func(m *Member) bool { return m.HasLog || len(an.Logs.OwnClusterStarts[m.ID]) > 0 })
}

// joinProcesses merges the pieces of processes that rotated or cut logs have split up.
func joinProcesses(an *Cluster) {
	for _, m := range an.Members {
		m.Processes = reading.JoinProcesses(m.Processes, m.refusedConnections)
	}
}

// SnapshotReceiver returns the member that got a snapshot according to a fact. It returns nil if the fact is about something
// else or about a new member, which starts with a snapshot as a matter of course.
func (an *Cluster) SnapshotReceiver(f *fact.Fact) *Member {
	var m *Member
	switch {
	case f.Kind == fact.RestoredSnapshot:
		m = an.ByID[f.Member]
	case f.Kind == fact.SnapshotSent:
		m = an.ByID[f.Peer]
	}
	if m != nil && m.isNew && (f.At-m.joined).Abs() < startDelayMax && (len(m.Processes) < 2 || f.At < m.Processes[1].From) {
		return nil
	}
	return m
}

// isOrReplaces reports whether m and other are the same member, or have the same name, as a replacement does.
func (m *Member) isOrReplaces(other *Member) bool {
	return m == other || other.OwnName != "" && m.OwnName == other.OwnName
}

// writer is what the logs show about who wrote a line: a member, or else a name, or else only a file.
type writer struct {
	Member *Member
	Name   string
	File   int // the index of the file, unless the member is known
}

// identify finds out who wrote a line, even if no line has that member's id.
func identify(an *Cluster, f *fact.Fact) writer {
	if m := an.WriterOf(f); m != nil {
		return writer{Member: m}
	}
	s := an.Logs.Streams[f.Stream]
	name := s.Writer
	if named := s.Latest[fact.Named]; named != nil && !s.Mixed {
		name, _, _ = strings.Cut(named.Text, "\n")
	}
	if name == "default" || !IsName(name) {
		name = ""
	}
	return writer{Name: name, File: s.File}
}

// IdentifyWriters returns the distinct writers of the lines.
func (an *Cluster) IdentifyWriters(lines []*fact.Fact) (all []writer) {
	seen := map[writer]bool{}
	for i, f := range lines {
		if i > 0 && f.Stream == lines[i-1].Stream && f.Member == lines[i-1].Member {
			continue
		}
		if w := identify(an, f); !seen[w] {
			all, seen[w] = append(all, w), true
		}
	}
	return all
}
