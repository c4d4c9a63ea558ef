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
	Scale        float64 // CSS pixels per unit
	View         Box     // the whole picture
	RequestStrip Box     // the request strip; its height is 0 if it isn't shown
	Table        Pixel   // the table's upper left corner

	Size   Size    // the size of the ring's box or, in rows, of the area to the left of the table
	Nodes  []Pixel // the centre of each node, in the order of their ids
	Radius float64 // the radius of each node

	RingRadius  float64 // the smaller of the ring's two radii; 0 in rows
	Pitch       float64 // the height of a row; 0 for a ring
	TableBottom float64 // in rows, the y coordinate at which the free space below them begins

	Order []core.NodeID // the nodes in the order of the table's rows

	Walls     []Segment // between the groups of a divided network
	WallScale float64

	partition partition
}

// NodeScale returns the size of the nodes as a fraction of their full size.
func (p *Plan) NodeScale() float64 { return p.Radius / RadiusMax }

// Divides reports whether two nodes are drawn in different groups, with a wall between them.
func (p *Plan) Divides(a, b core.NodeID) bool {
	return p.partition.groupOf[a] != p.partition.groupOf[b]
}

// newPlan seats the nodes, and builds the walls between the groups. Once the user has dragged a node, a partition no
// longer makes nodes change seats.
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
		Scale:        a.scale,
		View:         a.view,
		RequestStrip: a.strip,
		Table:        a.table,
		Size:         r.size,
		Nodes:        make([]Pixel, m.nodes),
		Radius:       r.radius,
		RingRadius:   min(r.semiAxes.X, r.semiAxes.Y),
		WallScale:    min(max(r.radius/RadiusMax, 0.4), 1),
		Order:        order,
		partition:    d,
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

// wallsOnRing returns the walls for a seating in which each group sits together. Two groups get one straight wall if it
// can pass between the nodes. Otherwise a wall leads inwards from each border between two groups, and these walls meet
// in the centre. But if a group has more than half of the seats, its messages need the centre, so the other groups are
// enclosed near the edge instead.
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

// straightWall returns a straight wall between two groups, and reports whether it misses all nodes. first and second
// are the seats at which the groups begin, and outside is roughly how far the wall extends beyond the ring.
func (p *Plan) straightWall(r ring, first, second int, outside float64) (wall Segment, fits bool) {
	between := func(seat int) Pixel { return r.position(seat-1).Towards(r.position(seat), 0.5) }
	from, to := between(first), between(second)
	along := Pixel{X: 1} // With two nodes, from and to coincide and give no direction.
	if r.seats > 2 {
		along = from.Direction(to)
	}
	overhang := outside + from.Distance(r.at(float64(first)-0.5, 0))
	touches := func(node Pixel) bool {
		return math.Abs(node.Plus(from, -1).Dot(along.Right())) < r.radius+(WallWidth/2-1)*p.WallScale
	}
	return Segment{from.Plus(along, -overhang), to.Plus(along, overhang)}, !slices.ContainsFunc(p.Nodes, touches)
}

// wallsBetweenNeighbours returns walls for nodes at arbitrary positions: the edges of their Voronoi diagram that
// separate different groups.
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
