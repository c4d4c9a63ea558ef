package availability

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/say"
)

// Outage is a period in which writes weren't answered; see the package comment. The zero value means that there is none.
type Outage struct {
	From, To   core.Time
	Event      int       // the event in which the leader was lost or, if it wasn't the cause, in which the wait began
	Leaderless core.Time // how much of the period there was no working leader
	Cause      Cause
	// IsAbandoned reports that the outage ended because the clients stopped or gave up, and not with an answer.
	IsAbandoned bool
}

// Length returns how long the outage has lasted.
func (o Outage) Length() core.Time { return o.To - o.From }

// Duration returns a length of time as people would say it: "37 ms" or "1.4 s".
func Duration(t core.Time) say.Text {
	ms := int64((t + core.Millisecond/2) / core.Millisecond)
	if ms < 1000 {
		return say.Fill("{time} ms", ms)
	}
	tenths := (ms + 50) / 100
	return say.Fill("{seconds}.{tenths} s", tenths/10, tenths%10)
}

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

	isLeaderless    bool
	leaderlessSince core.Time
	leaderless      core.Time // before leaderlessSince
}

// outage returns the wait up to now if it is an outage, and otherwise the zero value.
func (w *wait) outage(now core.Time) Outage {
	leaderless := w.leaderless
	if w.isLeaderless {
		leaderless += now - w.leaderlessSince
	}
	if !w.isOverdue && leaderless < leaderlessMin {
		return Outage{}
	}
	return Outage{From: w.from, To: now, Event: w.event, Leaderless: leaderless, Cause: w.cause}
}

// noteLeaderless takes note of an event after which there is no working leader.
func (w *wait) noteLeaderless(c *core.Cluster, cause Cause) {
	if !w.isLeaderless {
		w.isLeaderless, w.leaderlessSince = true, c.Now()
	}
	if !w.hasLostLeader {
		w.hasLostLeader, w.lostAt = true, c.Now()
		if w.cause.Kind == Unknown {
			w.event, w.cause = c.Events(), cause
		}
	}
	if w.lostAt == w.leaderlessSince && w.cause.Leader == cause.Leader && !w.isOverdue {
		w.cause.Kind, w.cause.Other = cause.Kind, cause.Other // The diagnosis may have become more precise.
	}
	w.cause.LackedMajority = cmp.Or(w.cause.LackedMajority, cause.LackedMajority)
}

// noteLeader takes note of an event after which there is a working leader.
func (w *wait) noteLeader(now core.Time) {
	if !w.isLeaderless {
		return
	}
	w.isLeaderless, w.leaderless = false, w.leaderless+now-w.leaderlessSince
	if w.outage(now) == (Outage{}) { // The fault was repaired at once, so it must not be blamed for a later one.
		w.hasLostLeader, w.cause = false, Cause{}
	}
}

// isStraggler reports whether the answer to an attempt that was sent at the given time leaves the wait running.
func (w *wait) isStraggler(sent core.Time) bool { return w.isLeaderless && sent <= w.lostAt }
