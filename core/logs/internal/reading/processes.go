package reading

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// Process describes one etcd process, or the part of its lifetime that one stream shows.
type Process struct {
	Stream    int
	From, To  record.Time
	FirstLine int // the Record.Line of the process's first line
	Member    fact.ID
	HasOwnID  bool    // the process logged Member itself; otherwise Member is inferred from its name or its log
	Name      string  // the member's name, if the process logged its settings
	Cluster   fact.ID // the id of the cluster, if the process logged it
	Revision  uint64  // the revision of its database at startup; 0 if unknown
	Settings  fact.Settings

	hasFact           bool // at least one of the process's lines has a fact
	HasStart          bool // the log shows the process starting
	FailsAfterSilence bool // its fatal error follows a long silence, so it may be from a later process
	restored          bool // it starts from a restored snapshot
	Starting          bool // the process is still starting up: it has not logged newRaft yet
	ended             bool // the process has logged that it shuts down, or a fatal error

	failedAt    record.Time // the time of the process's first fatal error; 0 if it has none
	signalledAt record.Time // the time of its stop signal; 0 if it has none

	Exit  *fact.Fact // the first line about a stop signal or a fatal error; later errors only follow from it
	Cause *fact.Fact // the line that shows a known cause for its failure; may be nil
}

// Failed reports whether the process ended with an error.
func (p *Process) Failed() bool {
	return p.Cause != nil || p.Exit != nil && p.Exit.Kind == fact.FatalError
}

// HasRun reports whether the process has a logged start or a fact. If not, it may consist only of lines that a service
// manager logged after the previous process exited.
func (p *Process) HasRun() bool { return p.HasStart || p.hasFact }

// ExitReason returns the first line that says why the process ends, or nil.
func (p *Process) ExitReason() *fact.Fact {
	if p.Cause != nil && (p.Exit == nil || p.Cause.Line < p.Exit.Line) {
		return p.Cause
	}
	return p.Exit
}

// shutdownMax is how long a process may keep logging after a warning that is taken as the cause of its exit.
const shutdownMax = 10 * record.Second

// findExits finds the lines that say why each process ended.
func (r *Logs) findExits() {
	for f := range r.Facts {
		if !f.EndsProcess() {
			continue
		}
		p := r.ProcessOf(f)
		switch {
		case f.IsAny(fact.Signal, fact.FatalError):
			p.Exit = cmp.Or(p.Exit, f)
		case p.To-f.At > shutdownMax:
			continue // The process survived this warning.
		}
		if f.Sign > 0 && (p.Exit == nil || p.Exit.Kind != fact.Signal) {
			saysMore := p.Cause != nil && p.Cause.Cause().MayNeed == cause.ReplaceIfAgain && f.Cause().MayNeed == cause.ReplaceData
			if p.Cause == nil || saysMore {
				p.Cause = f
			}
		}
	}
}

// ProcessOf returns the process that wrote a line.
func (r *Logs) ProcessOf(f *fact.Fact) *Process {
	s := r.Streams[f.Stream]
	return &s.Processes[s.processAt(f.Line)]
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
func (s *Stream) trackProcess(l startLine) {
	if len(s.Processes) == 0 {
		s.Processes = append(s.Processes, Process{Stream: s.Index, From: l.at, FirstLine: l.line})
	}
	last := &s.Processes[len(s.Processes)-1]
	l.afterFact = last.hasFact
	if l.kind == fact.None && l.at > l.before+preambleMax {
		s.preamble = l
	}
	switch {
	case isLaunchLine(l.kind) && (!last.Starting || last.ended):
		if s.preamble.line > last.FirstLine && l.at <= s.preamble.at+preambleMax {
			last = s.beginProcess(s.preamble)
		} else {
			last = s.beginProcess(l)
		}
	case l.kind == fact.Started && !last.Starting:
		if s.pendingStart.kind == fact.None {
			s.pendingStart = l
		}
		last = s.beginProcess(s.pendingStart)
	case last.failedAt > 0 && l.at > last.failedAt+exitDelayMax: // The log lacks the start, but only a new process can have written this line.
		last = s.beginProcess(l)
		last.HasStart, last.Starting = false, l.kind == fact.SwitchedConfig
	case l.kind == fact.Signal && last.signalledAt > 0 && l.at > last.signalledAt+exitDelayMax: // A process logs only its first signal.
		l.before = last.signalledAt
		last = s.beginProcess(l)
		last.HasStart = false
	case l.kind == fact.SwitchedConfig, l.kind == fact.BecameFollower && s.pendingStart.kind != fact.SwitchedConfig:
		s.pendingStart = l // A new process logs these lines just before newRaft, so they may mark a start.
	case l.kind != fact.None && l.kind != fact.BecameFollower:
		s.pendingStart = startLine{}
	}
	last.FailsAfterSilence = last.FailsAfterSilence || l.kind == fact.FatalError && last.From < l.at && l.at > l.before+SilenceMax
	last.hasFact = last.hasFact || l.kind != fact.None
	isRunning := l.kind == fact.Started || l.kind == fact.Published || l.kind == fact.PeerActive
	last.Starting = isLaunchLine(l.kind) || last.Starting && !isRunning
	last.ended = last.ended || l.kind == fact.Signal || l.kind == fact.Closing
	last.To = l.at
	if l.kind != fact.None {
		s.preamble = startLine{}
	}
}

// SilenceMax is the longest gap in a log after which the next line is still trusted to be from the same server.
const SilenceMax = 10 * record.Minute

// preambleMax is how long a process may have been logging before its first recognised line. The first lines differ
// between releases and setups, so they are identified as a burst of lines after a silence.
const preambleMax = 100 * record.Millisecond

// exitDelayMax is how long a process may go on logging after a fatal error. A second stop signal after this delay also
// indicates a new process.
const exitDelayMax = 2 * record.Second

// describeProcess notes what a fact says about the current process.
func (s *Stream) describeProcess(f *fact.Fact) {
	p := &s.Processes[len(s.Processes)-1]
	p.Cluster = cmp.Or(p.Cluster, f.Cluster)
	switch f.Kind {
	case fact.Named:
		name, _, _ := strings.Cut(f.Text, "\n")
		s.Mixed = s.Mixed || p.Name != "" && p.Name != name // Names reveal members that share an id or never log one.
		p.Name = name
	case fact.Started:
		p.restored = f.IsRestoredStart()
	case fact.StoreRestored: // Keep the first: a snapshot from the leader causes this line again.
		p.Revision = cmp.Or(p.Revision, f.Last.Index)
	case fact.Signal:
		p.signalledAt = cmp.Or(p.signalledAt, s.Now)
	case fact.FatalError:
		p.hasFact, p.ended, p.failedAt = true, true, cmp.Or(p.failedAt, s.Now)
	}
}

// isLaunchLine reports whether a process writes such a line only when it starts, before newRaft.
func isLaunchLine(kind fact.Kind) bool {
	return slices.Contains([]fact.Kind{fact.Launched, fact.ForcedRestart, fact.Named, fact.ElectionTimeout, fact.InitialCluster}, kind)
}

// beginProcess records that a process starts at the line l. If the current process has no facts and its last line was
// at most a second earlier, its lines are taken as part of the same start.
func (s *Stream) beginProcess(l startLine) *Process {
	last := &s.Processes[len(s.Processes)-1]
	if l.afterFact || l.before >= last.From && l.at > l.before+record.Second {
		last.To = l.before
		s.Processes = append(s.Processes, Process{Stream: s.Index, From: l.at, FirstLine: l.line})
		last = &s.Processes[len(s.Processes)-1]
	}
	last.HasStart, s.pendingStart = true, startLine{}
	return last
}

// JoinProcesses merges the parts of a process that appear separately because its log was rotated, cut or copied. The
// parts must be from one writer, and sorted by time. wasDown reports whether other logs show that the writer was down
// between two times.
func JoinProcesses(parts []Process, wasDown func(from, to record.Time) bool) (all []Process) {
	for _, next := range parts {
		if len(all) == 0 {
			all = append(all, next)
			continue
		}
		switch last := &all[len(all)-1]; {
		case len(all) == 1 && !last.hasFact && next.HasStart: // The first part has only irrelevant lines from before the start.
			next.From = min(last.From, next.From)
			*last = next
		case last.Settings.PeerURLs != "" && next.Settings.PeerURLs != "" && last.Settings.PeerURLs != next.Settings.PeerURLs,
			last.mayPrecede(&next) && (next.HasStart || last.endedLongBefore(&next) || wasDown(last.To, next.From)):
			all = append(all, next)
		default:
			last.absorb(&next)
		}
	}
	return all
}

// mayPrecede reports whether p can have exited before next begins.
func (p *Process) mayPrecede(next *Process) bool {
	overlaps := next.From < p.To-backwardJumpMax || next.From < p.To && next.Stream != p.Stream
	return !overlaps && (!p.Starting || p.ended)
}

func (p *Process) endedLongBefore(next *Process) bool {
	return p.ended && next.From > p.To+record.Second
}

// absorb adds a later part of the same process.
func (p *Process) absorb(next *Process) {
	p.HasOwnID, p.Revision = p.HasOwnID || next.HasOwnID, cmp.Or(p.Revision, next.Revision)
	p.FailsAfterSilence = p.FailsAfterSilence || next.FailsAfterSilence || next.Failed() && next.From > p.To+SilenceMax
	p.hasFact, p.Settings = p.hasFact || next.hasFact, p.Settings.Or(next.Settings)
	p.Exit, p.Cause = cmp.Or(p.Exit, next.Exit), cmp.Or(p.Cause, next.Cause)
	if next.To < p.To {
		return
	}
	p.Stream, p.To = next.Stream, next.To
	if next.hasFact {
		p.Starting, p.ended = next.Starting, p.ended || next.ended
		p.Name = cmp.Or(p.Name, next.Name)
	}
}

// StartBefore returns the start time of the process that wrote the line at a position, or 0.
func (r *Logs) StartBefore(at Position) (start record.Time) {
	for _, s := range r.Streams {
		if s.File == at.File && s.Processes[0].FirstLine <= at.Line {
			start = s.Processes[s.processAt(at.Line)].From
		}
	}
	return start
}
