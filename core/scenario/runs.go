package scenario

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/core/view"
)

const (
	second       = 1000 * core.Millisecond
	runEventsMax = 50_000 // well within what one run command may do
)

// isScheduled reports whether the scheduler's next event for c is also the next event of the recorded run.
func (w *Writer) isScheduled(c *core.Cluster) bool {
	e, has := w.replica.Weather().Next(c)
	return has && w.hasSameWeather(c) && e.String() == w.events[c.Events()].String()
}

// lookAhead returns a copy of the replica's cluster, advanced for as long as the scheduler reproduces the run, up to
// position end.
func (w *Writer) lookAhead(end int) *core.Cluster {
	c, err := w.cluster().Clone()
	for err == nil && c.Events() < end && w.mayContinue() && w.isScheduled(c) {
		_, err = c.Do(w.events[c.Events()])
	}
	if err != nil { // The caller then writes one command for each event.
		return w.cluster()
	}
	return c
}

// limitOfRun returns the last position up to end that one run command may reach. If it has to stop earlier, it prefers
// the first event of an instant, because "run for" can stop only there, and each command that fails costs a replay.
func (w *Writer) limitOfRun(end int) int {
	limit := w.Position() + runEventsMax
	if limit >= end {
		return end
	}
	for at := limit; at > limit-runEventsMax/10; at-- {
		if w.run.Time(w.line[at-1]) > w.run.Time(w.line[at-2]) {
			return at
		}
	}
	return limit
}

// writeRun tries to write the upcoming scheduled events as one run command, and reports whether it did. It uses the
// most readable end condition that stops at exactly the right event.
func (w *Writer) writeRun(end int) bool {
	if w.Position() < w.singlesUntil {
		return false
	}
	limit := w.limitOfRun(end)
	after := w.lookAhead(limit)
	to := after.Events()
	runFor := func(to int) bool { return w.tryCommand(script.RunFor{Time: w.timeTo(to)}.String(), to) }
	hasWaited := to < end && w.events[to].Kind() == core.KindWait && w.hasSameWeather(after)
	if hasWaited && runFor(to+1) {
		return true
	}
	if to == limit && limit < end && runFor(to) { // Nothing has happened there that a condition could name.
		return true
	}
	isRandomFault := to > w.Position() && w.nextOrigin(w.cluster()).Actor == history.Faults // As a command, it would be the user's.
	if to-w.Position() < 2 && !isRandomFault {
		return false
	}
	w.singlesUntil = to
	within := ""
	if w.timeTo(to) >= script.WithinUsual {
		within = fmt.Sprintf(" within %ds", w.timeTo(to)/second+1)
	}
	beforeLast := view.CaptureAfter(w.frame, w.lookAhead(to-1))
	afterLast := view.CaptureAfter(beforeLast, after)
	w.frame = afterLast
	for _, condition := range endConditions(afterLast) {
		if holdsIn(afterLast, condition) && !holdsIn(beforeLast, condition) && w.tryCommand("run until "+condition+within, to) {
			return true
		}
	}
	return runFor(to) || w.tryCommand(fmt.Sprintf("run until events >= %d%s", to, within), to)
}

// endConditions returns candidate conditions for a "run until" that should stop at f, the most informative first.
func endConditions(f *view.Frame) (list []string) {
	if n, has := f.Leader(); has {
		list = append(list, fmt.Sprint("leader = ", n.ID), fmt.Sprint("every.applied = ", n.Applied), fmt.Sprint("commit = ", n.Commit))
	}
	for _, n := range f.Nodes {
		list = append(list,
			fmt.Sprintf("%v.role = %v", n.ID, n.Role),
			fmt.Sprintf("%v.applied = %d", n.ID, n.Applied),
			fmt.Sprintf("%v.saved-term = %d", n.ID, n.Term))
	}
	return append(list, "every.pending = 0 and not any.ready")
}

func holdsIn(f *view.Frame, condition string) bool {
	c, err := script.ParseCondition(condition)
	return err == nil && c.Holds(script.Situation{Look: func() *view.Frame { return f }})
}

// inForce returns the settings as an origin records them, without a weather whose period is over.
func inForce(o schedule.Options, now core.Time) schedule.Options {
	o.Weather.Spares = nil
	if o.Weather.Hostility == schedule.Calm || now >= o.Weather.Until {
		o.Weather = schedule.Weather{}
	}
	return o
}

// nextOrigin returns the origin of the run's next event for c.
func (w *Writer) nextOrigin(c *core.Cluster) history.Origin { return w.run.Origin(w.line[c.Events()]) }

// hasSameWeather reports whether the replica has the settings under which the run's next event for c happened.
func (w *Writer) hasSameWeather(c *core.Cluster) bool {
	return inForce(w.replica.Weather(), c.Now()) == inForce(w.nextOrigin(c).Schedule, c.Now())
}

// writeWeather writes a hostility command if the run's settings for random faults change here.
func (w *Writer) writeWeather() {
	c, current := w.cluster(), w.replica.Weather().Weather
	hasRepairsDue := current.Hostility != schedule.Calm && c.Now() >= current.Until
	skipsRepairs := hasRepairsDue && w.nextOrigin(c).Actor != history.Faults
	if w.hasSameWeather(c) && !skipsRepairs {
		return
	}
	o := inForce(w.nextOrigin(c).Schedule, c.Now())
	command := script.SetWeather{Hostility: o.Weather.Hostility, CompactAfter: o.CompactAfter}
	if command.Hostility != schedule.Calm {
		command.For, command.Seed = o.Weather.Until-c.Now(), o.Weather.Seed
		command.KeepsLinks, command.ReplacesLinks = o.Weather.KeepsLinks, !o.Weather.KeepsLinks
	}
	w.tryCommand(command.String(), w.Position())
}

// adoptLink turns the next event into an ordinary link command if it adds message faults for a weather that the replica
// doesn't have, as in a run of release 1.6. Otherwise each run command would begin by removing those faults. The two
// have the same effect, unless some link has settings of its own.
func (w *Writer) adoptLink() {
	link, _ := w.events[w.Position()].(core.SetLink)
	if link.ByWeather && w.replica.Weather().Weather.Hostility == schedule.Calm && !schedule.HasCustomLinks(w.cluster()) {
		link.ByWeather = false
		w.events[w.Position()] = link
	}
}
