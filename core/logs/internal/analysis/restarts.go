package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// Lifeline lists the successive processes of one server. ID is 0 if they can't be attributed to a member, for example
// because they failed before logging an id.
type Lifeline struct {
	ID        fact.ID
	mixed     bool              // several members wrote the lines
	processes []reading.Process // sorted by time
}

// findLifelines gives each cluster the lifelines of its members, and those of the writers without an id that may belong to it.
func (s *survey) findLifelines() {
	for _, an := range s.clusters {
		for _, m := range an.Members {
			if len(m.Processes) > 0 {
				an.lifelines = append(an.lifelines, &Lifeline{ID: m.ID, processes: m.Processes})
			}
		}
	}
	for _, l := range s.unknownWriters() {
		slices.SortStableFunc(l.processes, func(a, b reading.Process) int { return cmp.Compare(a.From, b.From) })
		joined := reading.JoinProcesses(l.processes, func(_, _ record.Time) bool { return false })
		from := s.logs.Streams[joined[0].Stream]
		for _, an := range s.possibleClusters(reading.Origin{File: from.File, Stream: from.Index}) {
			own := slices.DeleteFunc(slices.Clone(joined), func(p reading.Process) bool { return !fitsLifetime(an, p.From) })
			if len(own) > 0 {
				an.lifelines = append(an.lifelines, &Lifeline{mixed: l.mixed, processes: own})
			}
		}
	}
}

// unknownWriters returns a lifeline for each etcd log with processes that can't be attributed to a member.
func (s *survey) unknownWriters() (all []*Lifeline) {
	type writer struct{ log, name string }
	byWriter := map[writer]*Lifeline{}
	hasEtcd := slices.ContainsFunc(s.logs.Files, func(f reading.File) bool { return f.FromEtcd })
	for _, from := range s.logs.Streams {
		file := &s.logs.Files[from.File]
		if !s.ofEtcd[from.File] || hasEtcd && !file.FromEtcd { // Other programs have fatal errors, too.
			continue
		}
		key := writer{file.Rotation, from.Writer}
		for _, p := range from.Processes {
			if p.Member != 0 && !from.Mixed {
				continue
			}
			if byWriter[key] == nil {
				byWriter[key] = &Lifeline{}
				all = append(all, byWriter[key])
			}
			l := byWriter[key]
			l.mixed, l.processes = l.mixed || from.Mixed, append(l.processes, p)
		}
	}
	return all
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

// lastLoop returns the processes of the last restart loop, or nil. A loop is a series of processes that ended in the
// same way: at least two with an error, or at least three by a signal, or at least three without logging an exit.
func (l *Lifeline) lastLoop() (loop []reading.Process) {
	if l.mixed {
		return nil
	}
	stops := l.processes
	if stops[len(stops)-1].ExitReason() == nil { // The process may still run.
		stops = stops[:len(stops)-1]
	}
	first := 0
	for i, p := range stops {
		before := stops[max(i-1, 0)]
		endsAlike := p.Failed() == before.Failed() && (p.ExitReason() == nil) == (before.ExitReason() == nil)
		if p.To-before.To > loopPauseMax || !endsAlike {
			first = i
		}
		if n := i + 1 - first; n > 2 || n == 2 && p.Failed() {
			loop = stops[first : i+1]
		}
	}
	return loop
}
