package draw

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/english"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/picture/stage"
	stagedraw "glassraft/wasm/picture/stage/draw"
	"glassraft/wasm/picture/timeline"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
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
	size, ok := m.Panels.Sizes[ui.RootTimeline]
	if !ok || size.Width < 100 || size.Height < 40 {
		size = defaultTimelineSize
	}
	return axis{
		size:  size,
		start: m.Timeline.Start,
		scale: (size.Width - LaneMarginLeft - LaneMarginRight) / m.Timeline.VisibleSpan(),
		nodes: len(m.Session.Frame.Nodes),
	}
}

func (a axis) x(at float64) float64 { return LaneMarginLeft + (at-a.start)*a.scale }

func (a axis) y(id core.NodeID) float64 {
	return laneMarginTop + (a.size.Height-laneMarginTop-laneMarginBottom)*(float64(id)-0.5)/float64(max(a.nodes, 1))
}

func (a axis) laneHeight() float64 {
	return (a.size.Height - laneMarginTop - laneMarginBottom) / float64(max(a.nodes, 1))
}

// Lanes draws the lanes, if they are open: a lane for each node, messages as slanted lines, terms as bands, and markers
// for milestones and for the forks of other branches.
func Lanes(b *ui.Builder, m *app.Model) {
	if !b.Look.Timeline.LanesBelow && m.Panels.Tab != panels.TabTimeline {
		return
	}
	a := newAxis(m)
	b.SetRoot(ui.RootTimeline, "viewBox", "0 0 "+ui.Coord(a.size.Width)+" "+ui.Coord(a.size.Height))
	pieces := m.Timeline.Pieces()
	for _, p := range pieces {
		drawTimelinePiece(b, m, a, p)
	}
	drawForks(b, a, pieces, drawViolationMarkers(b, m, a))
	drawLaneNames(b, m, a)
	drawCursor(b, m, a)
	if len(pieces) > 0 && pieces[0].Thinning > 1 && !m.Timeline.MilestonesOnly {
		b.AddGroup("piece.note", pieces[0].Thinning, func() {
			b.Text(ui.RootTimelineNote, "piece.note", "span", say.Fill("About 1 message in {count} is drawn. Zoom in to see all.", pieces[0].Thinning), "data-testid", "timeline-thinned")
		})
	}
}

// Tools draws the row above the lanes.
func Tools(b *ui.Builder, m *app.Model) {
	for _, act := range m.Dispatcher.All() {
		if act.Where == action.WhereTimeline {
			b.ToolButton(ui.RootTimelineTools, m, act)
		}
	}
}

// pieceState holds everything that a piece of the timeline is drawn from, except its position.
type pieceState struct {
	generation     int
	first, last    int
	thinning       int
	tip            history.EventID
	size           stage.Size
	scale          float64
	nodes          int
	byEvent        bool
	milestonesOnly bool
	node           core.NodeID
}

// drawTimelinePiece draws a range of events as one group, which moves without a redraw while the timeline scrolls.
func drawTimelinePiece(b *ui.Builder, m *app.Model, a axis, p timeline.Piece) {
	origin := m.Timeline.Position(p.First - 1)
	key := fmt.Sprintf("piece.%d", p.First)
	stamp := pieceState{
		generation:     m.Session.Generation,
		first:          p.First,
		last:           p.Last,
		thinning:       p.Thinning,
		tip:            p.Tip,
		size:           a.size,
		scale:          a.scale,
		nodes:          a.nodes,
		byEvent:        m.Timeline.ByEvent,
		milestonesOnly: m.Timeline.MilestonesOnly,
		node:           m.Timeline.Node,
	}
	local := a
	local.start = origin + LaneMarginLeft/a.scale // Make local.x relative to the beginning of the piece.
	b.AddAnimatedGroup(key, stamp, []vdom.Attr{{Name: "transform", Value: "translate(" + ui.Coord(a.x(origin)) + ",0)"}}, func() {
		b.Add(ui.RootTracks, key, "svg:g")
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
func drawTermBands(b *ui.Builder, key string, a axis, p timeline.Piece) {
	h := a.laneHeight()
	var all ui.PathSet
	for _, l := range p.Lanes {
		top := a.y(l.Node) - h/2
		class := "band " + ui.TermClass(l.Term) + ui.When(l.Leader, " leads") + ui.When(!l.Up, " gone")
		ui.WriteBox(all.ForClass(class), a.x(l.From), top, a.x(l.To), top+h)
	}
	b.Paths(key, key+".band.", all)
}

// drawMessageArrows draws a line for each message, from when it was sent to when it arrived. A
// lost message ends in a cross on the lane of the node that it did not reach.
func drawMessageArrows(b *ui.Builder, m *app.Model, key string, a axis, p timeline.Piece) {
	var all ui.PathSet
	only := m.Timeline.Node
	for i := range p.Events {
		e := &p.Events[i]
		from, to := e.From(), e.To
		isMessage := e.Kind == core.KindDeliver || e.Kind == core.KindDrop
		hasLane := func(id core.NodeID) bool { return id != 0 && int(id) <= a.nodes }
		if !isMessage || !hasLane(from) || !hasLane(to) || from == to {
			continue
		}
		if e.Thinned || only != 0 && only != from && only != to {
			continue
		}
		x1, y1, x2, y2 := a.x(e.SentAt), a.y(from), a.x(e.At), a.y(to)
		if e.Lost {
			ui.WriteLine(all.ForClass("arrow lost "+ui.TermClass(e.MsgTerm)), x1, y1, x2, y2)
			ui.WriteCross(all.ForClass("arrow cross"), x2, y2)
			continue
		}
		class := "arrow " + ui.TermClass(e.MsgTerm) + ui.When(e.Response, " response")
		ui.WriteLine(all.ForClass(class), x1, y1, x2, y2)
		ui.WriteDot(all.ForClass("dot "+ui.TermClass(e.MsgTerm)), x2, y2)
	}
	b.Paths(key, key+".path.", all)
}

// drawLaneNames draws the lanes and the names to their left. The names cover anything that has scrolled past the left
// margin.
func drawLaneNames(b *ui.Builder, m *app.Model, a axis) {
	type stamp struct {
		size  stage.Size
		nodes int
		only  core.NodeID
		run   int
	}
	b.AddGroup("lanes", stamp{a.size, a.nodes, m.Timeline.Node, m.Session.Generation}, func() {
		b.Add(ui.RootLanes, "lanes", "svg:g")
		for id := core.NodeID(1); int(id) <= a.nodes; id++ {
			b.Add("lanes", fmt.Sprintf("lane.%d", id), "svg:line",
				"x1", ui.Coord(LaneMarginLeft),
				"x2", ui.Coord(a.size.Width),
				"y1", ui.Coord(a.y(id)),
				"y2", ui.Coord(a.y(id)),
				"class", "lane")
		}
		b.Add("lanes", "lanes.ground", "svg:rect", "x", "0", "y", "0", "width", ui.Coord(LaneMarginLeft-4), "height", ui.Coord(a.size.Height), "class", "ground")
		const nameHeight = 10.5
		apart := max(int(math.Ceil(nameHeight/a.laneHeight())), 1) // If the lanes are too thin for their names, label only every nth lane.
		for id := core.NodeID(1); int(id) <= a.nodes; id += core.NodeID(apart) {
			only, name, x := m.Timeline.Node == id, ui.NodeName(m, id), "14"
			long := len(name) > len("S25") // Only members of real clusters have longer names.
			if long {
				x = "1"
			}
			b.Text("lanes", fmt.Sprintf("lane.%d.name", id), "svg:text", english.ClipStart(name, 7),
				"x", x,
				"y", ui.Coord(a.y(id)+4),
				"class", "name"+ui.When(long, " long")+ui.When(only, " only"),
				"role", "button",
				"tabindex", "0",
				"aria-pressed", strconv.FormatBool(only),
				"aria-label", say.Fill("Show only {node}’s events", say.Verbatim(name)),
				"data-act", string(action.TimelineNode),
				"data-arg", strconv.FormatUint(uint64(id), 10),
				"data-testid", fmt.Sprintf("lane.%d", id))
		}
	})
}

// drawCursor draws the cursor at the current time, and the messages in flight. The future of the branch, to the right
// of the cursor, is shaded.
func drawCursor(b *ui.Builder, m *app.Model, a axis) {
	x := a.x(m.Timeline.Cursor())
	type stamp struct {
		size   stage.Size
		future bool
	}
	future := m.Session.Frame.Event < m.Session.Total()
	b.AddAnimatedGroup("cursor", stamp{a.size, future}, []vdom.Attr{{Name: "transform", Value: "translate(" + ui.Coord(x) + ",0)"}}, func() {
		b.Add(ui.RootCursor, "cursor", "svg:g", "data-testid", "timeline-cursor")
		b.Add("cursor", "cursor.future", "svg:rect",
			"visibility", ui.When(!future, "hidden"),
			"x", "0",
			"y", "0",
			"width", ui.Coord(a.size.Width),
			"height", ui.Coord(a.size.Height-laneMarginBottom),
			"class", "future")
		b.Add("cursor", "cursor.line", "svg:line", "x1", "0", "x2", "0", "y1", "2", "y2", ui.Coord(a.size.Height-laneMarginBottom+6), "class", "now")
		b.Add("cursor", "cursor.knob", "svg:circle", "r", "4.5", "cx", "0", "cy", "5", "class", "knob")
	})
	if future || m.Timeline.MilestonesOnly || m.Timeline.ByEvent {
		return
	}
	var flying strings.Builder
	for i := range m.Session.Frame.Messages[:min(len(m.Session.Frame.Messages), stagedraw.MessagesDrawnMax)] {
		v := &m.Session.Frame.Messages[i]
		if x1, y1, x2, y2, ok := travelledLine(a, v, m.Session.Clock); ok {
			ui.WriteLine(&flying, x1, y1, x2, y2)
		}
	}
	d := flying.String()
	if d == "" {
		return
	}
	b.AddGroup("cursor.flying", d, func() {
		b.Add(ui.RootCursor, "cursor.flying", "svg:path", "d", d, "class", "arrow flying")
	})
}

// travelledLine returns the line on the timeline that a message in flight has travelled so far. It returns false if the
// message is not drawn.
func travelledLine(a axis, v *view.Message, now core.Time) (x1, y1, x2, y2 float64, ok bool) {
	if v.Local || v.From == 0 || v.To == 0 || int(v.From) > a.nodes || int(v.To) > a.nodes {
		return 0, 0, 0, 0, false
	}
	part := stagedraw.FlightProgress(v, now)
	x1, y1 = a.x(float64(v.Sent)), a.y(v.From)
	x2 = a.x(float64(max(v.Sent, min(now, v.Due))))
	y2 = y1 + (a.y(v.To)-y1)*part
	return x1, y1, x2, y2, !math.IsNaN(y2)
}
