package availability

import "glassraft/core"

// leaderlessMin is the shortest time without a working leader that makes a wait an outage.
const leaderlessMin = core.Millisecond

// wait is the time since the clients could last expect a write to be answered; see the package comment.
type wait struct {
	isRunning bool
	from      core.Time
	event     int // see Outage.Event
	cause     Cause
	isOverdue bool // it has exceeded a client's timeout

	hasLostLeader bool
	lostAt        core.Time // when the leader was first lost
	blamesLoss    bool      // that loss is the cause

	leaderless, withoutMajority stopwatch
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
func (w *wait) outage(now core.Time) Outage {
	o := Outage{From: w.from, To: now, Event: w.event, Leaderless: w.leaderless.total(now), Cause: w.cause}
	if !w.isOverdue && o.Leaderless < leaderlessMin {
		return Outage{}
	}
	o.Cause.LackedMajority = w.withoutMajority.total(now) > 0
	return o
}

// noteLeaderless takes note of an event after which there is no working leader.
func (w *wait) noteLeaderless(c *core.Cluster, loss Cause) {
	now := c.Now()
	w.leaderless.set(now, true)
	w.withoutMajority.set(now, loss.LackedMajority)
	if !w.hasLostLeader {
		w.hasLostLeader, w.lostAt, w.blamesLoss = true, now, w.cause.Kind == Unknown
		if w.blamesLoss {
			w.event = c.Events()
		}
	}
	if w.blamesLoss && now == w.lostAt { // Another fault at the same instant can change the diagnosis.
		w.cause = loss
	}
}

// noteLeader takes note of an event after which there is a working leader.
func (w *wait) noteLeader(now core.Time) {
	if !w.leaderless.isRunning {
		return
	}
	w.leaderless.set(now, false)
	w.withoutMajority.set(now, false)
	if w.outage(now) == (Outage{}) { // The fault was repaired at once, so it must not be blamed for a later one.
		w.hasLostLeader, w.cause = false, Cause{}
	}
}

// noteHandover records what becomes of a handover that is the wait's cause.
func (w *wait) noteHandover(fx core.Effect) {
	switch fx := fx.(type) {
	case core.TransferAborted:
		if fx.Node == w.cause.Leader {
			w.cause.Kind = HandoverFailed
		}
	case core.NodeCrashed:
		switch {
		case fx.Node != w.cause.Leader:
		case fx.How == core.CrashClean:
			w.cause.Kind = ShutDown
		case w.leaderless.isRunning:
			w.cause.Kind = Crashed
		}
	}
}

// isStraggler reports whether the answer to an attempt that was sent at the given time leaves the wait running.
func (w *wait) isStraggler(sent core.Time) bool { return w.leaderless.isRunning && sent <= w.lostAt }
