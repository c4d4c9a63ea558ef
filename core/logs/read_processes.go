package logs

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// process describes one etcd process, or the part of its lifetime that one stream shows.
type process struct {
	stream    int
	from, to  record.Time
	firstLine int // the number of the process's first line in the file
	member    fact.ID
	name      string  // the member's name, if the process logged its settings
	cluster   fact.ID // the id of the cluster, if the process logged it

	hasFact  bool // at least one of the process's lines has a fact
	hasStart bool // the log shows the process starting
	starting bool // the process is still starting up: it has not logged newRaft yet
	ended    bool // the process has logged that it shuts down, or a fatal error

	failedAt record.Time // the time of the process's first fatal error; 0 if it has none
}

// startLine describes a line that may turn out to be the first of a new process.
type startLine struct {
	kind      fact.Kind // the kind of the line's fact; None if it has none
	at        record.Time
	before    record.Time // the time of the previous line
	line      int
	afterFact bool // the current process already has a fact in an earlier line
}

// trackProcess adds a line to the current process, or to a new one if a process starts.
func (s *stream) trackProcess(o startLine) {
	if len(s.processes) == 0 {
		s.processes = append(s.processes, process{stream: s.index, from: o.at, firstLine: o.line})
	}
	last := &s.processes[len(s.processes)-1]
	o.afterFact = last.hasFact
	if o.kind == fact.None && o.at > o.before+preambleMax {
		s.preamble = o
	}
	switch {
	case isLaunchLine(o.kind) && (!last.starting || last.ended):
		if s.preamble.line > last.firstLine && o.at <= s.preamble.at+preambleMax {
			last = s.beginProcess(s.preamble)
		} else {
			last = s.beginProcess(o)
		}
	case o.kind == fact.Started && !last.starting:
		if s.pendingStart.kind == fact.None {
			s.pendingStart = o
		}
		last = s.beginProcess(s.pendingStart)
	case last.failedAt > 0 && o.at > last.failedAt+exitDelayMax: // The log lacks the start, but only a new process can have written this line.
		last = s.beginProcess(o)
		last.hasStart, last.starting = false, o.kind == fact.SwitchedConfig
	case o.kind == fact.SwitchedConfig, o.kind == fact.BecameFollower && s.pendingStart.kind != fact.SwitchedConfig:
		s.pendingStart = o // a new process logs these lines just before newRaft, so they may mark a start
	case o.kind != fact.None && o.kind != fact.BecameFollower:
		s.pendingStart = startLine{}
	}
	last.hasFact = last.hasFact || o.kind != fact.None
	last.starting = isLaunchLine(o.kind) || last.starting && o.kind != fact.Started && o.kind != fact.Published && o.kind != fact.PeerActive
	last.ended = last.ended || o.kind == fact.Signal || o.kind == fact.Closing
	last.to = o.at
	if o.kind != fact.None {
		s.preamble = startLine{}
	}
}

// preambleMax is how long before its first known line a process may have started. The first lines differ between releases and
// setups, but they come in a burst after a silence.
const preambleMax = 100 * record.Millisecond

// exitDelayMax is how long a process may go on logging after a fatal error.
const exitDelayMax = 2 * record.Second

// describeProcess notes what a fact says about the current process.
func (s *stream) describeProcess(f *fact.Fact) {
	p := &s.processes[len(s.processes)-1]
	p.cluster = cmp.Or(p.cluster, f.Cluster)
	switch f.Kind {
	case fact.Named:
		name, _, _ := strings.Cut(f.Text, "\n")
		s.mixed = s.mixed || p.name != "" && p.name != name // Members may share an id, or fail before they log one.
		p.name = name
	case fact.FatalError:
		p.hasFact, p.ended, p.failedAt = true, true, cmp.Or(p.failedAt, s.now)
	}
}

// isLaunchLine reports whether a process writes such a line only when it starts, before newRaft.
func isLaunchLine(kind fact.Kind) bool {
	return kind == fact.Launched || kind == fact.ForcedRestart || kind == fact.Named || kind == fact.ElectionTimeout || kind == fact.InitialCluster
}

// beginProcess records that a process starts at the line o. If the current process has no facts and its
// last line was just before, those lines are taken as part of the same start.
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

// mergeProcesses joins the parts of each process that rotated, cut or copied logs have split up. Two parts
// stay separate only if the second begins with a process start, or the host refused connections between
// them.
func (m *member) mergeProcesses() {
	var all []process
	for _, next := range m.processes {
		if len(all) == 0 {
			all = append(all, next)
			continue
		}
		last := &all[len(all)-1]
		if len(all) == 1 && !last.hasFact && next.hasStart { // the first part has only irrelevant lines from before the process started
			next.from = min(last.from, next.from)
			all[0] = next
			continue
		}
		overlaps := next.from < last.to-backwardJumpMax || next.from < last.to && next.stream != last.stream
		if !overlaps && (!last.starting || last.ended) && (next.hasStart || last.ended && next.from > last.to+record.Second || m.refusedConnections(last.to, next.from)) {
			all = append(all, next)
			continue
		}
		last.hasFact = last.hasFact || next.hasFact
		if next.to >= last.to {
			last.stream, last.to = next.stream, next.to
			if next.hasFact {
				last.starting, last.ended = next.starting, last.ended || next.ended
				last.name, last.failedAt = cmp.Or(last.name, next.name), cmp.Or(last.failedAt, next.failedAt)
			}
		}
	}
	m.processes = all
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
