package stage

import (
	"maps"
	"math"

	"glassraft/core"
)

// Size is the size of a part of the page, in CSS pixels.
type Size struct{ Width, Height float64 }

// Place is a place on the stage, as parts of its width and height.
type Place struct{ X, Y float64 }

// Model is the stage. The zero value is an empty stage that is completely visible.
type Model struct {
	Zoom Zoom
	// Line is the line that the user is drawing across the stage; nil if there is none.
	Line *[2]Place

	size  Size
	fixed Size // see Fix
	ring  ring
	moved map[core.NodeID]Place // nodes that the user has moved
}

// Resize sets the size of the stage.
func (m *Model) Resize(size Size) {
	m.size = size
	m.ring = newRing(m.Size(), m.ring.count)
}

// Fix makes the stage use a fixed size, and the page scales the picture. The zero size ends that.
func (m *Model) Fix(size Size) {
	m.fixed = size
	m.ring = newRing(m.Size(), m.ring.count)
}

// Hold sets the number of nodes.
func (m *Model) Hold(nodes int) {
	if nodes != m.ring.count || m.ring.radius == 0 {
		m.ring = newRing(m.Size(), nodes)
	}
}

// usual is the size of the stage until the page has reported it.
var usual = Size{Width: 640, Height: 500}

// Size returns the size of the stage.
func (m *Model) Size() Size {
	if m.fixed != (Size{}) {
		return m.fixed
	}
	if m.size.Width >= 100 && m.size.Height >= 100 {
		return m.size
	}
	return usual
}

// PlaceOf returns the place of a node. That is where the user moved it, or else on a ring:
// the first node at the top, the others clockwise. The whole node is inside the stage.
func (m *Model) PlaceOf(id core.NodeID) Place {
	if p, ok := m.moved[id]; ok {
		return m.ring.inside(p)
	}
	return m.ring.place(int(id) - 1)
}

// Radius returns the radius of the nodes. It leaves a gap between them and room for their labels.
func (m *Model) Radius() float64 { return m.ring.radius }

// Move moves a node. to is relative to the visible part of the stage.
func (m *Model) Move(id core.NodeID, to Place) {
	moved := maps.Clone(m.moved) // copies of the model share the old map
	if moved == nil {
		moved = map[core.NodeID]Place{}
	}
	moved[id] = m.ring.inside(m.Zoom.Whole(to))
	m.moved = moved
}

// Fit shows the whole stage, with every node at its original place.
func (m *Model) Fit() { m.Zoom, m.moved = Zoom{}, nil }

// lineMin is the shortest line that counts, as a part of the stage.
const lineMin = 0.15

// IsLine reports whether a drag is long enough to be meant as a line.
func (m *Model) IsLine(from, to Place) bool {
	from, to = m.Zoom.Whole(from), m.Zoom.Whole(to)
	return math.Hypot(to.X-from.X, to.Y-from.Y) >= lineMin
}

// Sides returns the nodes on each side of a line. Both sides are empty if the line is too
// short or all nodes are on the same side.
func (m *Model) Sides(from, to Place) (sides [2][]core.NodeID) {
	if !m.IsLine(from, to) {
		return sides
	}
	from, to = m.Zoom.Whole(from), m.Zoom.Whole(to)
	dx, dy := to.X-from.X, to.Y-from.Y
	for i := range m.ring.count {
		id := core.NodeID(i + 1)
		p := m.PlaceOf(id)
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
