package stage

import (
	"math"
	"slices"

	"glassraft/core"
)

// WallWidth is the width of a wall at a WallScale of 1.
const WallWidth = 14

// Plan says where the things on the stage are, in units from the upper left corner of the ring's box. It must not be changed.
type Plan struct {
	Scale float64 // the CSS pixels in a unit
	View  Box     // the whole picture
	Strip Box     // the room of the requests at its top; without them it has no height
	Table Pixel   // the table's upper left corner

	Size   Size    // of the ring's box; in rows, of all that is to the left of the table
	Nodes  []Pixel // the centre of each node, in the order of their ids
	Radius float64 // the radius of each node

	Orbit       float64 // the shorter half axis of the oval of seats
	Pitch       float64 // the height of a row; 0 for a ring
	TableBottom float64 // where the room below the rows begins

	Order []core.NodeID // the nodes in the order of the table's rows

	Walls     []Segment // between the groups of a divided network
	WallScale float64

	partition partition
}

// NodeScale returns the size of the nodes as a fraction of their full size.
func (p *Plan) NodeScale() float64 { return p.Radius / RadiusMax }

// Divides reports whether a wall between groups stands between two nodes.
func (p *Plan) Divides(a, b core.NodeID) bool {
	return p.partition.groupOf[a] != p.partition.groupOf[b]
}

// newPlan seats the nodes, and builds the walls between them. Nodes don't change seats if the user has arranged some.
func (m *Model) newPlan(d partition) *Plan {
	r, a := m.ring, m.arranged
	order := partition{}.rowOrder(m.nodes)
	if m.contents.Seats == 0 {
		order = d.rowOrder(m.nodes)
	}
	if a.rows != (Rows{}) {
		return newRowPlan(a, order, d, r.seats-m.nodes)
	}
	p := &Plan{
		Scale:     a.scale,
		View:      a.view,
		Strip:     a.strip,
		Table:     a.table,
		Size:      r.size,
		Nodes:     make([]Pixel, m.nodes),
		Radius:    r.radius,
		Orbit:     min(r.semiAxes.X, r.semiAxes.Y),
		WallScale: min(max(r.radius/RadiusMax, 0.4), 1),
		Order:     order,
		partition: d,
	}
	box := Box{Right: r.size.Width, Bottom: r.size.Height}
	seating := partition{}.seating(m.nodes)
	if len(m.moved) == 0 && m.contents.Seats == 0 {
		seating = d.seating(m.nodes)
	}
	for seat, id := range seating {
		p.Nodes[id-1] = r.position(seat)
		if to, ok := m.moved[id]; ok {
			p.Nodes[id-1] = box.At(r.clamp(to))
		}
	}
	if d.groups == 0 {
		return p
	}
	walls := p.wallsBetweenNeighbours
	if sitTogether := len(d.groupStarts(seating)) <= d.groups; sitTogether && len(m.moved) == 0 && m.nodes == r.seats {
		walls = func() []Segment { return p.wallsOnRing(r, seating) }
	}
	for _, wall := range walls() {
		wall = wall.ClipTo(box.Grown(-WallWidth * p.WallScale / 2))
		if wall.length() > 1 {
			p.Walls = append(p.Walls, wall)
		}
	}
	return p
}

// wallsOnRing returns the walls between groups that sit together. Two groups get a straight wall if it can pass between
// the nodes. Otherwise a wall leads inwards at each border. These meet in the centre, unless one group has more than
// half of the ring: its messages need the centre, so the other groups are closed off near the edge.
func (p *Plan) wallsOnRing(r ring, seating []core.NodeID) (walls []Segment) {
	borders, sizes := p.partition.groupStarts(seating), p.partition.sizes(r.seats)
	outside := max(r.radius*0.75, 18)
	if len(borders) == 2 {
		if wall, fits := p.straightWall(r, borders[0], borders[1], outside); fits {
			return []Segment{wall}
		}
	}
	inner := func(border int) Pixel {
		if 2*slices.Max(sizes) <= r.seats {
			return r.centre
		}
		return r.at(float64(border)-0.5, -r.radius-WallWidth*p.WallScale/2)
	}
	for i, border := range borders {
		walls = append(walls, Segment{r.at(float64(border)-0.5, outside), inner(border)})
		if 2*sizes[p.partition.groupOf[seating[border]]] <= r.seats {
			walls = append(walls, Segment{inner(border), inner(borders[(i+1)%len(borders)])})
		}
	}
	return walls
}

// straightWall returns the wall through two borders, which ends some way outside the ring. It reports whether the wall passes
// between the nodes.
func (p *Plan) straightWall(r ring, first, second int, outside float64) (wall Segment, fits bool) {
	between := func(seat int) Pixel { return r.position(seat-1).Towards(r.position(seat), 0.5) }
	from, to := between(first), between(second)
	along := Pixel{X: 1} // Two nodes have both borders in one place.
	if r.seats > 2 {
		along = from.Direction(to)
	}
	overhang := outside + from.Distance(r.at(float64(first)-0.5, 0))
	touches := func(node Pixel) bool {
		return math.Abs(node.Plus(from, -1).Dot(along.Right())) < r.radius+(WallWidth/2-1)*p.WallScale
	}
	return Segment{from.Plus(along, -overhang), to.Plus(along, overhang)}, !slices.ContainsFunc(p.Nodes, touches)
}

// wallsBetweenNeighbours returns walls for nodes at any positions: the edges of their Voronoi diagram that have
// different groups on their sides.
func (p *Plan) wallsBetweenNeighbours() (walls []Segment) {
	far := p.Size.Width + p.Size.Height
	for i, a := range p.Nodes {
		for j, b := range p.Nodes[:i] {
			if !p.Divides(core.NodeID(i+1), core.NodeID(j+1)) {
				continue
			}
			middle, along := a.Towards(b, 0.5), a.Direction(b).Right()
			wall := Segment{middle.Plus(along, -far), middle.Plus(along, far)}
			for k, other := range p.Nodes {
				if away := a.Direction(other); k != i && k != j {
					wall = wall.clip(away, a.Towards(other, 0.5).Dot(away))
				}
			}
			walls = append(walls, wall)
		}
	}
	return walls
}

// TouchesWall reports whether a box touches a wall between groups.
func (p *Plan) TouchesWall(b Box) bool {
	grown := b.Grown(WallWidth * p.WallScale / 2)
	return slices.ContainsFunc(p.Walls, func(wall Segment) bool { return wall.ClipTo(grown).length() > 0 })
}
