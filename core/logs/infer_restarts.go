package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// run is one process of a member, and how it ended. Unlike an absence, it needs no member id: a process that fails at its start
// logs none.
type run struct {
	stream   int
	line     int // the number of its first line
	from, to record.Time
	started  bool       // the log shows its start
	verbose  bool       // the log shows its settings, and so keeps the level of a line about a signal
	end      *fact.Fact // the first line about a stop signal or a fatal error; nil if there is none
	sign     *fact.Fact // the line that shows a known cause for the end; may be nil
}

// failed reports whether a process ended with an error.
func (r *run) failed() bool { return r.end != nil && r.end.Kind != fact.Signal }

// lifeline has the runs of one member, or of one writer without an id.
type lifeline struct {
	id    fact.ID
	mixed bool   // several members wrote the lines
	runs  []*run // sorted by time
}

// endsProcess reports whether a line says why its process ends.
func endsProcess(f *fact.Fact) bool {
	return f.Kind == fact.Signal || f.Kind == fact.FatalError || f.Sign > 0 && !f.Mention && f.Cause().Rank == cause.Fatal
}

// findLifelines gives each analysis the runs of the members that may belong to it.
func (r *Reader) findLifelines(ofEtcd []bool, candidates func(origin) []*analysis) {
	endings := map[*process][]*fact.Fact{}
	for f := range r.facts {
		if endsProcess(f) {
			s := r.streams[f.Stream]
			p := &s.processes[s.processAt(f.Line)]
			endings[p] = append(endings[p], f)
		}
	}
	type writer struct {
		id        fact.ID
		log, name string
	}
	byWriter := map[writer]*lifeline{}
	others := slices.ContainsFunc(r.files, func(f file) bool { return f.fromEtcd })
	for _, s := range r.streams {
		if !ofEtcd[s.file] || others && !r.files[s.file].fromEtcd { // Other programs have fatal errors, too.
			continue
		}
		for i := range s.processes {
			p := &s.processes[i]
			key := writer{id: p.member}
			if p.member == 0 || s.mixed {
				key = writer{0, rotationGroup(r.files[s.file].name), s.writer}
			}
			l := byWriter[key]
			if l == nil {
				l = &lifeline{id: key.id}
				byWriter[key] = l
				for _, an := range candidates(origin{s.file, s.index}) {
					if key.id == 0 || an.byID[key.id] != nil {
						an.lifelines = append(an.lifelines, l)
					}
				}
			}
			l.mixed = l.mixed || s.mixed
			l.runs = append(l.runs, runsOf(p, endings[p])...)
		}
	}
	for _, l := range byWriter {
		l.joinRuns()
	}
}

// shutdownMax is how long a process may take to end after a warning about its cause.
const shutdownMax = 10 * record.Second

// runsOf returns the run of a process. If the log lacks the starts, each stop signal or fatal error ends a run of its own.
func runsOf(p *process, endings []*fact.Fact) []*run {
	last := &run{stream: p.stream, line: p.firstLine, from: p.from, to: p.to, started: p.hasStart, verbose: p.name != ""}
	all := []*run{last}
	for _, f := range endings {
		if f.Kind != fact.Signal && f.Kind != fact.FatalError && p.to-f.At > shutdownMax {
			continue // The process survived this warning.
		}
		if last.end != nil && f.Kind == last.end.Kind && (f.Kind == fact.Signal || f.Kind == fact.FatalError) && f.At-last.end.At > exitDelayMax {
			last.to = last.end.At
			last = &run{stream: p.stream, line: f.Line, from: f.At, to: p.to}
			all = append(all, last)
		}
		if last.end = cmp.Or(last.end, f); last.failed() && last.sign == nil && f.Sign > 0 {
			last.sign = f
		}
	}
	return all
}

// joinRuns sorts the runs, and joins the parts that rotated or copied logs have of one.
func (l *lifeline) joinRuns() {
	slices.SortStableFunc(l.runs, func(a, b *run) int { return cmp.Compare(a.from, b.from) })
	all := l.runs[:1]
	for _, next := range l.runs[1:] {
		last := all[len(all)-1]
		overlaps := next.stream != last.stream && (next.from < last.to || next.from == last.from)
		if !overlaps && (next.started || last.end != nil && next.from-last.to > exitDelayMax) {
			all = append(all, next)
			continue
		}
		last.to, last.end, last.sign = max(last.to, next.to), cmp.Or(last.end, next.end), cmp.Or(last.sign, next.sign)
	}
	l.runs = all
}

// loopPauseMax is the longest time between two stops of a restart loop. Kubernetes waits up to five minutes before it starts a
// container again, and its probes may take almost as long to give up.
const loopPauseMax = 10 * record.Minute

// lastLoop returns the runs of the last restart loop, or nil. They all ended in the same way: twice with an error, or three times
// by a signal or without a word.
func (l *lifeline) lastLoop() (loop []*run) {
	stops := l.runs
	if stops[len(stops)-1].end == nil { // The process may still run.
		stops = stops[:len(stops)-1]
	}
	first := 0
	for i, r := range stops {
		if before := stops[max(i-1, 0)]; r.to-before.to > loopPauseMax || r.failed() != before.failed() || (r.end == nil) != (before.end == nil) {
			first = i
		}
		if n := i + 1 - first; !l.mixed && (n > 2 || n == 2 && r.failed()) {
			loop = stops[first : i+1]
		}
	}
	return loop
}
