package stage

import (
	"math"
	"slices"

	"glassraft/core"
)

// WallWidth is the width of a wall at a scale of 1, in CSS pixels.
const WallWidth = 14

// Plan says where the things on the stage are, in CSS pixels. It must not be changed.
type Plan struct {
	Size   Size
	Nodes  []Pixel // the centre of each node, in the order of their ids
	Radius float64 // the radius of each node

	// The nodes' seats are on the edge of the network's disc.
	Centre Pixel
	Orbit  float64
	Pitch  float64 // the height of a row; 0 for a ring

	Client    ClientPlace
	Walls     []Segment // between the groups of a divided network
	WallScale float64

	division division
}

// Divides reports whether a wall between groups stands between two nodes.
func (p *Plan) Divides(a, b core.NodeID) bool { return p.division.groupOf[a] != p.division.groupOf[b] }

// newPlan seats the nodes, and builds the walls between them. Nodes don't change seats if the user has arranged some.
func newPlan(r ring, d division, moved map[core.NodeID]Point) *Plan {
	p := &Plan{
		Size:      r.size,
		Nodes:     make([]Pixel, r.count),
		Radius:    r.radius,
		Centre:    r.centre,
		Orbit:     r.orbit,
		Client:    r.client,
		WallScale: min(max(r.radius/RadiusMax, 0.4), 1),
		division:  d,
	}
	seating := division{}.seating(r.count)
	if len(moved) == 0 {
		seating = d.seating(r.count)
	}
	for seat, id := range seating {
		p.Nodes[id-1] = r.position(seat)
		if to, ok := moved[id]; ok {
			to = r.clamp(to)
			p.Nodes[id-1] = Pixel{to.X * r.size.Width, to.Y * r.size.Height}
		}
	}
	if d.groups == 0 {
		return p
	}
	walls := p.wallsBetweenNeighbours
	if len(moved) == 0 {
		walls = func() []Segment { return p.wallsOnRing(r, seating) }
	}
	for _, wall := range walls() {
		wall = p.trim(wall)
		if wall.length() > 1 {
			p.Walls = append(p.Walls, wall)
		}
	}
	return p
}

// trim shortens a wall that leaves the stage or runs into the client.
func (p *Plan) trim(wall Segment) Segment {
	margin := WallWidth * p.WallScale / 2
	wall = wall.clipTo(Box{0, 0, p.Size.Width, p.Size.Height}.grown(-margin))
	covered := wall.clipTo(p.Client.grown(margin + 2))
	switch {
	case p.Client.Rows == 0 || covered.length() == 0:
		return wall
	case wall.From.Distance(covered.From) > wall.To.Distance(covered.To):
		return Segment{wall.From, covered.From}
	}
	return Segment{covered.To, wall.To}
}

// wallsOnRing returns the walls between groups that sit together. Two groups get a straight wall if it can pass between
// the nodes. Otherwise a wall leads inwards at each border. These meet in the centre, unless one group has more than
// half of the ring: its messages need the centre, so the other groups are closed off near the edge.
func (p *Plan) wallsOnRing(r ring, seating []core.NodeID) (walls []Segment) {
	borders, sizes := p.division.borders(seating), p.division.sizes(r.count)
	outside := r.orbit + max(r.radius*0.75, 18)
	if len(borders) == 2 {
		between := func(seat int) Pixel { return r.position(seat-1).Towards(r.position(seat), 0.5) }
		middle := between(borders[0]).Towards(between(borders[1]), 0.5)
		across := r.direction(float64(borders[0]+borders[1]-1) / 2)
		clearance := math.Abs(r.position(borders[0]).Plus(middle, -1).Dot(across))
		if clearance >= r.radius+(WallWidth/2-1)*p.WallScale {
			offCentre := middle.Distance(r.centre)
			half := math.Sqrt(outside*outside - offCentre*offCentre)
			return []Segment{{middle.Plus(across.Right(), -half), middle.Plus(across.Right(), half)}}
		}
	}
	inside := 0.0
	if 2*slices.Max(sizes) > r.count {
		inside = r.orbit - r.radius - WallWidth*p.WallScale/2
	}
	at := func(border int, distance float64) Pixel {
		return r.centre.Plus(r.direction(float64(border)-0.5), distance)
	}
	for i, border := range borders {
		walls = append(walls, Segment{at(border, outside), at(border, inside)})
		if 2*sizes[p.division.groupOf[seating[border]]] <= r.count {
			walls = append(walls, Segment{at(border, inside), at(borders[(i+1)%len(borders)], inside)})
		}
	}
	return walls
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
	grown := b.grown(WallWidth * p.WallScale / 2)
	return slices.ContainsFunc(p.Walls, func(wall Segment) bool { return wall.clipTo(grown).length() > 0 })
}

// IsFree reports whether a box is on the stage, and doesn't cover the client if that is shown.
func (p *Plan) IsFree(b Box, withClient bool) bool {
	coversClient := withClient && b.Overlaps(p.Client.Box)
	return b.Inside(p.Size) && !coversClient
}
