package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// addFatalErrors adds a finding with a *Lifeline for each member that exited with an error that is not a known cause.
// The finding's line is the first error of the last process that failed in this way.
func addFatalErrors(an *Cluster) {
	for _, l := range an.lifelines {
		for _, p := range slices.Backward(l.processes) {
			if p.Failed() && p.Cause == nil {
				found := &Finding{ID: IDFatalError, Rank: cause.Fatal, At: an.TimeOf(p.Exit), Lines: []*fact.Fact{p.Exit}, Details: l}
				found.Over, found.Members = hasRestarted(an, found.Lines), an.WritersOf(found.Lines)
				addFinding(an, found)
				break
			}
		}
	}
}

// RestartLoop has the details of a finding about a member that exits and restarts repeatedly. The finding has a line
// for each exit.
type RestartLoop struct {
	Processes []reading.Process
	Longest   record.Time      // the longest time that any of the processes may have run
	Recovered *reading.Process // a later process that has run for much longer; may be nil
	HasReason bool             // another finding names the error that makes them exit
}

// Last returns the loop's last process.
func (l *RestartLoop) Last() *reading.Process { return &l.Processes[len(l.Processes)-1] }

// addRestartLoops adds a finding with a *RestartLoop for each member that restarts repeatedly.
func addRestartLoops(an *Cluster) {
	for _, l := range an.lifelines {
		if processes := l.lastLoop(); processes != nil {
			addFinding(an, loopFinding(an, l, &RestartLoop{Processes: processes}))
		}
	}
}

func loopFinding(an *Cluster, l *Lifeline, loop *RestartLoop) *Finding {
	found := &Finding{ID: idRestartLoop, Rank: cause.Fatal, Details: loop}
	for i, p := range loop.Processes {
		silentEnd := &fact.Fact{Member: l.ID, Stream: p.Stream, Line: p.FirstLine, At: p.To}
		found.Lines = append(found.Lines, cmp.Or(p.ExitReason(), silentEnd))
		loop.Longest = max(loop.Longest, p.To-p.From)
		if !p.HasStart && i > 0 {
			loop.Longest = max(loop.Longest, p.To-loop.Processes[i-1].To)
		}
	}
	first, last, now := found.Lines[0], loop.Last(), &l.processes[len(l.processes)-1]
	if now != last && now.To-now.From > max(2*loop.Longest, record.Minute) {
		loop.Recovered = now
	}
	found.At, found.Members = an.TimeOf(first), an.WritersOf(found.Lines)
	found.Over = loop.Recovered != nil || isRemovedAfter(an, an.WriterOf(first), cmp.Or(last.Cause, first), last.To)
	switch {
	case last.Failed():
		found.isConsequence = true
		namesError := func(f *Finding) bool { return slices.Contains(f.Lines, cmp.Or(last.Cause, last.Exit)) }
		if reason := First(an.Findings, namesError); reason != nil {
			reason.Over = reason.Over && (found.Over || loop.Longest < an.GracePeriod())
			found.Over, loop.HasReason = reason.Over, true
		}
	case last.Exit != nil:
		// The processes got a stop signal, probably because a liveness probe failed. That may only be a reaction to a
		// lost majority or a worse problem, so don't rank the loop above those.
		found.Rank = cause.NoMajority
	}
	return found
}
