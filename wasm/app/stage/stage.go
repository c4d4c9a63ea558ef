package stage

import (
	"maps"
	"math"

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

	size  Size
	fixed Size // overrides size unless it is zero; see SetFixedSize
	ring  ring
	moved map[core.NodeID]Point // the positions of the nodes that the user has dragged
}

// Resize sets the size of the stage.
func (m *Model) Resize(size Size) {
	m.size = size
	m.ring = newRing(m.Size(), m.ring.count)
}

// SetFixedSize lays the stage out at a fixed size, which the page then scales to fit. The zero Size restores the actual size.
func (m *Model) SetFixedSize(size Size) {
	m.fixed = size
	m.ring = newRing(m.Size(), m.ring.count)
}

// SetNodeCount sets the number of nodes.
func (m *Model) SetNodeCount(nodes int) {
	if nodes != m.ring.count || m.ring.radius == 0 {
		m.ring = newRing(m.Size(), nodes)
	}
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

// Position returns the point of a node. That is where the user moved it, or else on a ring:
// the first node at the top, the others clockwise. The whole node is inside the stage.
func (m *Model) Position(id core.NodeID) Point {
	if p, ok := m.moved[id]; ok {
		return m.ring.clamp(p)
	}
	return m.ring.position(int(id) - 1)
}

// Radius returns the radius of the nodes. It leaves a gap between them and room for their labels.
func (m *Model) Radius() float64 { return m.ring.radius }

// Move moves a node. to is relative to the visible part of the stage.
func (m *Model) Move(id core.NodeID, to Point) {
	moved := maps.Clone(m.moved) // Copy on write: a rollback may restore a model that shares the old map.
	if moved == nil {
		moved = map[core.NodeID]Point{}
	}
	moved[id] = m.ring.clamp(m.Zoom.ToStage(to))
	m.moved = moved
}

// Fit shows the whole stage, with every node at its original point.
func (m *Model) Fit() { m.Zoom, m.moved = Zoom{}, nil }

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
