package stage

import (
	"math"
	"slices"
	"sort"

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
	Captions  []Caption // only those for which there is room

	division division
}

// Caption is the place for the words that describe a group of a divided network.
type Caption struct {
	Box
	Nodes    int  // the size of the group
	Majority bool // the group can elect a leader; the caption has room for a second line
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
	p.placeCaptions()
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

// captionedGroupsMax is the greatest number of groups that all get a caption. Of more, only the majority gets one.
const captionedGroupsMax = 3

// placeCaptions puts a caption for each group next to the end of a wall, on the right of the stage if possible.
func (p *Plan) placeCaptions() {
	var ends []Pixel
	for _, wall := range p.Walls {
		for _, end := range []Pixel{wall.From, wall.To} {
			if end.Distance(p.Centre) >= p.Orbit*0.95 {
				ends = append(ends, end)
			}
		}
	}
	sort.SliceStable(ends, func(i, j int) bool { return ends[i].X > ends[j].X })
	for group, size := range p.division.sizes(len(p.Nodes)) {
		c := Caption{Nodes: size, Majority: group+1 == p.division.majority}
		width, height := 62.0, 18.0
		if c.Majority {
			width, height = 76, 34
		}
		if !c.Majority && p.division.groups > captionedGroupsMax {
			continue
		}
		if at, ok := p.findCaptionPlace(group, ends, width, height); ok {
			c.Box = BoxAround(at, width, height)
			p.Captions = append(p.Captions, c)
		}
	}
}

// findCaptionPlace returns the free place on a group's side that is closest to one of the ends, or false if there is none.
func (p *Plan) findCaptionPlace(group int, ends []Pixel, width, height float64) (Pixel, bool) {
	around := ring{count: 16}
	for _, end := range ends {
		for distance := 24.0; distance <= 80; distance += 8 {
			for i := range around.count {
				at := end.Plus(around.direction(float64(i)), distance)
				box := BoxAround(at, width, height)
				if at.Distance(p.Centre) > p.Orbit && p.hasRoomForCaption(box) && p.isOnSideOf(group, at, box) {
					return at, true
				}
			}
		}
	}
	return Pixel{}, false
}

// isOnSideOf reports whether a box, whose centre is given, clearly belongs to a group: the nearest node is one of its
// own, and no wall would stand between them or run through the box even if it were longer.
func (p *Plan) isOnSideOf(group int, at Pixel, box Box) bool {
	nearest := 0
	for i, node := range p.Nodes {
		if node.Distance(at) < p.Nodes[nearest].Distance(at) {
			nearest = i
		}
	}
	return int(p.division.groupOf[nearest+1]) == group && !slices.ContainsFunc(p.Walls, func(wall Segment) bool {
		along := wall.From.Direction(wall.To)
		longer := Segment{wall.From.Plus(along, -80), wall.To.Plus(along, 80)}
		_, crosses := Segment{at, p.Nodes[nearest]}.Crossing(longer)
		return crosses || longer.clipTo(box).length() > 0
	})
}

func (p *Plan) hasRoomForCaption(b Box) bool {
	return p.IsFree(b.grown(3), true) && !p.TouchesWall(b.grown(3)) &&
		!slices.ContainsFunc(p.Nodes, func(node Pixel) bool { return b.Distance(node) < OuterRadius(p.Radius)+3 })
}

// TouchesWall reports whether a box touches a wall between groups.
func (p *Plan) TouchesWall(b Box) bool {
	grown := b.grown(WallWidth * p.WallScale / 2)
	return slices.ContainsFunc(p.Walls, func(wall Segment) bool { return wall.clipTo(grown).length() > 0 })
}

// IsFree reports whether a box is on the stage, and covers neither a caption nor, if it is shown, the client.
func (p *Plan) IsFree(b Box, withClient bool) bool {
	overlaps := func(c Caption) bool { return b.Overlaps(c.Box) }
	coversClient := withClient && b.Overlaps(p.Client.Box)
	return b.Inside(p.Size) && !coversClient && !slices.ContainsFunc(p.Captions, overlaps)
}
