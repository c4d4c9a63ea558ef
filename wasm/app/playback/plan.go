package playback

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
)

// Durations, in ms of the film.
const (
	flightMs = 800 // the shortest flight of an important message, whatever its virtual time
	apartMs  = 150 // between the arrivals of two important messages
	writeMs  = 150 // a write to disk
	turnMs   = 450 // a turning point, until the next event
	restMs   = 600 // the rest at the end

	// Everything before the rest takes between leastMs and mostMs. But a very short film is stretched at most by
	// the factor slowest.
	leastMs = 1200
	mostMs  = 4000
	slowest = 2

	// usualPace is in ms of the film per virtual ms: a heartbeat of 15 ms takes 0.3 s, and a timeout of 150
	// ms takes 3 s. If the film becomes too long, the pace goes down, but not below leastPace. That shortens
	// only the unimportant stretches.
	usualPace = 20.0
	leastPace = 1.0
)

// New returns the film of a run between two places. It is empty if the first place is not on the way to the
// second.
func New(run *history.History, from, to history.EventID) Model {
	var f Model
	for id := to; run.Depth(id) > run.Depth(from); id = run.Parent(id) {
		f.scenes = append(f.scenes, scene{event: id, now: run.Time(id)})
		if run.Parent(id) == from {
			f.scenes = append(f.scenes, scene{event: from, now: run.Time(from)})
			slices.Reverse(f.scenes)
			f.turn = turnOf(run, f.scenes[1:])
			f.arrange(f.choose(run))
			return f
		}
	}
	return Model{}
}

// turnOf returns the most important event, or the last of them if there are several.
func turnOf(run *history.History, scenes []scene) (turn history.EventID) {
	most := 0
	for _, s := range scenes {
		worth, mark := 0, run.Mark(s.event)
		switch {
		case mark.IsTurningPoint():
			worth = 4
		case mark.Milestones.Has(history.CommitAdvancedInCluster):
			worth = 3
		case mark.Matters():
			worth = 2
		case !run.Silent(s.event):
			worth = 1
		}
		if worth >= most {
			turn, most = s.event, worth
		}
	}
	return turn
}

// gap is the shortest time between the beginnings of two scenes.
type gap struct {
	from, to int
	ms       float64
}

// kind is the same for events that look alike.
type kind struct {
	message  string
	from, to core.NodeID // both are the same node for its writes to disk
}

// choose finds the important messages, and the gaps that give them and other events enough time. Only the
// first event of a kind is important, because the viewer knows the rest. Heartbeats are important only if no
// other messages arrive.
func (f *Model) choose(run *history.History) (gaps []gap) {
	f.flights = map[core.MsgID]flight{}
	marks := make([]history.Mark, len(f.scenes))
	beats := true // only heartbeats arrive
	for i := range f.scenes[1:] {
		marks[i+1] = run.Mark(f.scenes[i+1].event)
		beats = beats && (!arrives(marks[i+1]) || isHeartbeat(marks[i+1]))
	}
	began, last, seen := run.Depth(f.scenes[0].event), 0, map[kind]bool{}
	for i, m := range marks {
		if i > 1 && marks[i-1].IsTurningPoint() {
			gaps = append(gaps, gap{i - 1, i, turnMs})
		}
		look := kind{m.MsgType.String(), m.From(), m.To}
		switch {
		case m.Kind == core.KindAppendThread:
			look = kind{from: m.Node, to: m.Node}
			if !seen[look] {
				gaps = append(gaps, gap{i - 1, i, writeMs})
			}
		case !arrives(m):
			continue
		default:
			way := flight{sent: max(m.SentDepth-began, 0), arrived: i, faint: seen[look] || isHeartbeat(m) && !beats}
			f.flights[m.Message] = way
			if way.faint {
				continue
			}
			gaps = append(gaps, gap{way.sent, i, flightMs}, gap{last, i, apartMs})
			last = i
		}
		seen[look] = true
	}
	return gaps
}

// arrives reports whether an event delivers a message from another node.
func arrives(m history.Mark) bool { return m.Kind == core.KindDeliver && m.From() != m.To }

func isHeartbeat(m history.Mark) bool {
	return strings.HasPrefix(m.MsgType.String(), "MsgHeartbeat")
}

// arrange sets when each scene begins.
func (f *Model) arrange(gaps []gap) {
	last := &f.scenes[len(f.scenes)-1]
	for pace := usualPace; ; pace *= 0.8 {
		f.lay(gaps, pace)
		if last.atMs <= mostMs || pace < leastPace {
			break
		}
	}
	factor := 1.0
	switch {
	case last.atMs > mostMs:
		factor = mostMs / last.atMs
	case last.atMs > 0:
		factor = min(max(leastMs/last.atMs, 1), slowest)
	}
	for i := range f.scenes {
		f.scenes[i].atMs *= factor
	}
}

// lay sets when each scene begins, at a pace in ms of the film per virtual ms.
func (f *Model) lay(gaps []gap, pace float64) {
	for i := 1; i < len(f.scenes); i++ {
		before, s := f.scenes[i-1], &f.scenes[i]
		s.atMs = before.atMs + float64(s.now-before.now)/float64(core.Millisecond)*pace
		for ; len(gaps) > 0 && gaps[0].to == i; gaps = gaps[1:] {
			s.atMs = max(s.atMs, f.scenes[gaps[0].from].atMs+gaps[0].ms)
		}
	}
}
