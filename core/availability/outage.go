package availability

import (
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
