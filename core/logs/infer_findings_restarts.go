package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// addFatalErrors adds a finding for each member that ended with an error that the table of causes lacks. Its line is the first error of
// the last such process, and its detail the *lifeline.
func (d *diagnosis) addFatalErrors() {
	for _, l := range d.lifelines {
		for _, p := range slices.Backward(l.processes) {
			if p.failed() && p.cause == nil {
				found := &finding{id: idFatalError, rank: cause.Fatal, at: d.timeOf(p.exit), lines: []*fact.Fact{p.exit}, details: l}
				found.over, found.members = d.hasRestarted(found.lines), d.writersOf(found.lines)
				d.addFinding(found)
				break
			}
		}
	}
}

// restartLoop has the details of a finding about a member that ends again and again. The finding has a line for each end.
type restartLoop struct {
	processes []process
	longest   record.Time // the longest that one of them may have run
	recovered *process    // a later process that has run for much longer; may be nil
	hasReason bool        // another finding names the error that ends them
}

// last returns the loop's last process.
func (l *restartLoop) last() *process { return &l.processes[len(l.processes)-1] }

// addRestartLoops adds a finding with a *restartLoop for each member that ends again and again.
func (d *diagnosis) addRestartLoops() {
	for _, l := range d.lifelines {
		if processes := l.lastLoop(); processes != nil {
			d.addFinding(d.loopFinding(l, &restartLoop{processes: processes}))
		}
	}
}

func (d *diagnosis) loopFinding(l *lifeline, loop *restartLoop) *finding {
	found := &finding{id: idRestartLoop, rank: cause.Fatal, details: loop}
	for i, p := range loop.processes {
		silentEnd := &fact.Fact{Member: l.id, Stream: p.stream, Line: p.firstLine, At: p.to}
		found.lines = append(found.lines, cmp.Or(p.lastWords(), silentEnd))
		loop.longest = max(loop.longest, p.to-p.from)
		if !p.hasStart && i > 0 {
			loop.longest = max(loop.longest, p.to-loop.processes[i-1].to)
		}
	}
	first, last, now := found.lines[0], loop.last(), &l.processes[len(l.processes)-1]
	if now != last && now.to-now.from > max(2*loop.longest, record.Minute) {
		loop.recovered = now
	}
	found.at, found.members = d.timeOf(first), d.writersOf(found.lines)
	found.over = loop.recovered != nil || d.isRemovedAfter(d.writerOf(first), cmp.Or(last.cause, first), last.to)
	switch {
	case last.failed():
		found.follows = true
		if reason := d.errorFinding(last); reason != nil {
			reason.over = reason.over && (found.over || loop.longest < d.gracePeriod())
			found.over, loop.hasReason = reason.over, true
		}
	case last.exit != nil:
		found.rank = cause.NoMajority // A probe may only react to one of the troubles of that rank or above.
	}
	return found
}

// errorFinding returns the finding about the error that ended a process, or nil.
func (d *diagnosis) errorFinding(p *process) *finding {
	i := slices.IndexFunc(d.findings, func(f *finding) bool { return slices.Contains(f.lines, cmp.Or(p.cause, p.exit)) })
	if i < 0 {
		return nil
	}
	return d.findings[i]
}
