package logs

import (
	"slices"

	"glassraft/core/logs/internal/fact"
)

// describeFatalError describes the first error of a process that the table of causes lacks.
func (w findingWriter) describeFatalError(line *fact.Fact, l *lifeline) (d description) {
	name, lines := w.subject(line), []*fact.Fact{line}
	d.summary = []Claim{w.claim(lines, "%s ended with an error that this report cannot explain: %s.", name, w.quote(line.Text))}
	if !slices.ContainsFunc(w.absences, func(a *absence) bool { return a.failed() && a.member.id == l.id }) {
		d.incident = Incident{When: w.when(line), Title: name + " ended with an error"}
		d.incident.Claims = []Claim{w.claim(lines, "Its first error was %s.", w.quote(line.Text))}
	}
	return d
}

// describeLoop describes a member that ends again and again.
func (w findingWriter) describeLoop(f *finding, loop *restartLoop) (d description) {
	lines, first, last := f.lines, loop.processes[0], loop.last()
	name, often := w.subject(lines[0]), formatOccurrences(len(lines))
	d.incident = Incident{When: w.when(lines[0]), Title: name + " was in a restart loop"}
	d.incident.Claims = []Claim{w.claim(lines, "It ended %s%s.", often, w.span(lines))}
	if loop.longest > 0 && !slices.ContainsFunc(loop.processes, func(p process) bool { return !p.hasStart }) {
		d.incident.Claims = append(d.incident.Claims, w.claim(lines, "No run lasted longer than %s.", formatDuration(loop.longest)))
	}
	if last.to > first.to {
		often += " in " + formatDuration(last.to-first.to)
	}
	switch {
	case last.failed():
		if loop.hasReason && !f.over {
			d.effect = []Claim{w.risk(lines, "%s ended with an error %s, so another restart alone is unlikely to help.", name, often)}
		}
	case last.exit != nil:
		d.summary = []Claim{w.claim(lines, "Something outside %s kept stopping %s: it was told to stop %s.", w.programName(), w.object(lines[0]), often)}
	default:
		d.summary = []Claim{w.claim(lines, "%s ended %s and was started again, and its log does not say why.", name, often)}
		if last.name != "" && w.hasEtcdServer() { // A log with the settings keeps the level of a line about a signal.
			d.summary = append(d.summary, w.guess(lines, "Probably something killed it: %s would have logged a stop signal or an error.", w.programName()))
		}
	}
	if p := loop.recovered; p != nil {
		d.summary = append(d.summary, w.claim(nil, "Its next run lasted at least %s.", formatDuration(p.to-p.from)))
	}
	return d
}
