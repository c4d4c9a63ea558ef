package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// lifeline has the processes of one member, or of one writer without an id: a process that fails at its start logs none.
type lifeline struct {
	id        fact.ID
	mixed     bool      // several members wrote the lines
	processes []process // sorted by time
}

// findLifelines gives each cluster the lifelines of its members, and those of the writers without an id that may belong to it.
func (s *survey) findLifelines() {
	type writer struct {
		id        fact.ID
		log, name string
	}
	byWriter := map[writer]*lifeline{}
	r := s.logs
	hasEtcd := slices.ContainsFunc(r.files, func(f file) bool { return f.fromEtcd })
	for _, from := range r.streams {
		if !s.ofEtcd[from.file] || hasEtcd && !r.files[from.file].fromEtcd { // Other programs have fatal errors, too.
			continue
		}
		for _, p := range from.processes {
			key := writer{id: p.member}
			if p.member == 0 || from.mixed {
				key = writer{0, rotationGroup(r.files[from.file].name), from.writer}
			}
			l := byWriter[key]
			if l == nil {
				l = &lifeline{id: key.id}
				byWriter[key] = l
				s.addLifeline(l, from)
			}
			if l.mixed = l.mixed || from.mixed; l.id == 0 {
				l.processes = append(l.processes, p)
			}
		}
	}
	for _, l := range byWriter {
		if l.id == 0 {
			slices.SortStableFunc(l.processes, func(a, b process) int { return cmp.Compare(a.from, b.from) })
			l.processes = joinProcesses(l.processes, func(_, _ record.Time) bool { return false })
		}
	}
}

// addLifeline adds a lifeline to the clusters that its first stream may belong to.
func (s *survey) addLifeline(l *lifeline, from *stream) {
	for _, an := range s.candidates(origin{file: from.file, stream: from.index}) {
		switch m := an.byID[l.id]; {
		case l.id == 0:
			an.lifelines = append(an.lifelines, l)
		case m != nil && len(m.processes) > 0:
			an.lifelines = append(an.lifelines, &lifeline{id: l.id, processes: m.processes})
		}
	}
}

// showsStart reports whether the logs show how some process began.
func (an *analysis) showsStart() bool {
	return slices.ContainsFunc(an.lifelines, func(l *lifeline) bool {
		return slices.ContainsFunc(l.processes, func(p process) bool { return p.hasStart })
	})
}

// loopPauseMax is the longest time between two stops of a restart loop. Kubernetes waits up to five minutes before it starts a
// container again, and its probes may take almost as long to give up.
const loopPauseMax = 10 * record.Minute

// lastLoop returns the processes of the last restart loop, or nil. They all ended in the same way: twice with an error, or three times
// by a signal or without a word.
func (l *lifeline) lastLoop() (loop []process) {
	if l.mixed {
		return nil
	}
	stops := l.processes
	if stops[len(stops)-1].lastWords() == nil { // The process may still run.
		stops = stops[:len(stops)-1]
	}
	first := 0
	for i, p := range stops {
		before := stops[max(i-1, 0)]
		endsAlike := p.failed() == before.failed() && (p.lastWords() == nil) == (before.lastWords() == nil)
		if p.to-before.to > loopPauseMax || !endsAlike {
			first = i
		}
		if n := i + 1 - first; n > 2 || n == 2 && p.failed() {
			loop = stops[first : i+1]
		}
	}
	return loop
}
