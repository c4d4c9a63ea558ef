package scene

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/stage"
	"glassraft/wasm/app/timeline"
	"glassraft/wasm/english"
)

// defaultTimelineSize is the size of the timeline until the page reports the real one.
var defaultTimelineSize = stage.Size{Width: 1200, Height: 150}

// The margins around the lanes of the timeline, in CSS pixels.
const (
	LaneMarginLeft   = 40 // room for the nodes' names
	LaneMarginRight  = 12
	laneMarginTop    = 10
	laneMarginBottom = 20 // room for the fork markers
)

// axis converts positions on the timeline's axis into pixels.
type axis struct {
	size  stage.Size
	start float64
	scale float64 // pixels per unit
	nodes int
}

func newAxis(m *app.Model) axis {
	size, ok := m.Panels.Sizes[RootTimeline]
	if !ok || size.Width < 100 || size.Height < 40 {
		size = defaultTimelineSize
	}
	return axis{size, m.Timeline.Start, (size.Width - LaneMarginLeft - LaneMarginRight) / m.Timeline.VisibleSpan(), len(m.Session.Frame.Nodes)}
}

func (a axis) x(at float64) float64 { return LaneMarginLeft + (at-a.start)*a.scale }

func (a axis) y(id core.NodeID) float64 {
	return laneMarginTop + (a.size.Height-laneMarginTop-laneMarginBottom)*(float64(id)-0.5)/float64(max(a.nodes, 1))
}

func (a axis) laneHeight() float64 {
	return (a.size.Height - laneMarginTop - laneMarginBottom) / float64(max(a.nodes, 1))
}

// drawTimeline draws the current branch: a lane for each node, messages as slanted lines, terms as bands, and markers
// for milestones and for the forks of other branches.
func drawTimeline(b *builder, m *app.Model) {
	a := newAxis(m)
	b.setRoot(RootTimeline, "viewBox", "0 0 "+formatCoord(a.size.Width)+" "+formatCoord(a.size.Height))
	pieces := m.Timeline.Pieces()
	for _, p := range pieces {
		drawTimelinePiece(b, m, a, p)
	}
	drawForks(b, a, pieces, drawViolationMarkers(b, m, a))
	drawLaneNames(b, m, a)
	drawCursor(b, m, a)
	b.addGroup("scrub", [2]int{m.Session.Frame.Event, m.Session.Total()}, func() {
		b.control(RootScrub, "scrub", "input", strconv.Itoa(m.Session.Frame.Event),
			"type", "range", "min", "0", "max", strconv.Itoa(m.Session.Total()), "step", "1",
			"data-input", "scrub", "data-testid", "scrub", "aria-label", "Event",
			"aria-valuetext", fmt.Sprintf("event %d of %d", m.Session.Frame.Event, m.Session.Total()))
	})
	for _, act := range m.Dispatcher.All() {
		if act.Where == action.WhereTimeline {
			drawToolButton(b, RootTimelineTools, m, act)
		}
	}
}

// pieceState holds everything that a piece of the timeline is drawn from, except its position.
type pieceState struct {
	generation     int
	first, last    int
	tip            history.EventID
	size           stage.Size
	scale          float64
	nodes          int
	byEvent        bool
	milestonesOnly bool
	node           core.NodeID
}

// drawTimelinePiece draws a range of events as one group, which moves without a redraw while the timeline scrolls.
func drawTimelinePiece(b *builder, m *app.Model, a axis, p timeline.Piece) {
	origin := m.Timeline.Position(p.First - 1)
	key := fmt.Sprintf("piece.%d", p.First)
	stamp := pieceState{m.Session.Generation, p.First, p.Last, p.Tip, a.size, a.scale, a.nodes, m.Timeline.ByEvent, m.Timeline.MilestonesOnly, m.Timeline.Node}
	local := a
	local.start = origin + LaneMarginLeft/a.scale // Make local.x relative to the beginning of the piece.
	addAnimatedGroup(b, key, stamp, []Attr{{"transform", "translate(" + formatCoord(a.x(origin)) + ",0)"}}, func() {
		b.add(RootTracks, key, "svg:g")
		drawTermBands(b, key, local, p)
		if !m.Timeline.MilestonesOnly {
			drawMessageArrows(b, m, key, local, p)
		}
		drawCuts(b, key, local, p)
		drawMilestones(b, m, key, local, p)
	})
}

// drawTermBands colours the lanes by term. The colour is stronger while the node leads, and
// missing while it is down.
func drawTermBands(b *builder, key string, a axis, p timeline.Piece) {
	h := a.laneHeight()
	var all pathSet
	for _, l := range p.Lanes {
		left, right, top := formatCoord(a.x(l.From)), formatCoord(a.x(l.To)), a.y(l.Node)-h/2
		class := "band " + termClass(l.Term) + when(l.Leader, " leads") + when(!l.Up, " gone")
		all.forClass(class).WriteString("M" + left + " " + formatCoord(top) + "H" + right + "V" + formatCoord(top+h) + "H" + left + "Z")
	}
	drawPaths(b, key, key+".band.", all)
}

// drawMessageArrows draws a line for each message, from when it was sent to when it arrived. A
// lost message ends in a cross.
func drawMessageArrows(b *builder, m *app.Model, key string, a axis, p timeline.Piece) {
	var all pathSet
	only := m.Timeline.Node
	for i := range p.Events {
		e := &p.Events[i]
		from, to := e.From(), e.To
		if e.Kind != core.KindDeliver && e.Kind != core.KindDrop || from == 0 || int(from) > a.nodes || to == 0 || int(to) > a.nodes || from == to {
			continue
		}
		if only != 0 && only != from && only != to {
			continue
		}
		x1, y1, x2, y2 := a.x(e.SentAt), a.y(from), a.x(e.At), a.y(to)
		if e.Lost {
			x, y := x1+(x2-x1)*0.7, y1+(y2-y1)*0.7
			writeLine(all.forClass("arrow lost "+termClass(e.MsgTerm)), x1, y1, x, y)
			writeCross(all.forClass("arrow cross"), x, y)
			continue
		}
		class := "arrow " + termClass(e.MsgTerm) + when(e.Response, " response")
		writeLine(all.forClass(class), x1, y1, x2, y2)
		writeDot(all.forClass("dot "+termClass(e.MsgTerm)), x2, y2)
	}
	drawPaths(b, key, key+".path.", all)
}

// milestoneStyles holds the class, the tooltip and the shape of each milestone's marker, most important first.
var milestoneStyles = []struct {
	kind   history.Milestones
	class  string
	format string
	shape  string // SVG path data, centred on the origin
}{
	{history.Panicked, "panic", "%v is down: its raft panicked", "M-5-5L5 5M-5 5L5-5"},
	{history.Crashed, "crash", "%v crashes", "M-5-5L5 5M-5 5L5-5"},
	{history.BecameLeader, "lead", "%v wins term %d", "M0-6.5A6.5 6.5 0 1 1-.1-6.5Z"},
	{history.VotesSplit, "split", "term %[2]d: the votes were split, nobody won", "M-2-6A6 6 0 0 0-2 6ZM2-6A6 6 0 0 1 2 6Z"},
	{history.ElectionLost, "defeat", "%v does not win term %d", "M0-6A6 6 0 1 1-.1-6Z"},
	{history.Restarted, "restart", "%v restarts", "M-4-5L5 0L-4 5Z"},
	{history.SnapshotInstalled, "snap", "%v installs a snapshot", "M-6-5H6V5H-6Z M-3-2H3V2H-3Z"},
	{history.SnapshotTaken, "snap", "%v takes a snapshot", "M-6-5H6V5H-6Z"},
	{history.ConfigurationChanged, "conf", "%v switches to a new configuration", "M0-6L6 0L0 6L-6 0Z"},
	{history.TransferAborted, "abort", "%v gives up on handing over leadership", "M-6-5H6L0 6Z"},
	{history.LogOverwritten, "clash", "%v overwrites entries of its log", "M-5 0L0-6L5 0L0 6Z"},
}

// drawMilestones draws at most one marker for each node and event, and a tick below the lanes when an entry is
// committed.
func drawMilestones(b *builder, m *app.Model, key string, a axis, p timeline.Piece) {
	for i := range p.Events {
		e := &p.Events[i]
		if e.Milestones.Has(history.CommitAdvancedInCluster) {
			b.add(key, fmt.Sprintf("%s.commit.%d", key, e.Index), "svg:path", "d", "M0 0V-5", "transform", "translate("+formatCoord(a.x(e.At))+","+formatCoord(a.size.Height-laneMarginBottom+5)+")", "class", "commit")
		}
		for _, w := range milestoneStyles {
			if !e.Milestones.Has(w.kind) {
				continue
			}
			if e.Split > 0 {
				split := *e
				split.Term = e.Split
				e = &split
			}
			for _, id := range milestoneNodes(e) {
				if m.Timeline.Node != 0 && m.Timeline.Node != id {
					continue
				}
				drawMilestone(b, m, key, a, e, id, w.class, milestoneText(w.format, nodeName(m, id), e.Term), w.shape)
			}
			break
		}
	}
}

// milestoneNodes returns the nodes on which a milestone happened, in order.
func milestoneNodes(e *timeline.PieceEvent) []core.NodeID {
	ids := slices.Collect(e.Nodes.All())
	if len(ids) == 0 && e.Node != 0 {
		ids = append(ids, e.Node)
	}
	return ids
}

// milestoneText fills the node and, if the format has one, the term into the tooltip of a milestone.
func milestoneText(format, node string, term core.Term) string {
	if strings.Contains(format, "term") {
		return fmt.Sprintf(format, node, term)
	}
	return fmt.Sprintf(format, node)
}

// The approximate size of a marker's label, in CSS pixels.
const (
	markerTextWidth   = 112
	markerTextHeight  = 13
	markerLetterWidth = 7
)

func drawMilestone(b *builder, m *app.Model, key string, a axis, e *timeline.PieceEvent, id core.NodeID, class, text, shape string) {
	if int(id) > a.nodes {
		return
	}
	mark := fmt.Sprintf("%s.mark.%d.%d", key, e.Index, id)
	drawEventMarker(b, key, mark, point{a.x(e.At), a.y(id)}, class, " "+termClass(e.Term), text, e.Index, shape)
	crowded := false
	if class == "lead" {
		led := m.Timeline.RecentLeaders(e.Index, markerTextWidth/a.scale)
		for other := core.NodeID(1); int(other) <= a.nodes; other++ {
			crowded = crowded || led.Has(other) && math.Abs(a.y(other)-a.y(id)) < markerTextHeight
		}
	}
	if class == "lead" && !crowded {
		b.text(mark, mark+".text", "svg:text", fmt.Sprintf("%s wins term %d", nodeName(m, id), e.Term), "x", "10", "y", "-5")
	}
}

// drawEventMarker draws a marker on the timeline. A click on it goes to its event.
func drawEventMarker(b *builder, key, mark string, at point, class, extraClass, text string, index int, shape string) {
	event := strconv.Itoa(index)
	drawTimelineButton(b, key, mark, translate(at), "mark "+class+extraClass, "mark."+class, text+": go to event "+event, action.GoToEvent, event)
	b.text(mark, mark+".title", "svg:title", text+" (event "+event+")")
	b.add(mark, mark+".shape", "svg:path", "d", shape)
}

// drawTimelineButton adds an SVG group that acts as a button.
func drawTimelineButton(b *builder, parent, key, transform, class, testID, label string, act action.ID, arg string) {
	b.add(parent, key, "svg:g", "transform", transform, "class", class, "data-testid", testID,
		"role", "button", "tabindex", "0", "aria-label", label, "data-act", string(act), "data-arg", arg)
}

// drawViolationMarkers marks the events that violated a safety property. It returns the intervals that their labels
// occupy below the lanes.
func drawViolationMarkers(b *builder, m *app.Model, a axis) (occupied []interval) {
	labels := violationLabels(m, a)
	for i, v := range m.Session.Checks().Violations() {
		if v.Event < 1 || v.Event > m.Session.Total() || i >= violationMarkersMax {
			return occupied
		}
		key, x := fmt.Sprintf("broken.%d", i), a.x(m.Timeline.Position(v.Event))
		if labels[i] != "" {
			occupied = append(occupied, interval{x, x + 10 + markerLetterWidth*float64(len(labels[i]))})
		}
		addAnimatedGroup(b, key, [2]string{formatCoord(a.size.Height), labels[i]}, []Attr{{"transform", "translate(" + formatCoord(x) + ",0)"}}, func() {
			event := strconv.Itoa(v.Event)
			drawTimelineButton(b, RootTracks, key, "", "", "mark.broken", v.Property.String()+" is violated: go to event "+event, action.GoToEvent, event)
			b.text(key, key+".title", "svg:title", v.Property.String()+" is violated: "+v.Reason)
			b.add(key, key+".line", "svg:line", "x1", "0", "x2", "0", "y1", "0", "y2", formatCoord(a.size.Height-laneMarginBottom), "class", "broken")
			b.text(key, key+".text", "svg:text", labels[i], "x", "5", "y", formatCoord(a.size.Height-5), "class", "broken-text")
		})
	}
	return occupied
}

// violationLabels returns the label of each violation's marker. A label that would overlap an earlier one is appended
// to that one instead.
func violationLabels(m *app.Model, a axis) []string {
	labels := make([]string, violationMarkersMax)
	first, end := 0, math.Inf(-1)
	for i, v := range m.Session.Checks().Violations() {
		if i == violationMarkersMax {
			break
		}
		x, name := a.x(m.Timeline.Position(min(v.Event, m.Session.Total()))), v.Property.String()
		switch {
		case x >= end:
			labels[i], first, end = name, i, x+10
		case strings.Contains(labels[first], name):
			continue
		default:
			name = " · " + name // translate.js splits the text here
			labels[first] += name
		}
		end += markerLetterWidth * float64(len(name))
	}
	return labels
}

// violationMarkersMax limits the markers of violations. More would only clutter the timeline.
const violationMarkersMax = 20

// drawLaneNames draws the lanes and the names to their left. The names cover anything that has scrolled past the left
// margin.
func drawLaneNames(b *builder, m *app.Model, a axis) {
	type stamp struct {
		size  stage.Size
		nodes int
		only  core.NodeID
		run   int
	}
	b.addGroup("lanes", stamp{a.size, a.nodes, m.Timeline.Node, m.Session.Generation}, func() {
		b.add(RootLanes, "lanes", "svg:g")
		for id := core.NodeID(1); int(id) <= a.nodes; id++ {
			b.add("lanes", fmt.Sprintf("lane.%d", id), "svg:line", "x1", formatCoord(LaneMarginLeft), "x2", formatCoord(a.size.Width), "y1", formatCoord(a.y(id)), "y2", formatCoord(a.y(id)), "class", "lane")
		}
		b.add("lanes", "lanes.ground", "svg:rect", "x", "0", "y", "0", "width", formatCoord(LaneMarginLeft-4), "height", formatCoord(a.size.Height), "class", "ground")
		const nameHeight = 10.5
		apart := max(int(math.Ceil(nameHeight/a.laneHeight())), 1) // If the lanes are too thin for their names, label only every nth lane.
		for id := core.NodeID(1); int(id) <= a.nodes; id += core.NodeID(apart) {
			only, name, x := m.Timeline.Node == id, nodeName(m, id), "14"
			long := len(name) > len("S25") // Only members of real clusters have longer names.
			if long {
				x = "1"
			}
			b.text("lanes", fmt.Sprintf("lane.%d.name", id), "svg:text", english.ClipStart(name, 7), "x", x, "y", formatCoord(a.y(id)+4),
				"class", "name"+when(long, " long")+when(only, " only"), "role", "button", "tabindex", "0", "aria-pressed", strconv.FormatBool(only),
				"aria-label", "Show only "+name+"’s events", "data-act", string(action.TimelineNode), "data-arg", strconv.FormatUint(uint64(id), 10),
				"data-testid", fmt.Sprintf("lane.%d", id))
		}
	})
}

// drawCursor draws the cursor at the current time, and the messages in flight. The future of the branch, to the right
// of the cursor, is shaded.
func drawCursor(b *builder, m *app.Model, a axis) {
	x := a.x(m.Timeline.Cursor())
	type stamp struct {
		size   stage.Size
		future bool
	}
	future := m.Session.Frame.Event < m.Session.Total()
	addAnimatedGroup(b, "cursor", stamp{a.size, future}, []Attr{{"transform", "translate(" + formatCoord(x) + ",0)"}}, func() {
		b.add(RootCursor, "cursor", "svg:g", "data-testid", "timeline-cursor")
		b.add("cursor", "cursor.future", "svg:rect", "visibility", when(!future, "hidden"), "x", "0", "y", "0", "width", formatCoord(a.size.Width), "height", formatCoord(a.size.Height-laneMarginBottom), "class", "future")
		b.add("cursor", "cursor.line", "svg:line", "x1", "0", "x2", "0", "y1", "2", "y2", formatCoord(a.size.Height-laneMarginBottom+6), "class", "now")
		b.add("cursor", "cursor.knob", "svg:circle", "r", "4.5", "cx", "0", "cy", "5", "class", "knob")
	})
	if future || m.Timeline.MilestonesOnly || m.Timeline.ByEvent {
		return
	}
	var flying strings.Builder
	for i := range m.Session.Frame.Messages[:min(len(m.Session.Frame.Messages), messagesDrawnMax)] {
		v := &m.Session.Frame.Messages[i]
		if x1, y1, x2, y2, ok := travelledLine(a, v, m.Session.Clock); ok {
			writeLine(&flying, x1, y1, x2, y2)
		}
	}
	d := flying.String()
	if d == "" {
		return
	}
	b.addGroup("cursor.flying", d, func() {
		b.add(RootCursor, "cursor.flying", "svg:path", "d", d, "class", "arrow flying")
	})
}

// travelledLine returns the line on the timeline that a message in flight has travelled so far. It returns false if the
// message is not drawn.
func travelledLine(a axis, v *view.Message, now core.Time) (x1, y1, x2, y2 float64, ok bool) {
	if v.Local || v.From == 0 || v.To == 0 || int(v.From) > a.nodes || int(v.To) > a.nodes {
		return 0, 0, 0, 0, false
	}
	part := flightProgress(v, now)
	x1, y1 = a.x(float64(v.Sent)), a.y(v.From)
	x2 = a.x(float64(max(v.Sent, min(now, v.Due))))
	y2 = y1 + (a.y(v.To)-y1)*part
	return x1, y1, x2, y2, !math.IsNaN(y2)
}
