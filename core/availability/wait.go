package availability

import (
	"cmp"
	"slices"

	"glassraft/core"
)

// leaderlessMin is the shortest time without a working leader that makes a wait an outage.
const leaderlessMin = core.Millisecond

// wait is the time since the clients could last expect a write to be answered; see the package comment.
type wait struct {
	isRunning bool
	from      core.Time
	event     int  // see Outage.Event
	isOverdue bool // it has exceeded a client's timeout

	failures       int  // see Outage.Failures
	hasFailedWrite bool // one of them was a write

	hasLostLeader bool
	lostAt        core.Time // when the leader was first lost
	leaderless    stopwatch

	current holdUp
	since   core.Time // when current began
	shares  [6]share  // of the earlier hold-ups; if there are more, a new one replaces the shortest
}

// share is the time for which one cause has held up a wait, by obstacle.
type share struct {
	holdUp
	times [obstacles]core.Time
}

func (s share) total() (sum core.Time) {
	for _, t := range s.times {
		sum += t
	}
	return sum
}

// stopwatch adds up the time in which a condition has held.
type stopwatch struct {
	isRunning     bool
	since, before core.Time
}

func (s *stopwatch) set(now core.Time, holds bool) {
	if holds != s.isRunning {
		*s = stopwatch{isRunning: holds, since: now, before: s.total(now)}
	}
}

func (s *stopwatch) total(now core.Time) core.Time {
	if s.isRunning {
		return s.before + now - s.since
	}
	return s.before
}

// outage returns the wait up to now if it is an outage, and otherwise the zero value.
func (w wait) outage(now core.Time) Outage {
	o := Outage{From: w.from, To: now, Event: w.event, Leaderless: w.leaderless.total(now), Failures: w.failures}
	if !w.isOverdue && o.Leaderless < leaderlessMin {
		return Outage{}
	}
	w.settle(now)
	var longest share
	for _, s := range w.shares {
		isOrdinaryLatency := s.Kind == Unknown && !w.isOverdue
		if s.total() > longest.total() && !isOrdinaryLatency {
			longest = s
		}
	}
	times := longest.times[:]
	o.Cause, o.CauseEvent = longest.with(Obstacle(slices.Index(times, slices.Max(times)))).Cause, longest.event
	return o
}

// blame takes note of what holds the clients up from now on.
func (w *wait) blame(now core.Time, h holdUp) {
	if h != w.current {
		w.settle(now)
		w.current = h
	}
}

// settle adds the time of the current hold-up to its share. The share takes the hold-up's kind, because that of a handover
// changes with its outcome.
func (w *wait) settle(now core.Time) {
	h, shares := w.current, w.shares[:]
	if h.Kind == DisksSlow { // It is one cause, whether or not it has cost the cluster its leader.
		h.event = 0
	}
	i := slices.IndexFunc(shares, func(s share) bool { return s.event == h.event && (h.event != 0 || s.Kind == h.Kind) })
	if i < 0 {
		i = slices.Index(shares, slices.MinFunc(shares, func(a, b share) int { return cmp.Compare(a.total(), b.total()) }))
		shares[i] = share{}
	}
	h.Nodes |= shares[i].Nodes
	shares[i].holdUp = h
	shares[i].times[h.Obstacle] += now - w.since
	w.since = now
}

// noteLeaderless takes note of an event after which there is no working leader.
func (w *wait) noteLeaderless(c *core.Cluster) {
	w.leaderless.set(c.Now(), true)
	if !w.hasLostLeader {
		w.hasLostLeader, w.lostAt = true, c.Now()
		if !w.isOverdue {
			w.event = c.Events()
		}
	}
}

// noteLeader takes note of the event after which a leader works again. loss says why none did.
func (w *wait) noteLeader(now core.Time, loss holdUp) {
	w.leaderless.set(now, false)
	w.blame(now, loss)
	if w.outage(now) == (Outage{}) { // The fault was repaired at once, so it must not be blamed for a later one.
		w.hasLostLeader = false
	}
}

// isStraggler reports whether the answer to an attempt that was sent at the given time leaves the wait running.
func (w *wait) isStraggler(sent core.Time) bool { return w.leaderless.isRunning && sent <= w.lostAt }
