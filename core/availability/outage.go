package availability

import (
	"strings"

	"glassraft/core"
	"glassraft/core/say"
)

// Outage is a period in which writes weren't answered; see the package comment. The zero value means that there is none.
type Outage struct {
	From, To   core.Time
	Event      int       // the event in which the leader was first lost or, if the wait was overdue by then, in which it began
	Leaderless core.Time // how much of the period there was no working leader
	Failures   int       // the requests that the clients gave up meanwhile

	Cause      Cause // what held the clients up for longest
	CauseEvent int   // the event in which that cause cost the cluster its leader, or 0

	// IsStuck reports that an election alone can't end an ongoing outage, as things stand.
	IsStuck bool
	// IsAbandoned reports that the outage ended because the clients stopped or gave up, and not because writes were possible again.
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

// OutagesText returns a sentence that counts the outages, and gives the length of the longest.
func (s Summary) OutagesText() say.Text {
	if s.Outages == 0 {
		return "There was no outage."
	}
	return say.Count(s.Outages, "Writes paused once, for {time}.", "Writes paused {n} times, for up to {time}.", Unbroken(s.Longest.Length()))
}

// Unbroken is like Duration, but a no-break space keeps the number and its unit on one line.
func Unbroken(t core.Time) say.Text {
	return say.Edit(Duration(t), func(s string) string { return strings.ReplaceAll(s, " ", "\u00a0") })
}
