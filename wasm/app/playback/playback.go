package playback

import (
	"sort"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
)

// Model is a playback that is playing. The zero value is an empty playback. A copy plays independently.
type Model struct {
	keyframes []keyframe // in order; the first one shows the place before the playback
	flights   map[core.MsgID]flight
	highlight history.EventID

	playedMs  float64
	readingMs float64 // see AllowReading
	narrated  bool    // the viewer has read about the events before they happen
}

// keyframe is the run after an event, until the next event happens.
type keyframe struct {
	event history.EventID
	now   core.Time
	atMs  float64 // when it begins in the playback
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

// TotalMs returns the length of the playback.
func (p *Model) TotalMs() float64 { return p.keyframes[len(p.keyframes)-1].atMs + finalPauseMs }

// AllowReading gives the viewer time to read about the events. Meanwhile the playback moves very slowly, so
// that the picture is alive but the viewer misses nothing. Afterwards it plays faster, because the
// viewer knows what to expect.
func (p *Model) AllowReading(ms float64) { p.readingMs, p.narrated = ms, true }

// Advance lets real time pass.
func (p *Model) Advance(ms float64) {
	const readingSpeed, narratedSpeed = 0.125, 1.5
	slow := min(ms, p.readingMs)
	p.readingMs -= slow
	ms -= slow
	if p.narrated {
		ms *= narratedSpeed
	}
	p.playedMs += slow*readingSpeed + ms
}

// StartAt starts the playback at a time between two events. The page shows that time already, and must not go back.
func (p *Model) StartAt(at core.Time) {
	for i := range p.keyframes {
		p.keyframes[i].now = max(p.keyframes[i].now, at)
	}
}

// End goes to the end of the playback.
func (p *Model) End() { p.playedMs, p.readingMs = p.TotalMs(), 0 }

// next returns the index of the next keyframe.
func (p *Model) next() int {
	return sort.Search(len(p.keyframes), func(i int) bool { return p.keyframes[i].atMs > p.playedMs })
}

// Event returns the last event that has happened.
func (p *Model) Event() history.EventID { return p.keyframes[p.next()-1].event }

// First returns the place at which the playback begins.
func (p *Model) First() history.EventID { return p.keyframes[0].event }

// Highlight returns the most important event of the playback.
func (p *Model) Highlight() history.EventID { return p.highlight }

// Clock returns the virtual time to show.
func (p *Model) Clock() core.Time {
	next := p.next()
	is := p.keyframes[next-1]
	if next == len(p.keyframes) {
		return is.now
	}
	then := p.keyframes[next]
	return is.now + core.Time(float64(then.now-is.now)*(p.playedMs-is.atMs)/(then.atMs-is.atMs))
}

// FlightProgress returns how far a message has travelled, from 0 to 1. It returns false for a message that
// does not arrive during the playback: that one moves with virtual time.
func (p *Model) FlightProgress(m *view.Message) (part float64, arrives bool) {
	trip, arrives := p.flights[m.ID]
	if !arrives {
		return 0, false
	}
	leaves, arrival := p.keyframes[trip.sent].atMs, p.keyframes[trip.arrived].atMs
	if began := p.keyframes[0].now; m.Sent < began && began < m.Due {
		part = float64(began-m.Sent) / float64(m.Due-m.Sent)
	}
	return min(part+(1-part)*(p.playedMs-leaves)/max(arrival-leaves, 1), 1), true
}

// Unimportant reports whether a message is unimportant in the playback.
func (p *Model) Unimportant(id core.MsgID) bool { return p.flights[id].unimportant }
