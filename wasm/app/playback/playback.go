package playback

import (
	"sort"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
)

// Model is a film that is playing. The zero value is an empty film. A copy plays independently.
type Model struct {
	scenes  []scene // in order; the first one shows the place before the film
	flights map[core.MsgID]flight
	turn    history.EventID

	playedMs  float64
	readingMs float64 // see Read
	told      bool    // the viewer has read about the events before they happen
}

// scene is the run after an event, until the next event happens.
type scene struct {
	event history.EventID
	now   core.Time
	atMs  float64 // when it begins in the film
}

// flight is the way of a message that arrives during the film.
type flight struct {
	sent, arrived int // indexes of the scenes in which it is sent and arrives
	faint         bool
}

// On reports whether there is a film.
func (f *Model) On() bool { return len(f.scenes) > 0 }

// Ended reports whether the film is over.
func (f *Model) Ended() bool { return f.playedMs >= f.TotalMs() }

// TotalMs returns the length of the film.
func (f *Model) TotalMs() float64 { return f.scenes[len(f.scenes)-1].atMs + restMs }

// Read gives the viewer time to read about the events. Meanwhile the film moves very slowly, so
// that the picture is alive but the viewer misses nothing. Afterwards it plays faster, because the
// viewer knows what to expect.
func (f *Model) Read(ms float64) { f.readingMs, f.told = ms, true }

// Pass lets real time pass.
func (f *Model) Pass(ms float64) {
	const creep, knowing = 0.125, 1.5
	slow := min(ms, f.readingMs)
	f.readingMs -= slow
	ms -= slow
	if f.told {
		ms *= knowing
	}
	f.playedMs += slow*creep + ms
}

// Begin starts the film at a time between two events. The page shows that time already, and must not go back.
func (f *Model) Begin(at core.Time) {
	for i := range f.scenes {
		f.scenes[i].now = max(f.scenes[i].now, at)
	}
}

// End goes to the end of the film.
func (f *Model) End() { f.playedMs, f.readingMs = f.TotalMs(), 0 }

// next returns the index of the next scene.
func (f *Model) next() int {
	return sort.Search(len(f.scenes), func(i int) bool { return f.scenes[i].atMs > f.playedMs })
}

// Event returns the last event that has happened.
func (f *Model) Event() history.EventID { return f.scenes[f.next()-1].event }

// First returns the place at which the playback begins.
func (f *Model) First() history.EventID { return f.scenes[0].event }

// Turn returns the most important event of the film.
func (f *Model) Turn() history.EventID { return f.turn }

// Clock returns the virtual time to show.
func (f *Model) Clock() core.Time {
	next := f.next()
	is := f.scenes[next-1]
	if next == len(f.scenes) {
		return is.now
	}
	then := f.scenes[next]
	return is.now + core.Time(float64(then.now-is.now)*(f.playedMs-is.atMs)/(then.atMs-is.atMs))
}

// Flown returns how far a message has travelled, from 0 to 1. It returns false for a message that
// does not arrive during the film: that one moves with virtual time.
func (f *Model) Flown(m *view.Message) (part float64, arrives bool) {
	way, arrives := f.flights[m.ID]
	if !arrives {
		return 0, false
	}
	leaves, arrival := f.scenes[way.sent].atMs, f.scenes[way.arrived].atMs
	if began := f.scenes[0].now; m.Sent < began && began < m.Due {
		part = float64(began-m.Sent) / float64(m.Due-m.Sent)
	}
	return min(part+(1-part)*(f.playedMs-leaves)/max(arrival-leaves, 1), 1), true
}

// Faint reports whether a message is unimportant in the film.
func (f *Model) Faint(id core.MsgID) bool { return f.flights[id].faint }
