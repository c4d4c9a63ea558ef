package playback

import (
	"slices"
	"sort"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
)

// Model is the state of a playback. The zero value is an empty playback. A copy plays independently.
type Model struct {
	keyframes []keyframe // in chronological order; the first shows the state from which the playback starts
	flights   map[core.MsgID]flight
	highlight history.EventID

	playedMs    float64
	rests       []int   // the indexes of the keyframes at which the playback rests, in order
	restsPassed int     // the number of rests that are over
	restedMs    float64 // the time spent so far in the current rest
}

// keyframe says when the playback starts to show an event. It lasts until the next keyframe.
type keyframe struct {
	event       history.EventID
	virtualTime core.Time
	atMs        float64 // when the keyframe starts, in playback time
}

// flight describes a message that arrives during the playback.
type flight struct {
	sent, arrived int // indexes of the keyframes in which it is sent and arrives
	unimportant   bool
}

// Active reports whether there is a playback.
func (p *Model) Active() bool { return len(p.keyframes) > 0 }

// Ended reports whether the playback is over.
func (p *Model) Ended() bool { return p.playedMs >= p.TotalMs() }

// TotalMs returns the length of the playback, without its rests.
func (p *Model) TotalMs() float64 { return p.keyframes[len(p.keyframes)-1].atMs + finalPauseMs }

// Advance moves the playback forward by ms of real time.
func (p *Model) Advance(ms float64) {
	p.playedMs += ms
	p.rest()
}

// RestAt makes the playback rest at the given events. It ignores the playback's last event, which stays on screen
// anyway.
func (p *Model) RestAt(events []history.EventID) {
	p.rests, p.restsPassed = nil, 0
	for i := 1; i < len(p.keyframes)-1; i++ {
		if slices.Contains(events, p.keyframes[i].event) {
			p.rests = append(p.rests, i)
		}
	}
}

// rest keeps playedMs at the current rest, if there is one, and ends the rest once it has lasted long enough.
func (p *Model) rest() {
	if !p.IsResting() {
		return
	}
	p.restedMs += p.playedMs - p.nextRestMs()
	p.playedMs = p.nextRestMs()
	shareMs := (waitMaxMs - p.TotalMs()) / float64(len(p.rests))
	if p.restedMs > min(restMs, shareMs) {
		p.LeaveRest()
	}
}

// nextRestMs returns the time of the next rest, or of the end.
func (p *Model) nextRestMs() float64 {
	if p.restsPassed == len(p.rests) {
		return p.TotalMs()
	}
	return p.keyframes[p.rests[p.restsPassed]].atMs
}

// IsResting reports whether the playback is at a rest.
func (p *Model) IsResting() bool { return p.restsPassed < len(p.rests) && p.playedMs >= p.nextRestMs() }

// LeaveRest ends the current rest.
func (p *Model) LeaveRest() { p.restsPassed, p.restedMs = p.restsPassed+1, 0 }

// SkipToRest goes to the next rest, or to the end.
func (p *Model) SkipToRest() { p.playedMs = p.nextRestMs() }

// SkipTo jumps to one of the playback's events, and skips the rests up to and including it. Jumping to the last event
// ends the playback.
func (p *Model) SkipTo(event history.EventID) {
	if event == p.Last() {
		p.End()
		return
	}
	index := slices.IndexFunc(p.keyframes, func(k keyframe) bool { return k.event == event })
	p.playedMs = p.keyframes[index].atMs
	p.restsPassed = sort.SearchInts(p.rests, index+1)
}

// BackToRest goes back to the last rest that is over, and reports whether there is one.
func (p *Model) BackToRest() bool {
	if p.restsPassed == 0 {
		return false
	}
	p.restsPassed, p.restedMs = p.restsPassed-1, 0
	p.SkipToRest()
	return true
}

// StartAt keeps Clock from returning a virtual time before at. The page's clock may already have advanced past the
// first event, and must not jump backwards.
func (p *Model) StartAt(at core.Time) {
	for i := range p.keyframes {
		p.keyframes[i].virtualTime = max(p.keyframes[i].virtualTime, at)
	}
}

// End goes to the end of the playback.
func (p *Model) End() { p.playedMs, p.restsPassed = p.TotalMs(), len(p.rests) }

// next returns the index of the next keyframe.
func (p *Model) next() int {
	next := sort.Search(len(p.keyframes), func(i int) bool { return p.keyframes[i].atMs > p.playedMs })
	if p.restsPassed < len(p.rests) { // Several keyframes can start at the time of a rest.
		return min(next, p.rests[p.restsPassed]+1)
	}
	return next
}

// Event returns the last event that has happened.
func (p *Model) Event() history.EventID { return p.keyframes[p.next()-1].event }

// First returns the position in the history at which the playback begins.
func (p *Model) First() history.EventID { return p.keyframes[0].event }

// Last returns the playback's last event.
func (p *Model) Last() history.EventID { return p.keyframes[len(p.keyframes)-1].event }

// Highlight returns the most important event of the playback.
func (p *Model) Highlight() history.EventID { return p.highlight }

// Clock returns the virtual time to show.
func (p *Model) Clock() core.Time {
	next := p.next()
	current := p.keyframes[next-1]
	if next == len(p.keyframes) || p.playedMs == current.atMs {
		return current.virtualTime
	}
	following := p.keyframes[next]
	return current.virtualTime + core.Time(float64(following.virtualTime-current.virtualTime)*(p.playedMs-current.atMs)/(following.atMs-current.atMs))
}

// FlightProgress returns how far a message has travelled, from 0 to 1. It returns false for a message that does not
// arrive during the playback. The caller then positions the message by virtual time.
func (p *Model) FlightProgress(m *view.Message) (fraction float64, arrives bool) {
	trip, arrives := p.flights[m.ID]
	if !arrives {
		return 0, false
	}
	leaves, arrival := p.keyframes[trip.sent].atMs, p.keyframes[trip.arrived].atMs
	if began := p.keyframes[0].virtualTime; m.Sent < began && began < m.Due {
		fraction = float64(began-m.Sent) / float64(m.Due-m.Sent)
	}
	return min(fraction+(1-fraction)*(p.playedMs-leaves)/max(arrival-leaves, 1), 1), true
}

// Unimportant reports whether a message deserves no attention in the playback: it repeats an earlier one, or is a heartbeat
// among other messages.
func (p *Model) Unimportant(id core.MsgID) bool { return p.flights[id].unimportant }
