package playback

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
)

// Durations, in ms of the film.
const (
	flightMs       = 800 // the shortest flight of an important message, whatever its virtual time
	arrivalGapMs   = 150 // between the arrivals of two important messages
	writeMs        = 150 // a write to disk
	turningPointMs = 450 // a turning point, until the next event
	finalPauseMs   = 600 // the rest at the end

	// Everything before the rest takes between lengthMinMs and lengthMaxMs. But a very short film is stretched at most by
	// the factor slowest.
	lengthMinMs = 1200
	lengthMaxMs = 4000
	stretchMax  = 2

	// defaultPace is in ms of the film per virtual ms: a heartbeat of 15 ms takes 0.3 s, and a timeout of 150
	// ms takes 3 s. If the film becomes too long, the pace goes down, but not below paceMin. That shortens
	// only the unimportant stretches.
	defaultPace = 20.0
	paceMin     = 1.0
)

// New returns the film of a run between two places. It is empty if the first place is not on the way to the
// second.
func New(run *history.History, from, to history.EventID) Model {
	var f Model
	for id := to; run.Depth(id) > run.Depth(from); id = run.Parent(id) {
		f.keyframes = append(f.keyframes, keyframe{event: id, now: run.Time(id)})
		if run.Parent(id) == from {
			f.keyframes = append(f.keyframes, keyframe{event: from, now: run.Time(from)})
			slices.Reverse(f.keyframes)
			f.highlight = mostImportant(run, f.keyframes[1:])
			f.schedule(f.findGaps(run))
			return f
		}
	}
	return Model{}
}

// mostImportant returns the most important event, or the last of them if there are several.
func mostImportant(run *history.History, scenes []keyframe) (turn history.EventID) {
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

// eventClass is the same for events that look alike.
type eventClass struct {
	message  string
	from, to core.NodeID // both are the same node for its writes to disk
}

// findGaps finds the important messages, and the gaps that give them and other events enough time. Only the
// first event of a kind is important, because the viewer knows the rest. Heartbeats are important only if no
// other messages arrive.
func (f *Model) findGaps(run *history.History) (gaps []gap) {
	f.flights = map[core.MsgID]flight{}
	marks := make([]history.Mark, len(f.keyframes))
	beats := true // only heartbeats arrive
	for i := range f.keyframes[1:] {
		marks[i+1] = run.Mark(f.keyframes[i+1].event)
		beats = beats && (!isNetworkDelivery(marks[i+1]) || isHeartbeat(marks[i+1]))
	}
	began, last, seen := run.Depth(f.keyframes[0].event), 0, map[eventClass]bool{}
	for i, m := range marks {
		if i > 1 && marks[i-1].IsTurningPoint() {
			gaps = append(gaps, gap{i - 1, i, turningPointMs})
		}
		look := eventClass{m.MsgType.String(), m.From(), m.To}
		switch {
		case m.Kind == core.KindAppendThread:
			look = eventClass{from: m.Node, to: m.Node}
			if !seen[look] {
				gaps = append(gaps, gap{i - 1, i, writeMs})
			}
		case !isNetworkDelivery(m):
			continue
		default:
			way := flight{sent: max(m.SentDepth-began, 0), arrived: i, unimportant: seen[look] || isHeartbeat(m) && !beats}
			f.flights[m.Message] = way
			if way.unimportant {
				continue
			}
			gaps = append(gaps, gap{way.sent, i, flightMs}, gap{last, i, arrivalGapMs})
			last = i
		}
		seen[look] = true
	}
	return gaps
}

// isNetworkDelivery reports whether an event delivers a message from another node.
func isNetworkDelivery(m history.Mark) bool { return m.Kind == core.KindDeliver && m.From() != m.To }

func isHeartbeat(m history.Mark) bool {
	return strings.HasPrefix(m.MsgType.String(), "MsgHeartbeat")
}

// schedule sets when each scene begins.
func (f *Model) schedule(gaps []gap) {
	last := &f.keyframes[len(f.keyframes)-1]
	for pace := defaultPace; ; pace *= 0.8 {
		f.scheduleAt(gaps, pace)
		if last.atMs <= lengthMaxMs || pace < paceMin {
			break
		}
	}
	factor := 1.0
	switch {
	case last.atMs > lengthMaxMs:
		factor = lengthMaxMs / last.atMs
	case last.atMs > 0:
		factor = min(max(lengthMinMs/last.atMs, 1), stretchMax)
	}
	for i := range f.keyframes {
		f.keyframes[i].atMs *= factor
	}
}

// scheduleAt sets when each scene begins, at a pace in ms of the film per virtual ms.
func (f *Model) scheduleAt(gaps []gap, pace float64) {
	for i := 1; i < len(f.keyframes); i++ {
		before, s := f.keyframes[i-1], &f.keyframes[i]
		s.atMs = before.atMs + float64(s.now-before.now)/float64(core.Millisecond)*pace
		for ; len(gaps) > 0 && gaps[0].to == i; gaps = gaps[1:] {
			s.atMs = max(s.atMs, f.keyframes[gaps[0].from].atMs+gaps[0].ms)
		}
	}
}
