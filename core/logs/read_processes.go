package logs

import (
	"cmp"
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

	failedAt    record.Time // the time of the process's first fatal error; 0 if it has none
	signalledAt record.Time // the time of its stop signal; 0 if it has none

	exit  *fact.Fact // the first line about a stop signal or a fatal error; later errors only follow from it
	cause *fact.Fact // the line that shows a known cause for its failure; may be nil
}

// failed reports whether the process ended with an error.
func (p *process) failed() bool {
	return p.cause != nil || p.exit != nil && p.exit.Kind == fact.FatalError
}

// lastWords returns the first line that says why the process ends, or nil.
func (p *process) lastWords() *fact.Fact {
	if p.cause != nil && (p.exit == nil || p.cause.Line < p.exit.Line) {
		return p.cause
	}
	return p.exit
}

// shutdownMax is how long a process may take to end after a warning about its cause.
const shutdownMax = 10 * record.Second

// findExits finds the lines that say why each process ended.
func (r *logSet) findExits() {
	for f := range r.facts {
		if !f.EndsProcess() {
			continue
		}
		p := r.processOf(f)
		switch {
		case f.IsAny(fact.Signal, fact.FatalError):
			p.exit = cmp.Or(p.exit, f)
		case p.to-f.At > shutdownMax:
			continue // The process survived this warning.
		}
		if f.Sign > 0 && (p.exit == nil || p.exit.Kind != fact.Signal) {
			p.cause = cmp.Or(p.cause, f)
		}
	}
}

// processOf returns the process that wrote a line.
func (r *logSet) processOf(f *fact.Fact) *process {
	s := r.streams[f.Stream]
	return &s.processes[s.processAt(f.Line)]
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
	case o.kind == fact.Signal && last.signalledAt > 0 && o.at > last.signalledAt+exitDelayMax: // A process logs only its first signal.
		o.before = last.signalledAt
		last = s.beginProcess(o)
		last.hasStart = false
	case o.kind == fact.SwitchedConfig, o.kind == fact.BecameFollower && s.pendingStart.kind != fact.SwitchedConfig:
		s.pendingStart = o // a new process logs these lines just before newRaft, so they may mark a start
	case o.kind != fact.None && o.kind != fact.BecameFollower:
		s.pendingStart = startLine{}
	}
	last.hasFact = last.hasFact || o.kind != fact.None
	isRunning := o.kind == fact.Started || o.kind == fact.Published || o.kind == fact.PeerActive
	last.starting = isLaunchLine(o.kind) || last.starting && !isRunning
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
	case fact.Signal:
		p.signalledAt = cmp.Or(p.signalledAt, s.now)
	case fact.FatalError:
		p.hasFact, p.ended, p.failedAt = true, true, cmp.Or(p.failedAt, s.now)
	}
}

// isLaunchLine reports whether a process writes such a line only when it starts, before newRaft.
func isLaunchLine(kind fact.Kind) bool {
	switch kind {
	case fact.Launched, fact.ForcedRestart, fact.Named, fact.ElectionTimeout, fact.InitialCluster:
		return true
	}
	return false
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

// joinProcesses joins the parts of each process that rotated, cut or copied logs have split up. The parts must be one writer's, and
// sorted by time. wasDown reports whether other logs show that no process ran between two times.
func joinProcesses(parts []process, wasDown func(from, to record.Time) bool) (all []process) {
	for _, next := range parts {
		if len(all) == 0 {
			all = append(all, next)
			continue
		}
		switch last := &all[len(all)-1]; {
		case len(all) == 1 && !last.hasFact && next.hasStart: // The first part has only irrelevant lines from before the start.
			next.from = min(last.from, next.from)
			*last = next
		case last.mayPrecede(&next) && (next.hasStart || last.endedLongBefore(&next) || wasDown(last.to, next.from)):
			all = append(all, next)
		default:
			last.absorb(&next)
		}
	}
	return all
}

// mayPrecede reports whether a process can have ended before another part of the logs begins.
func (p *process) mayPrecede(next *process) bool {
	overlaps := next.from < p.to-backwardJumpMax || next.from < p.to && next.stream != p.stream
	return !overlaps && (!p.starting || p.ended)
}

func (p *process) endedLongBefore(next *process) bool {
	return p.ended && next.from > p.to+record.Second
}

// absorb adds a later part of the same process.
func (p *process) absorb(next *process) {
	p.hasFact = p.hasFact || next.hasFact
	p.exit, p.cause = cmp.Or(p.exit, next.exit), cmp.Or(p.cause, next.cause)
	if next.to < p.to {
		return
	}
	p.stream, p.to = next.stream, next.to
	if next.hasFact {
		p.starting, p.ended = next.starting, p.ended || next.ended
		p.name = cmp.Or(p.name, next.name)
	}
}
