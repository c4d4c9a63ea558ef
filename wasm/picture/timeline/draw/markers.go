package draw

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/timeline"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// milestoneStyles holds the class, the tooltip and the shape of each milestone's marker, most important first.
var milestoneStyles = []struct {
	kind   history.Milestones
	class  string
	format say.Text
	shape  string // SVG path data, centred on the origin
}{
	{history.Panicked, "panic", "{node} is down: its raft panicked", "M-5-5L5 5M-5 5L5-5"},
	{history.Crashed, "crash", "{node} crashes", "M-5-5L5 5M-5 5L5-5"},
	{history.BecameLeader, "lead", "{node} wins term {term}", "M0-6.5A6.5 6.5 0 1 1-.1-6.5Z"},
	{history.VotesSplit, "split", "term {term}: the votes were split, nobody won", "M-2-6A6 6 0 0 0-2 6ZM2-6A6 6 0 0 1 2 6Z"},
	{history.ElectionLost, "defeat", "{node} does not win term {term}", "M0-6A6 6 0 1 1-.1-6Z"},
	{history.Restarted, "restart", "{node} restarts", "M-4-5L5 0L-4 5Z"},
	{history.SnapshotInstalled, "snap", "{node} installs a snapshot", "M-6-5H6V5H-6Z M-3-2H3V2H-3Z"},
	{history.SnapshotTaken, "snap", "{node} takes a snapshot", "M-6-5H6V5H-6Z"},
	{history.ConfigurationChanged, "conf", "{node} switches to a new configuration", "M0-6L6 0L0 6L-6 0Z"},
	{history.TransferAborted, "abort", "{node} gives up on handing over leadership", "M-6-5H6L0 6Z"},
	{history.LogOverwritten, "clash", "{node} overwrites entries of its log", "M-5 0L0-6L5 0L0 6Z"},
}

// drawMilestones draws at most one marker for each node and event, and a tick below the lanes when an entry is
// committed.
func drawMilestones(b *ui.Builder, m *app.Model, key string, a axis, p timeline.Piece) {
	var plain ui.PathSet
	markers, lastCommit := 0, math.Inf(-1)
	for i := range p.Events {
		e := &p.Events[i]
		x, y := a.x(e.At), a.size.Height-laneMarginBottom
		if e.Milestones.Has(history.CommitAdvancedInCluster) && x >= lastCommit+1 {
			ui.WriteLine(plain.ForClass("commit"), x, y, x, y+5)
			lastCommit = x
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
				markers++
				if p.Thinning > 1 && markers > thinnedMarkersMax {
					writePlainMarker(&plain, w.class, e.Term, a.x(e.At), a.y(id))
					continue
				}
				text := milestoneText(w.format, ui.NodeName(m, id), e.Term)
				drawMilestone(b, m, key, a, e, id, w.class, text, w.shape)
			}
			break
		}
	}
	b.Paths(key, key+".plain.", plain)
}

// thinnedMarkersMax limits the markers that are buttons in a thinned piece, which is about as wide as that many markers.
// The others are only shapes.
const thinnedMarkersMax = 4

// writePlainMarker adds the shape of a milestone to the paths of its piece.
func writePlainMarker(all *ui.PathSet, class string, term core.Term, x, y float64) {
	switch class {
	case "crash", "panic":
		ui.WriteCross(all.ForClass("plain crash"), x, y)
	case "lead":
		ui.WriteDot(all.ForClass("plain lead "+ui.TermClass(term)), x, y)
	default:
		ui.WriteLine(all.ForClass("plain "+ui.TermClass(term)), x, y-4, x, y+4)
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

// milestoneText fills in a template that names the node, the term, or both in this order.
func milestoneText(format say.Text, node string, term core.Term) string {
	if !strings.Contains(format, "{node}") {
		return say.Fill(format, term)
	}
	return say.Fill(format, say.Verbatim(node), term)
}

// The approximate size of a marker's label, in CSS pixels.
const (
	markerTextWidth   = 112
	markerTextHeight  = 13
	markerLetterWidth = 7
)

func drawMilestone(
	b *ui.Builder,
	m *app.Model,
	key string,
	a axis,
	e *timeline.PieceEvent,
	id core.NodeID,
	class, text, shape string,
) {
	if int(id) > a.nodes {
		return
	}
	mark := fmt.Sprintf("%s.mark.%d.%d", key, e.Index, id)
	at := stage.Pixel{X: a.x(e.At), Y: a.y(id)}
	drawEventMarker(b, key, mark, at, class, " "+ui.TermClass(e.Term), text, e.Index, shape)
	crowded := m.Timeline.Thinning() > 1 // RecentLeaders does not look back far enough for so many events.
	if class == "lead" && !crowded {
		led := m.Timeline.RecentLeaders(e.Index, markerTextWidth/a.scale)
		for other := core.NodeID(1); int(other) <= a.nodes; other++ {
			crowded = crowded || led.Has(other) && math.Abs(a.y(other)-a.y(id)) < markerTextHeight
		}
	}
	if class == "lead" && !crowded {
		b.Text(mark, mark+".text", "svg:text", text, "x", "10", "y", "-5")
	}
}

// drawEventMarker draws a marker on the timeline. A click on it goes to its event.
func drawEventMarker(
	b *ui.Builder,
	key, mark string,
	at stage.Pixel,
	class, extraClass, text string,
	index int,
	shape string,
) {
	event := strconv.Itoa(index)
	label := say.Fill("{what}: go to event {event}", text, event)
	drawTimelineButton(b, key, mark, ui.MoveTo(at), "mark "+class+extraClass, "mark."+class, label, action.GoToEvent, event)
	b.Text(mark, mark+".title", "svg:title", ui.WithDetail(text, say.Fill("event {event}", event)))
	b.Add(mark, mark+".shape", "svg:path", "d", shape)
}

// drawTimelineButton adds an SVG group that acts as a button.
func drawTimelineButton(b *ui.Builder, parent, key, transform, class, testID, label string, act action.ID, arg string) {
	b.Add(parent, key, "svg:g", "transform", transform, "class", class, "data-testid", testID,
		"role", "button", "tabindex", "0", "aria-label", label, "data-act", string(act), "data-arg", arg)
}

// drawViolationMarkers marks the events that violated a safety property. It returns the intervals that their labels
// occupy below the lanes.
func drawViolationMarkers(b *ui.Builder, m *app.Model, a axis) (occupied []interval) {
	type stamp struct {
		height                  float64
		label, reason, property string
		event                   int
	}
	labels := violationLabels(m, a)
	for i, v := range m.Session.Checks().Violations() {
		if v.Event < 1 || v.Event > m.Session.Total() || i >= violationMarkersMax {
			return occupied
		}
		key, x := fmt.Sprintf("broken.%d", i), a.x(m.Timeline.Position(v.Event))
		if labels[i] != "" {
			occupied = append(occupied, interval{x, x + 10 + markerLetterWidth*float64(labelLength(labels[i]))})
		}
		b.AddAnimatedGroup(key, stamp{
			height:   a.size.Height,
			label:    labels[i],
			reason:   v.Reason,
			property: v.Property.String(),
			event:    v.Event,
		}, []vdom.Attr{{Name: "transform", Value: "translate(" + ui.Coord(x) + ",0)"}}, func() {
			event := strconv.Itoa(v.Event)
			label := say.Fill("{property} is violated: go to event {event}", v.Property, event)
			drawTimelineButton(b, ui.RootTracks, key, "", "", "mark.broken", label, action.GoToEvent, event)
			b.Text(key, key+".title", "svg:title", say.Fill("{property} is violated: {reason}", v.Property, v.Reason))
			b.Add(key, key+".line", "svg:line", "x1", "0", "x2", "0", "y1", "0", "y2", ui.Coord(a.size.Height-laneMarginBottom), "class", "broken")
			b.Text(key, key+".text", "svg:text", labels[i], "x", "5", "y", ui.Coord(a.size.Height-5), "class", "broken-text")
		})
	}
	return occupied
}

// violationLabels returns the label of each violation's marker. A label that would overlap an earlier one is appended
// to that one instead.
func violationLabels(m *app.Model, a axis) []string {
	labels := make([]string, violationMarkersMax)
	first, end := 0, math.Inf(-1)
	var named []check.Property // in labels[first]
	for i, v := range m.Session.Checks().Violations() {
		if i == violationMarkersMax {
			break
		}
		x, name := a.x(m.Timeline.Position(min(v.Event, m.Session.Total()))), say.Shown(v.Property.String())
		switch {
		case x >= end:
			labels[i], first, end = name, i, x+10
			named = nil
		case slices.Contains(named, v.Property):
			continue
		default:
			name = " · " + name
			labels[first] += name
		}
		named = append(named, v.Property)
		end += markerLetterWidth * float64(labelLength(name))
	}
	return labels
}

// violationMarkersMax limits the markers of violations. More would only clutter the timeline.
const violationMarkersMax = 20

// labelLength returns the room that a label of violations needs, in letters. It leaves one more for each dot between two names.
func labelLength(label string) int { return ui.LetterCount(label) + strings.Count(label, "·") }
