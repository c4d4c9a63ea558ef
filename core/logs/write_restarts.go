package logs

import (
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
)

// describeFatalError describes the first fatal error of a process, for an error that is not in the table of causes.
func (w *reportWriter) describeFatalError(line *fact.Fact, l *analysis.Lifeline) (d description) {
	name, lines := w.Subject(line), []*fact.Fact{line}
	d.ifMain = []Claim{w.claim(lines, "%s exited with an error that this report cannot explain: %s.", name, w.Quote(line.Text))}
	if !slices.ContainsFunc(w.Cluster.Absences, func(a *analysis.Absence) bool { return a.Failed() && a.Member.ID == l.ID }) {
		d.incident = Incident{When: w.When(line), Title: name + " exited with an error"}
		d.incident.Claims = []Claim{w.claim(lines, "The first error was %s.", w.Quote(line.Text))}
	}
	return d
}

// describeRestartLoop describes a member whose process keeps exiting and restarting.
func (w *reportWriter) describeRestartLoop(f *analysis.Finding, loop *analysis.RestartLoop) (d description) {
	lines, first, last := f.Lines, loop.Processes[0], loop.Last()
	name, frequency := w.Subject(lines[0]), wording.FormatOccurrences(len(lines))
	d.incident = Incident{When: w.When(lines[0]), Title: name + " was in a restart loop"}
	d.incident.Claims = []Claim{w.claim(lines, "%s exited %s%s.", name, frequency, w.Span(lines))}
	if last.To > first.To {
		frequency += " in " + wording.FormatDuration(last.To-first.To)
	}
	switch {
	case last.Failed():
		if loop.HasReason && !f.Over {
			d.ifNotMain = []Claim{w.risk(lines, "%s exited with an error %s, so another restart alone is unlikely to help.", name, frequency)}
		}
	case last.Exit != nil:
		d.ifMain = []Claim{w.claim(lines, "Something outside %s kept stopping %s: it received a stop signal %s.", w.ProgramName(), w.Object(lines[0]), frequency)}
	default:
		d.ifMain = []Claim{w.claim(lines, "%s exited %s and was restarted. Its log does not show why it exited.", name, frequency)}
	}
	if p := loop.Recovered; p != nil {
		d.ifMain = append(d.ifMain, w.claim(nil, "After that, %s ran for at least %s.", w.Object(lines[0]), wording.FormatDuration(p.To-p.From)))
	}
	return d
}
