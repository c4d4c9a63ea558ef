package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// Lifeline has the processes of one member, or of one writer without an id: a process that fails at its start logs none.
type Lifeline struct {
	ID        fact.ID
	mixed     bool              // several members wrote the lines
	processes []reading.Process // sorted by time
}

// findLifelines gives each cluster the lifelines of its members, and those of the writers without an id that may belong to it.
func (s *survey) findLifelines() {
	type writer struct {
		id        fact.ID
		log, name string
	}
	byWriter := map[writer]*Lifeline{}
	r := s.logs
	hasEtcd := slices.ContainsFunc(r.Files, func(f reading.File) bool { return f.FromEtcd })
	for _, from := range r.Streams {
		if !s.ofEtcd[from.File] || hasEtcd && !r.Files[from.File].FromEtcd { // Other programs have fatal errors, too.
			continue
		}
		for _, p := range from.Processes {
			key := writer{id: p.Member}
			if p.Member == 0 || from.Mixed {
				key = writer{0, reading.RotationGroup(r.Files[from.File].Name), from.Writer}
			}
			l := byWriter[key]
			if l == nil {
				l = &Lifeline{ID: key.id}
				byWriter[key] = l
				s.addLifeline(l, from)
			}
			if l.mixed = l.mixed || from.Mixed; l.ID == 0 {
				l.processes = append(l.processes, p)
			}
		}
	}
	for _, l := range byWriter {
		if l.ID == 0 {
			slices.SortStableFunc(l.processes, func(a, b reading.Process) int { return cmp.Compare(a.From, b.From) })
			l.processes = reading.JoinProcesses(l.processes, func(_, _ record.Time) bool { return false })
		}
	}
}

// addLifeline adds a lifeline to the clusters that its first stream may belong to.
func (s *survey) addLifeline(l *Lifeline, from *reading.Stream) {
	for _, an := range s.candidates(reading.Origin{File: from.File, Stream: from.Index}) {
		switch m := an.ByID[l.ID]; {
		case l.ID == 0:
			an.lifelines = append(an.lifelines, l)
		case m != nil && len(m.Processes) > 0:
			an.lifelines = append(an.lifelines, &Lifeline{ID: l.ID, processes: m.Processes})
		}
	}
}

// ShowsStart reports whether the logs show how some process began.
func (an *Cluster) ShowsStart() bool {
	return slices.ContainsFunc(an.lifelines, func(l *Lifeline) bool {
		return slices.ContainsFunc(l.processes, func(p reading.Process) bool { return p.HasStart })
	})
}

// loopPauseMax is the longest time between two stops of a restart loop. Kubernetes waits up to five minutes before it starts a
// container again, and its probes may take almost as long to give up.
const loopPauseMax = 10 * record.Minute

// lastLoop returns the processes of the last restart loop, or nil. They all ended in the same way: twice with an error, or three times
// by a signal or without a word.
func (l *Lifeline) lastLoop() (loop []reading.Process) {
	if l.mixed {
		return nil
	}
	stops := l.processes
	if stops[len(stops)-1].LastWords() == nil { // The process may still run.
		stops = stops[:len(stops)-1]
	}
	first := 0
	for i, p := range stops {
		before := stops[max(i-1, 0)]
		endsAlike := p.Failed() == before.Failed() && (p.LastWords() == nil) == (before.LastWords() == nil)
		if p.To-before.To > loopPauseMax || !endsAlike {
			first = i
		}
		if n := i + 1 - first; n > 2 || n == 2 && p.Failed() {
			loop = stops[first : i+1]
		}
	}
	return loop
}
