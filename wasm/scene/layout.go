package scene

import (
	"math"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/stage"
)

type point struct{ x, y float64 }

// layout holds the positions and sizes of the nodes, in CSS pixels.
type layout struct {
	nodeCount         int
	size              stage.Size
	radius            float64 // the radius of a node
	outerRadius       float64 // the radius of a node including its timer
	nodes             []point
	highlightedNodes  []core.NodeID // the nodes that the lesson's text is about; see lessonHighlights
	highlightedTopics []string
}

func newLayout(m *app.Model) layout {
	l := layout{
		nodeCount: len(m.Session.Frame.Nodes), size: m.Stage.Size(), radius: m.Stage.Radius(),
		nodes: make([]point, 0, len(m.Session.Frame.Nodes)),
	}
	l.highlightedNodes, l.highlightedTopics = lessonHighlights(m)
	l.outerRadius = stage.OuterRadius(l.radius)
	for i := range m.Session.Frame.Nodes {
		p := m.Stage.Position(m.Session.Frame.Nodes[i].ID)
		l.nodes = append(l.nodes, point{p.X * l.size.Width, p.Y * l.size.Height})
	}
	return l
}

func (l layout) nodePosition(id core.NodeID) point { return l.nodes[id-1] }

// hasNotesAbove reports whether a node's notes are above it, as they are in the upper half of the stage.
func (l layout) hasNotesAbove(id core.NodeID) bool {
	return stage.LabelIsAbove(stage.Point{Y: l.nodePosition(id).y / l.size.Height})
}

// pointOnLink returns the position of a message between two nodes; progress runs from 0 to 1. Each direction has its
// own side of the link, and a duplicate travels next to its original.
func (l layout) pointOnLink(from, to core.NodeID, copy uint8, progress float64) point {
	a, b := l.nodePosition(from), l.nodePosition(to)
	dx, dy := b.x-a.x, b.y-a.y
	length := math.Hypot(dx, dy)
	if length == 0 {
		return a
	}
	ux, uy := dx/length, dy/length
	lane := 8 + 12*float64(min(copy, 3))
	start, end := min(l.clearance(ux, uy, l.hasNotesAbove(from)), length*0.4), min(l.clearance(-ux, -uy, l.hasNotesAbove(to)), length*0.4)
	d := start + (length-start-end)*progress
	return point{
		min(max(a.x+ux*d-uy*lane, messageRadius), l.size.Width-messageRadius),
		min(max(a.y+uy*d+ux*lane, messageRadius), l.size.Height-messageRadius),
	}
}

// clearance returns the distance from a node's centre, in the direction of a unit vector, at which a message covers
// neither the node nor its notes.
func (l layout) clearance(ux, uy float64, above bool) float64 {
	d := l.outerRadius + messageRadius
	if above {
		uy = -uy
	}
	if uy <= 0 || l.radius < stage.RadiusForLabels {
		return d
	}
	const wide, low = 28, 30 // how far the notes extend to each side, and below the body
	return max(d, min(wide/max(math.Abs(ux), 0.01), (l.radius+low)/uy)+10)
}

// messageRadius is how far the shape of a message extends from its centre, in CSS pixels.
const messageRadius = 14

// interpolate returns the point that is a fraction of the way from one point to another.
func interpolate(from, to point, fraction float64) point {
	return point{from.x + (to.x-from.x)*fraction, from.y + (to.y-from.y)*fraction}
}
