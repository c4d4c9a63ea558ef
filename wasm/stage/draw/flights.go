package draw

import (
	"math"
	"slices"
	"sort"
	"strings"
	"unicode"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/stage"
)

// flight is a message on the stage, with the way that it takes.
type flight struct {
	message  *view.Message
	arriving bool // the message has arrived or is lost, and the clock is catching up
	way      stage.Segment
	pill     Pill
	rank     pillRank
}

// pillRank decides which of two pills stays a pill when they would touch. If the ranks are equal, the newer one does.
type pillRank uint8

const (
	rankDot pillRank = iota // the message is always a dot
	rankUsual
	rankNamed
	rankSnapshot
	rankSelected
)

// Pill is the shape of a message that shows its words.
type Pill struct {
	Words                 string
	Width, Height, Corner float64
	typeSize              float64
}

// NewPill returns the pill for some words. That of a snapshot is a slab, as in the logs.
func (l *Layout) NewPill(words string, isSnapshot bool) Pill {
	k := min(max(l.Radius/42, 0.86), 1)
	width := 20.0
	for _, letter := range say.Shown(words) {
		width += 7.6
		if stage.IsWide(letter) {
			width += 6.8
		} else if letter > unicode.MaxASCII || strings.ContainsRune("mwMW", letter) {
			width += 5
		}
	}
	p := Pill{words, width * k, 26 * k, 13 * k, 13.5 * k}
	if isSnapshot {
		p.Width, p.Height, p.Corner, p.typeSize = p.Width+10*k, 34*k, 6*k, 15*k
	}
	return p
}

// HasRoom reports whether a pill at a position is on the stage and covers nothing that stands still.
func (l *Layout) HasRoom(p Pill, at stage.Pixel) bool {
	inner := stage.BoxAround(at, p.Width-2*p.Corner, p.Height-2*p.Corner)
	for _, node := range l.Nodes {
		if inner.Distance(node) < l.Radius*1.06+p.Corner+2 {
			return false
		}
	}
	box := stage.BoxAround(at, p.Width, p.Height)
	return box.Inside(l.Size) && !slices.ContainsFunc(l.taken, box.Overlaps)
}

const (
	// MessagesDrawnMax limits the messages that are drawn. Viewers cannot tell more apart, and drawing more would take
	// longer than an animation frame.
	MessagesDrawnMax = 300
	// pillsMax limits the messages that may be pills, because no stage has room for more.
	pillsMax = 12
)

// planFlights returns the messages on the stage, from the bottom to the top: heartbeats, the others by age, and snapshots.
func planFlights(b *Canvas, m *app.Model) []flight {
	l, f := &b.Layout, m.Session.Frame
	var flights []flight
	// While the clock is animated towards the last step, the messages that the step delivered or lost are still in flight.
	if m.Session.Gliding() && m.Session.Glide.To > m.Session.Glide.From {
		for i := range m.Session.Before.Messages[:min(len(m.Session.Before.Messages), MessagesDrawnMax)] {
			v := &m.Session.Before.Messages[i]
			if _, still := f.Message(v.ID); !still && l.IsOnStage(v) {
				flights = append(flights, flight{message: v, arriving: true})
			}
		}
	}
	for i := range f.Messages[:min(len(f.Messages), MessagesDrawnMax)] {
		if v := &f.Messages[i]; l.IsOnStage(v) {
			flights = append(flights, flight{message: v})
		}
	}
	sort.SliceStable(flights, func(i, j int) bool {
		return messageLayer(flights[i].message) < messageLayer(flights[j].message)
	})

	var answers [core.NodesMax + 1]int // by receiver
	named := 0
	for _, fl := range flights {
		if b.Look.Marks.HasMessage(fl.message) {
			named++
		}
		if fl.message.Response && !isHeartbeat(fl.message) {
			answers[fl.message.To]++
		}
	}
	if l.HasRows() {
		planRowFlights(b, m, flights)
		return flights
	}
	current, pills := l.currentMessage(m, flights), 0
	for i := len(flights) - 1; i >= 0; i-- {
		fl := &flights[i]
		v := fl.message
		isCurrent := v == current || named <= 2 && b.Look.Marks.HasMessage(v)
		fl.pill = l.NewPill(l.briefs(v)[0], v.Snapshot)
		fl.rank = rankOf(b, m, v, isCurrent)
		if fl.rank != rankDot && (pills < pillsMax || fl.rank == rankSelected) && l.planPill(fl, answers[v.To] > 2) {
			pills++
			continue
		}
		fl.way, fl.rank = l.wayOfDot(v.From, v.To, v.ID.Copy), rankDot
	}
	return flights
}

// IsOnStage reports whether a message is drawn on the stage. A message that never leaves
// its node, or whose receiver does not exist, is only in the list of next events.
func (l *Layout) IsOnStage(v *view.Message) bool {
	return !v.Local && l.HasNode(v.From) && l.HasNode(v.To)
}

func isHeartbeat(v *view.Message) bool {
	return v.Type == "MsgHeartbeat" || v.Type == "MsgHeartbeatResp"
}

func messageLayer(v *view.Message) int {
	switch {
	case isHeartbeat(v):
		return 0
	case v.Snapshot:
		return 2
	}
	return 1
}

// currentMessage returns the message that arrives next, apart from heartbeats and those that will be lost. It returns nil while the run plays.
func (l *Layout) currentMessage(m *app.Model, flights []flight) (current *view.Message) {
	if m.Session.Playing {
		return nil
	}
	for _, fl := range flights {
		v := fl.message
		isTravelling := !fl.arriving && !v.Held && !l.IsCut(v.From, v.To)
		if isTravelling && !isHeartbeat(v) && (current == nil || v.Due < current.Due) {
			current = v
		}
	}
	return current
}

// rankOf returns how much a message deserves a pill. Among several nodes, only the current messages get one, and a
// message that will run into a wall gets one only if the sentence is about it.
func rankOf(b *Canvas, m *app.Model, v *view.Message, isCurrent bool) pillRank {
	nodes := len(b.Layout.Nodes)
	isCrowded := nodes >= stage.ManyNodes || nodes >= stage.SeveralNodes && !isCurrent
	switch {
	case m.Panels.Selection.Message == v.ID:
		return rankSelected
	case v.Snapshot:
		return rankSnapshot
	case isCrowded || isHeartbeat(v) || m.Lessons.Playback().Unimportant(v.ID):
		return rankDot
	case !b.Layout.showsLogs && b.Layout.needsLogs(v):
		return rankDot
	case b.Look.Marks.HasMessage(v):
		return rankNamed
	case b.Layout.IsCut(v.From, v.To):
		return rankDot
	}
	return rankUsual
}

// Lane returns the line along which messages fly from the centre of one node to that of another. Each direction has its
// own side of the link, and a duplicate flies next to its original.
func (l *Layout) Lane(from, to core.NodeID, copy uint8) (start, along stage.Pixel, length float64) {
	a, b := l.NodePosition(from), l.NodePosition(to)
	along = a.Direction(b)
	return a.Plus(along.Right(), (5+22*float64(min(copy, 2)))*l.WallScale), along, a.Distance(b)
}

// distanceToWall returns how far a message can fly from the centre of its sender until it meets a wall, or false if
// the link is not cut.
func (l *Layout) distanceToWall(from, to core.NodeID) (float64, bool) {
	if !l.IsCut(from, to) {
		return 0, false
	}
	start, along, length := l.Lane(from, to, 0)
	if !l.Divides(from, to) {
		return length/2 - stage.WallWidth/2*l.WallScale, true
	}
	way, nearest := stage.Segment{From: start, To: start.Plus(along, length)}, length
	for _, wall := range l.Walls {
		if fraction, crosses := way.Crossing(wall); crosses {
			steepness := math.Abs(along.Dot(wall.From.Direction(wall.To).Right()))
			nearest = min(nearest, fraction*length-stage.WallWidth/2*l.WallScale/max(steepness, 0.4))
		}
	}
	return min(nearest, length-l.Radius), true
}

// wayOfDot returns the way of a dot: from its sender to its receiver, or to the wall in between.
func (l *Layout) wayOfDot(from, to core.NodeID, copy uint8) stage.Segment {
	if l.HasRows() {
		at := l.NodePosition(to).Plus(stage.Pixel{X: -1}, l.Radius+9)
		return stage.Segment{From: at, To: at}
	}
	start, along, length := l.Lane(from, to, copy)
	gap := 14 * l.WallScale
	first := min(l.Radius+max(gap, (length-2*l.Radius)*0.12), length/2) // The dots of a broadcast must not pile up.
	last := length - first
	if wall, isCut := l.distanceToWall(from, to); isCut {
		last = min(last, max(wall-gap, l.Radius+gap/2))
	}
	return stage.Segment{From: start.Plus(along, min(first, last)), To: start.Plus(along, last)}
}

// briefs returns the words for a message's pill, the best first. A picture without logs has no indexes.
func (l *Layout) briefs(v *view.Message) []say.Text {
	switch short := v.ShortBrief(); {
	case short == v.Brief:
		return []say.Text{v.Brief}
	case !l.showsLogs:
		return []say.Text{"got it"} // Translators: A message in flight, in at most 12 letters.
	default:
		return []say.Text{v.Brief, short}
	}
}

// needsLogs reports whether a message means nothing without the logs: an append request that carries no write, or an
// acknowledgement where there is no client to write anything.
func (l *Layout) needsLogs(v *view.Message) bool {
	return v.Type == "MsgApp" && !strings.Contains(v.Brief, "=") || v.Type == "MsgAppResp" && !l.showsClient
}

// planPill looks for a path along which a message's label fits, and reports whether it found one. If necessary, it
// shortens the label or moves it off its lane: a little for any message, and further for the important ones.
func (l *Layout) planPill(fl *flight, isCrowded bool) bool {
	v := fl.message
	var pills []Pill
	for _, words := range l.briefs(v) {
		pills = append(pills, l.NewPill(words, v.Snapshot))
	}
	if isCrowded {
		pills = pills[len(pills)-1:]
	}
	detours := []float64{0, -12, 10, -24, 22}
	if fl.rank >= rankSnapshot {
		detours = append(detours, -26, 26, -44, 44, -64, 64, -88, 88)
	}
	for _, p := range pills {
		for _, aside := range detours {
			if way, ok := l.wayOfPill(v, p, aside); ok {
				fl.way, fl.pill = way, p
				return true
			}
		}
	}
	return false
}

// fanFraction returns the part of its link that a pill leaves out at the node that talks to all the others, where their
// pills would be too close together.
func (l *Layout) fanFraction() float64 { return min(max(56/l.Orbit, 0.36), 0.47) }

// wayOfPill returns the first stretch of a lane, moved aside, on which a pill has room; false if there is none.
func (l *Layout) wayOfPill(v *view.Message, p Pill, aside float64) (stage.Segment, bool) {
	const step = 4
	start, along, length := l.Lane(v.From, v.To, v.ID.Copy)
	start = start.Plus(along.Right(), aside)
	first := min(l.Radius+p.Height/2, length/2)
	last := length - first
	wall, isCut := l.distanceToWall(v.From, v.To)
	if isCut {
		last = min(last, wall-math.Abs(along.X)*(p.Width-p.Height)/2-p.Height/2-2)
	}
	isFree := func(distance float64) bool {
		at := start.Plus(along, distance)
		return l.HasRoom(p, at) && !(isCut && l.TouchesWall(stage.BoxAround(at, p.Width-p.Corner, p.Height-p.Corner/2)))
	}
	for first <= last && !isFree(first) {
		first += step
	}
	end := last
	for last = first; last < end && isFree(min(last+step, end)); {
		last = min(last+step, end)
	}
	switch {
	case first > end:
		return stage.Segment{}, false
	case first > 0.55*length || last < 0.45*length && !isCut: // It would seem to have arrived already, or never to leave.
		return stage.Segment{}, false
	case len(l.Nodes) <= 2 || v.Snapshot:
	case v.Response:
		last = min(last, max((1-l.fanFraction())*length, first))
	default:
		first = max(first, min(l.fanFraction()*length, last))
	}
	return stage.Segment{From: start.Plus(along, first), To: start.Plus(along, last)}, true
}

// position returns where a message is. During a lesson's playback, a message may arrive before it is due.
func (fl *flight) position(m *app.Model) stage.Pixel {
	part, arrives := m.Lessons.Playback().FlightProgress(fl.message)
	if !arrives {
		part = FlightProgress(fl.message, m.Session.Clock)
	}
	return fl.way.From.Towards(fl.way.To, max(part, 0))
}

// FlightProgress returns the fraction of its way that a message has travelled at a time, from 0 to 1.
func FlightProgress(v *view.Message, at core.Time) float64 {
	if v.Due <= v.Sent {
		return 1
	}
	return min(max(float64(at-v.Sent)/float64(v.Due-v.Sent), 0), 1)
}

// choosePills returns the indexes of the flights that are pills at the moment. No two of them touch.
func (l *Layout) choosePills(m *app.Model, flights []flight) (chosen []int) {
	var taken []stage.Box
	for rank := rankSelected; rank > rankDot; rank-- {
		for i := len(flights) - 1; i >= 0; i-- {
			fl := &flights[i]
			if fl.rank != rank {
				continue
			}
			at := fl.position(m)
			box := stage.BoxAround(at, fl.pill.Width+1, fl.pill.Height+1)
			if (l.HasRows() || l.HasRoom(fl.pill, at)) && !slices.ContainsFunc(taken, box.Overlaps) {
				chosen, taken = append(chosen, i), append(taken, box)
			}
		}
	}
	return chosen
}
