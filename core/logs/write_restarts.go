package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// addFatalErrors adds a finding for each member that ended with an error that the table of causes lacks. It quotes the first error of
// the last such process, because the later ones of a process only follow from that.
func (w *reportWriter) addFatalErrors() {
	for _, l := range w.lifelines {
		var last *run
		for _, r := range l.runs {
			if r.failed() && r.sign == nil {
				last = r
			}
		}
		if last == nil {
			continue
		}
		lines := []*fact.Fact{last.end}
		name := w.subject(last.end)
		found := &finding{id: idFatalError, rank: cause.Fatal, at: w.timeOf(last.end), over: w.hasRestarted(lines), members: w.writersOf(lines)}
		found.summary = []Claim{w.claim(lines, "%s ended with an error that this report cannot explain: %s.", name, w.options.quote(last.end.Text))}
		found.advice = []Advice{{Text: "Search etcd's issues for that error. The lines just before it often say more. Copy the data folder before you change anything in it.", general: "Search the program's issues for that error. The lines just before it often say more. Copy the data folder before you change anything in it."}}
		if !slices.ContainsFunc(w.absences, func(a *absence) bool { return a.fatal != nil && a.member.id == l.id }) {
			found.incident = Incident{When: w.when(last.end), Title: name + " ended with an error", Claims: []Claim{w.claim(lines, "Its first error was %s.", w.options.quote(last.end.Text))}}
		}
		w.findings = append(w.findings, found)
	}
}

// addRestartLoops adds a finding for each member that ends again and again.
func (w *reportWriter) addRestartLoops() {
	for _, l := range w.lifelines {
		if loop := l.lastLoop(); loop != nil {
			w.findings = append(w.findings, w.loopFinding(l, loop))
		}
	}
}

func (w *reportWriter) loopFinding(l *lifeline, loop []*run) *finding {
	offset, longest := record.Time(0), record.Time(0)
	if m := w.byID[l.id]; m != nil {
		offset = m.clockOffset
	}
	var lines []*fact.Fact
	for i, r := range loop {
		lines = append(lines, cmp.Or(r.end, &fact.Fact{Member: l.id, Stream: r.stream, Line: r.line, At: r.to - offset}))
		longest = max(longest, r.to-r.from)
		if !r.started && i > 0 {
			longest = max(longest, r.to-loop[i-1].to)
		}
	}
	first, last, now := loop[0], loop[len(loop)-1], l.runs[len(l.runs)-1]
	name, often := w.subject(lines[0]), formatOccurrences(len(loop))
	if last.to > first.to {
		often += " in " + formatDuration(last.to-first.to)
	}
	found := &finding{id: idRestartLoop, rank: cause.Fatal, at: w.timeOf(lines[0]), members: w.writersOf(lines)}
	recovered := now != last && now.to-now.from > max(2*longest, record.Minute)
	removed := w.isRemovedAfter(w.writerOf(lines[0]), cmp.Or(last.sign, lines[0]), last.to-offset)
	found.over = recovered || removed
	found.incident = Incident{When: w.when(lines[0]), Title: name + " was in a restart loop", Claims: []Claim{w.claim(lines, "It ended %s%s.", formatOccurrences(len(loop)), w.span(lines))}}
	if longest > 0 && !slices.ContainsFunc(loop, func(r *run) bool { return !r.started }) {
		found.incident.Claims = append(found.incident.Claims, w.claim(lines, "No run lasted longer than %s.", formatDuration(longest)))
	}
	switch {
	case last.failed():
		found.follows = true
		reason := w.errorFinding(last)
		if reason == nil {
			break
		}
		reason.over = reason.over && (found.over || removed || longest < w.gracePeriod())
		if found.over = reason.over; !found.over {
			found.effect = []Claim{w.risk(lines, "%s ended with an error %s, so another restart alone is unlikely to help.", name, often)}
		}
		return found
	case last.end != nil:
		found.rank = cause.NoMajority // A probe may only react to one of the troubles of that rank or above.
		found.summary = []Claim{w.claim(lines, "Something outside %s kept stopping %s: it was told to stop %s.", w.programName(), w.object(lines[0]), often)}
		found.advice = []Advice{
			findSender("Find out who sent the stop signal."),
			{Text: "Check the cgroup driver if Kubernetes reports \"SandboxChanged\". The kubelet and the container runtime must use the same one.", general: cause.AsItIs},
		}
	default:
		found.summary = []Claim{w.claim(lines, "%s ended %s and was started again, and its log does not say why.", name, often)}
		if last.verbose && w.hasEtcdServer() {
			found.summary = append(found.summary, w.guess(lines, "Probably something killed it: %s would have logged a stop signal or an error.", w.programName()))
		}
		found.advice = []Advice{{Text: "Look for a lack of memory. The kernel's log (`dmesg`) then says \"Out of memory\", and `kubectl describe pod` says \"OOMKilled\". If neither does, check that the log includes etcd's standard error.", general: "Look for a lack of memory. The kernel's log (`dmesg`) then says \"Out of memory\"."}}
	}
	if recovered {
		found.summary = append(found.summary, w.claim(nil, "Its next run lasted at least %s.", formatDuration(now.to-now.from)))
	}
	return found
}

// errorFinding returns the finding about the error that ended a run, or nil.
func (w *reportWriter) errorFinding(r *run) *finding {
	for _, f := range w.findings {
		if r.sign != nil && f.row == r.sign.Cause() || r.sign == nil && f.id == idFatalError && f.at == w.timeOf(r.end) {
			return f
		}
	}
	return nil
}
