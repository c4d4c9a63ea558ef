package logs

import (
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// process is the lifetime of one etcd process, as far as a part of a log shows it.
type process struct {
	stream    int
	from, to  record.Time
	firstLine int // the number of its first line
	member    fact.ID

	hasFact  bool // at least one of its lines has a fact
	hasStart bool // it begins with the start of the process
	starting bool // the process has not logged newRaft yet
	ended    bool // its last fact is a signal or a fatal error
}

// startLine is a line that may be the first of a process.
type startLine struct {
	kind      fact.Kind // None: there is no such line
	at        record.Time
	before    record.Time // the time of the previous line
	line      int
	afterFact bool // a line before it has a fact of the same process
}

// trackProcess adds a line to the current process, or to a new one if a process starts.
func (s *stream) trackProcess(o startLine) {
	if len(s.processes) == 0 {
		s.processes = append(s.processes, process{stream: s.index, from: o.at, firstLine: o.line})
	}
	last := &s.processes[len(s.processes)-1]
	o.afterFact = last.hasFact
	switch {
	case isLaunchLine(o.kind) && (!last.starting || last.ended):
		last = s.beginProcess(o)
	case o.kind == fact.Started && !last.starting:
		if s.pendingStart.kind == fact.None {
			s.pendingStart = o
		}
		last = s.beginProcess(s.pendingStart)
	case o.kind == fact.SwitchedConfig, o.kind == fact.BecameFollower && s.pendingStart.kind != fact.SwitchedConfig:
		s.pendingStart = o // raft writes these lines before newRaft, too
	case o.kind != fact.None && o.kind != fact.BecameFollower:
		s.pendingStart = startLine{}
	}
	last.hasFact = last.hasFact || o.kind != fact.None
	last.starting = isLaunchLine(o.kind) || last.starting && o.kind != fact.Started
	last.ended = o.kind == fact.Signal || o.kind == fact.FatalError || last.ended && o.kind == fact.None
	last.to = o.at
}

// isLaunchLine reports whether a process writes such a line only when it starts, before newRaft.
func isLaunchLine(kind fact.Kind) bool {
	return kind == fact.Launched || kind == fact.Named || kind == fact.ElectionTimeout || kind == fact.InitialCluster
}

// beginProcess starts a new process at one of its first lines. Lines without a fact that came just
// before belong to it, too.
func (s *stream) beginProcess(o startLine) *process {
	last := &s.processes[len(s.processes)-1]
	if o.afterFact || o.before >= last.from && o.at > o.before+record.Second {
		last.to = o.before
		s.processes = append(s.processes, process{stream: s.index, from: o.at, firstLine: o.line})
		last = &s.processes[len(s.processes)-1]
	}
	last.hasStart, s.pendingStart = true, startLine{}
	return last
}

// mergeProcesses merges the parts of each process, because logs are rotated, cut and copied. Only a
// start, or a host that refused connections in between, shows that the next part is from another process.
func (m *member) mergeProcesses() {
	var all []process
	for _, next := range m.processes {
		if len(all) == 0 {
			all = append(all, next)
			continue
		}
		last := &all[len(all)-1]
		if len(all) == 1 && !last.hasFact && next.hasStart { // unrelated lines before a process starts
			next.from = min(last.from, next.from)
			all[0] = next
			continue
		}
		overlaps := next.from < last.to-backwardJumpMax || next.from < last.to && next.stream != last.stream
		if !overlaps && (!last.starting || last.ended) && (next.hasStart || m.refusedConnections(last.to, next.from)) {
			all = append(all, next)
			continue
		}
		last.hasFact = last.hasFact || next.hasFact
		if next.to >= last.to {
			last.stream, last.to = next.stream, next.to
			if next.hasFact {
				last.starting, last.ended = next.starting, next.ended
			}
		}
	}
	m.processes = all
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
