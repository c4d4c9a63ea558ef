package playback

import (
	"sort"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
)

// Model is a film that is playing. The zero value is an empty film. A copy plays independently.
type Model struct {
	keyframes []keyframe // in order; the first one shows the place before the film
	flights   map[core.MsgID]flight
	highlight history.EventID

	playedMs  float64
	readingMs float64 // see Read
	narrated  bool    // the viewer has read about the events before they happen
}

// keyframe is the run after an event, until the next event happens.
type keyframe struct {
	event history.EventID
	now   core.Time
	atMs  float64 // when it begins in the film
}

// flight is the way of a message that arrives during the film.
type flight struct {
	sent, arrived int // indexes of the scenes in which it is sent and arrives
	unimportant   bool
}

// Active reports whether there is a film.
func (f *Model) Active() bool { return len(f.keyframes) > 0 }

// Ended reports whether the film is over.
func (f *Model) Ended() bool { return f.playedMs >= f.TotalMs() }

// TotalMs returns the length of the film.
func (f *Model) TotalMs() float64 { return f.keyframes[len(f.keyframes)-1].atMs + finalPauseMs }

// AllowReading gives the viewer time to read about the events. Meanwhile the film moves very slowly, so
// that the picture is alive but the viewer misses nothing. Afterwards it plays faster, because the
// viewer knows what to expect.
func (f *Model) AllowReading(ms float64) { f.readingMs, f.narrated = ms, true }

// Advance lets real time pass.
func (f *Model) Advance(ms float64) {
	const creep, knowing = 0.125, 1.5
	slow := min(ms, f.readingMs)
	f.readingMs -= slow
	ms -= slow
	if f.narrated {
		ms *= knowing
	}
	f.playedMs += slow*creep + ms
}

// StartAt starts the film at a time between two events. The page shows that time already, and must not go back.
func (f *Model) StartAt(at core.Time) {
	for i := range f.keyframes {
		f.keyframes[i].now = max(f.keyframes[i].now, at)
	}
}

// End goes to the end of the film.
func (f *Model) End() { f.playedMs, f.readingMs = f.TotalMs(), 0 }

// next returns the index of the next scene.
func (f *Model) next() int {
	return sort.Search(len(f.keyframes), func(i int) bool { return f.keyframes[i].atMs > f.playedMs })
}

// Event returns the last event that has happened.
func (f *Model) Event() history.EventID { return f.keyframes[f.next()-1].event }

// First returns the place at which the playback begins.
func (f *Model) First() history.EventID { return f.keyframes[0].event }

// Highlight returns the most important event of the film.
func (f *Model) Highlight() history.EventID { return f.highlight }

// Clock returns the virtual time to show.
func (f *Model) Clock() core.Time {
	next := f.next()
	is := f.keyframes[next-1]
	if next == len(f.keyframes) {
		return is.now
	}
	then := f.keyframes[next]
	return is.now + core.Time(float64(then.now-is.now)*(f.playedMs-is.atMs)/(then.atMs-is.atMs))
}

// FlightProgress returns how far a message has travelled, from 0 to 1. It returns false for a message that
// does not arrive during the film: that one moves with virtual time.
func (f *Model) FlightProgress(m *view.Message) (part float64, arrives bool) {
	way, arrives := f.flights[m.ID]
	if !arrives {
		return 0, false
	}
	leaves, arrival := f.keyframes[way.sent].atMs, f.keyframes[way.arrived].atMs
	if began := f.keyframes[0].now; m.Sent < began && began < m.Due {
		part = float64(began-m.Sent) / float64(m.Due-m.Sent)
	}
	return min(part+(1-part)*(f.playedMs-leaves)/max(arrival-leaves, 1), 1), true
}

// Unimportant reports whether a message is unimportant in the film.
func (f *Model) Unimportant(id core.MsgID) bool { return f.flights[id].unimportant }
