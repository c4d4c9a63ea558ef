package playback

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
)

// Durations in milliseconds of playback time.
const (
	flightMs       = 800  // minimum flight time of an important message, whatever its virtual latency
	arrivalGapMs   = 150  // minimum time between the arrivals of two important messages
	writeMs        = 150  // minimum duration of a disk write
	turningPointMs = 450  // minimum time from a turning point to the next event
	restMs         = 1000 // the length of a rest, if waitMaxMs allows it
	finalPauseMs   = 600  // the pause at the end

	// waitMaxMs limits the length of a playback, including its rests. The lesson's next text should appear within eight
	// seconds, and this leaves a margin because each rest can overrun by one animation frame.
	waitMaxMs = 7700

	// Without its rests and the final pause, a playback takes between lengthMinMs and lengthMaxMs. A very short one can
	// stay below the minimum, because it is stretched by at most the factor stretchMax.
	lengthMinMs = 1200
	lengthMaxMs = 4000
	stretchMax  = 2

	// A pace is the number of milliseconds of playback time per virtual millisecond. At defaultPace, a heartbeat
	// interval of 15 ms takes 0.3 s, and a timeout of 150 ms takes 3 s. If the playback would be too long, schedule
	// lowers the pace to about paceMin. This shortens only the quiet periods, because the minimum durations above still
	// apply.
	defaultPace = 20.0
	paceMin     = 1.0
)

// New returns the playback of the events after from, up to and including to. It is empty unless from is an ancestor of
// to.
func New(run *history.History, from, to history.EventID) Model {
	var p Model
	for id := to; run.Depth(id) > run.Depth(from); id = run.Parent(id) {
		p.keyframes = append(p.keyframes, keyframe{event: id, virtualTime: run.Time(id)})
		if run.Parent(id) == from {
			p.keyframes = append(p.keyframes, keyframe{event: from, virtualTime: run.Time(from)})
			slices.Reverse(p.keyframes)
			p.highlight = mostImportant(run, p.keyframes[1:])
			p.schedule(p.findGaps(run))
			return p
		}
	}
	return Model{}
}

// mostImportant returns the most important event, or the last of them if there are several.
func mostImportant(run *history.History, keyframes []keyframe) (best history.EventID) {
	bestRank := 0
	for _, s := range keyframes {
		rank, mark := 0, run.Mark(s.event)
		switch {
		case mark.IsTurningPoint():
			rank = 4
		case mark.Milestones.Has(history.CommitAdvancedInCluster):
			rank = 3
		case mark.Matters():
			rank = 2
		case !run.Silent(s.event):
			rank = 1
		}
		if rank >= bestRank {
			best, bestRank = s.event, rank
		}
	}
	return best
}

// gap is the minimum time between the starts of two keyframes, which are given by index.
type gap struct {
	from, to int
	ms       float64
}

// eventClass groups events that look alike: messages of one type on one link, or the disk writes of one node.
type eventClass struct {
	message  string
	from, to core.NodeID // sender and receiver; for a disk write, both are the writing node
}

// findGaps fills p.flights, and returns the gaps that give important events enough time. Among messages and disk
// writes, only the first of each eventClass is important, because the viewer has then seen what the others look like.
// Heartbeats are important only if no other messages arrive. While steady clients are at work, replication and
// replies are routine, so that time passes evenly.
func (p *Model) findGaps(run *history.History) (gaps []gap) {
	p.flights = map[core.MsgID]flight{}
	marks := make([]history.Mark, len(p.keyframes))
	onlyHeartbeats := true // no message other than a heartbeat or its response arrives
	for i := range p.keyframes[1:] {
		marks[i+1] = run.Mark(p.keyframes[i+1].event)
		onlyHeartbeats = onlyHeartbeats && (!isNetworkDelivery(marks[i+1]) || isHeartbeat(marks[i+1]))
	}
	isUnderLoad := slices.ContainsFunc(marks[1:], func(m history.Mark) bool { return m.Kind == core.KindClientAct }) &&
		hasSteadyClients(run, p.keyframes[len(p.keyframes)-1].event)
	startDepth, lastArrival, seen := run.Depth(p.keyframes[0].event), 0, map[eventClass]bool{}
	for i, m := range marks {
		if isUnderLoad {
			marks[i].Milestones &^= history.RequestDone
		}
		if i > 1 && marks[i-1].IsTurningPoint() {
			gaps = append(gaps, gap{i - 1, i, turningPointMs})
		}
		class := eventClass{m.MsgType.String(), m.From(), m.To}
		switch {
		case m.Kind == core.KindAppendThread:
			class = eventClass{from: m.Node, to: m.Node}
			if !seen[class] && !isUnderLoad {
				gaps = append(gaps, gap{i - 1, i, writeMs})
			}
		case !isNetworkDelivery(m):
			continue
		default:
			trip := flight{
				sent:        max(m.SentDepth-startDepth, 0),
				arrived:     i,
				unimportant: seen[class] || isHeartbeat(m) && !onlyHeartbeats || isUnderLoad && view.IsLoadMessage(class.message),
			}
			p.flights[m.Message] = trip
			if trip.unimportant {
				continue
			}
			gaps = append(gaps, gap{trip.sent, i, flightMs}, gap{lastArrival, i, arrivalGapMs})
			lastArrival = i
		}
		seen[class] = true
	}
	return gaps
}

// isNetworkDelivery reports whether an event delivers a message from another node.
func isNetworkDelivery(m history.Mark) bool { return m.Kind == core.KindDeliver && m.From() != m.To }

func isHeartbeat(m history.Mark) bool {
	return m.MsgType == raftpb.MsgHeartbeat || m.MsgType == raftpb.MsgHeartbeatResp
}

// hasSteadyClients reports whether clients that go on until they are stopped were added in an event or before it.
func hasSteadyClients(run *history.History, event history.EventID) bool {
	for ; event != history.Start; event = run.Parent(event) {
		if run.Mark(event).Kind == core.KindAddClients && run.Event(event).(core.AddClients).Options.Operations == 0 {
			return true
		}
	}
	return false
}

// schedule sets when each keyframe begins.
func (p *Model) schedule(gaps []gap) {
	last := &p.keyframes[len(p.keyframes)-1]
	for pace := defaultPace; ; pace *= 0.8 {
		p.scheduleAt(gaps, pace)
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
	for i := range p.keyframes {
		p.keyframes[i].atMs *= factor
	}
}

// scheduleAt is like schedule, with a fixed pace.
func (p *Model) scheduleAt(gaps []gap, pace float64) {
	for i := 1; i < len(p.keyframes); i++ {
		before, s := p.keyframes[i-1], &p.keyframes[i]
		s.atMs = before.atMs + float64(s.virtualTime-before.virtualTime)/float64(core.Millisecond)*pace
		for ; len(gaps) > 0 && gaps[0].to == i; gaps = gaps[1:] {
			s.atMs = max(s.atMs, p.keyframes[gaps[0].from].atMs+gaps[0].ms)
		}
	}
}
