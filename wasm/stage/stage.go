package stage

import (
	"maps"
	"math"
	"slices"

	"glassraft/core"
)

// Size is the size of a part of the page, in CSS pixels.
type Size struct{ Width, Height float64 }

// Point is a point on the stage, as fractions of its width and height.
type Point struct{ X, Y float64 }

// Model is the stage. The zero value is an empty stage that is completely visible.
type Model struct {
	Zoom Zoom
	// Line is the line that the user is drawing across the stage; nil if there is none.
	Line *[2]Point

	size       Size
	fixed      Size // overrides size unless it is zero; see SetFixedSize
	ring       ring
	clientless bool                  // the ring leaves no room for the client
	moved      map[core.NodeID]Point // the positions of the nodes that the user has dragged

	division division
	plan     *Plan

	// These describe the frame that is shown, and how the stage came to it; see Show.
	event, cuts       int
	smooth, wallsGrow bool
	losses            []Loss
}

// Resize sets the size of the stage.
func (m *Model) Resize(size Size) {
	m.size = size
	m.arrange(m.ring.count)
}

// SetFixedSize lays the stage out at a fixed size, which the page then scales to fit. The zero Size restores the actual size.
func (m *Model) SetFixedSize(size Size) {
	m.fixed = size
	m.arrange(m.ring.count)
}

// LeaveRoomForClient says whether the stage has a client. At first it has.
func (m *Model) LeaveRoomForClient(room bool) {
	if m.clientless == room {
		m.clientless, m.ring.size = !room, Size{}
		m.arrange(m.ring.count)
	}
}

// StartRun prepares the stage for another run, whose first frame does not follow from the last one.
func (m *Model) StartRun() {
	m.event = 0
	m.SetFixedSize(Size{})
}

// arrange makes a new plan for a number of nodes.
func (m *Model) arrange(nodes int) {
	if m.ring.size != m.Size() || m.ring.count != nodes {
		m.ring = newRing(m.Size(), nodes, !m.clientless)
	}
	m.plan, m.smooth = newPlan(m.ring, m.division, m.moved), false
}

// Plan returns the positions of everything on the stage. It is nil until Show is called.
func (m *Model) Plan() *Plan { return m.plan }

// WallsBetween returns the walls that a partition would build. It returns nil if nodes would have to change seats for them.
func (m *Model) WallsBetween(groups [][]core.NodeID) []Segment {
	var d division
	rest := m.ring.count
	for _, group := range groups {
		rest -= len(group)
	}
	d.groups = min(rest, 1) // The nodes that no group names are the first one.
	for _, group := range groups {
		for _, id := range group {
			d.groupOf[id] = uint8(d.groups)
		}
		d.groups++
	}
	if plan := newPlan(m.ring, d, m.moved); slices.Equal(plan.Nodes, m.plan.Nodes) {
		return plan.Walls
	}
	return nil
}

// defaultSize is the size of the stage until the page has reported it.
var defaultSize = Size{Width: 640, Height: 500}

// Size returns the size of the stage.
func (m *Model) Size() Size {
	if m.fixed != (Size{}) {
		return m.fixed
	}
	if m.size.Width >= 100 && m.size.Height >= 100 {
		return m.size
	}
	return defaultSize
}

// Position returns the point of a node. That is where the user moved it, or else its seat on the ring. The whole node is
// inside the stage.
func (m *Model) Position(id core.NodeID) Point {
	if p, ok := m.moved[id]; ok {
		return m.ring.clamp(p)
	}
	p := m.plan.Nodes[id-1]
	return Point{p.X / m.plan.Size.Width, p.Y / m.plan.Size.Height}
}

// Radius returns the radius of the nodes.
func (m *Model) Radius() float64 { return m.ring.radius }

// Move moves a node. to is relative to the visible part of the stage.
func (m *Model) Move(id core.NodeID, to Point) {
	moved := maps.Clone(m.moved) // Copy on write: a rollback may restore a model that shares the old map.
	if moved == nil {
		moved = map[core.NodeID]Point{}
		for i, p := range m.plan.Nodes {
			if other := core.NodeID(i + 1); p != m.ring.position(i) { // It has changed seats, and must not jump back.
				moved[other] = m.Position(other)
			}
		}
	}
	moved[id] = m.ring.clamp(m.Zoom.ToStage(to))
	m.moved = moved
	m.arrange(m.ring.count)
}

// Fit shows the whole stage, with every node on its seat.
func (m *Model) Fit() {
	m.Zoom, m.moved = Zoom{}, nil
	m.arrange(m.ring.count)
}

// ShowLine shows the line that the user is drawing. Its ends are relative to the visible part of the stage.
func (m *Model) ShowLine(from, to Point) {
	m.Line = &[2]Point{m.Zoom.ToStage(from), m.Zoom.ToStage(to)}
}

// ClearLine removes that line.
func (m *Model) ClearLine() { m.Line = nil }

// lineMin is the shortest drag that counts as a line, as a fraction of the stage's size.
const lineMin = 0.15

// IsLine reports whether a drag is long enough to be meant as a line.
func (m *Model) IsLine(from, to Point) bool {
	from, to = m.Zoom.ToStage(from), m.Zoom.ToStage(to)
	return math.Hypot(to.X-from.X, to.Y-from.Y) >= lineMin
}

// Sides returns the nodes on each side of a line. Both sides are empty if the line is too
// short or all nodes are on the same side.
func (m *Model) Sides(from, to Point) (sides [2][]core.NodeID) {
	if !m.IsLine(from, to) {
		return sides
	}
	from, to = m.Zoom.ToStage(from), m.Zoom.ToStage(to)
	dx, dy := to.X-from.X, to.Y-from.Y
	for i := range m.ring.count {
		id := core.NodeID(i + 1)
		p := m.Position(id)
		side := 0
		if dx*(p.Y-from.Y)-dy*(p.X-from.X) > 0 {
			side = 1
		}
		sides[side] = append(sides[side], id)
	}
	if len(sides[0]) == 0 || len(sides[1]) == 0 {
		return [2][]core.NodeID{}
	}
	return sides
}
