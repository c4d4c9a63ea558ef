package stage

import (
	"cmp"
	"math"
	"slices"

	"glassraft/core"
)

// Band is the geometry of a band and its caption.
type Band struct {
	Members     []core.NodeID
	Counter     core.NodeID // the node that collects the votes or acknowledgements; 0 for a history band
	OnlyHalos   bool        // an outline would run through the simulated clients
	CaptionSize Size        // the size of the caption

	// ShapeBands and PlaceCaptions set the other fields.
	Strokes    []Stroke // one outline around all members, or a halo for each
	Caption    Box
	HasCaption bool // there is room for the caption
}

// Stroke is the area within a distance of a convex polygon.
type Stroke struct {
	Points []Pixel // the corners, clockwise; a halo has one
	Reach  float64
}

// Obstacles are the areas that a band's caption avoids, besides nodes and walls.
type Obstacles struct {
	Fixed []Box // never covered
	Busy  []Box // where messages appear; covered only if there is no free position nearby
}

// RimWidth is the width of the border that marks a band as a majority. It lies outside the band's strokes.
const RimWidth = 2

// These are the sizes of a band whose nodes have radius RadiusMax.
const (
	wideMargin, narrowMargin = 15, 9 // how far it reaches beyond its members
	haloMargin               = 12
	bandClearance            = 5 // how far it stays from other nodes
)

// ShapeBands sets the Strokes of up to two bands. A band gets one outline if there is room for it, and otherwise a halo
// around each member. No band touches a non-member, unless the user dragged that node against a member. Two outlines
// overlap only if they are history bands that share a node.
func (p *Plan) ShapeBands(bands []Band) {
	shares := len(bands) == 2 && slices.ContainsFunc(bands[0].Members, func(id core.NodeID) bool { return slices.Contains(bands[1].Members, id) })
	mayMeet := shares && bands[0].Counter == 0
	reachMax := math.Inf(1)
	if len(bands) == 2 && !mayMeet {
		reachMax = p.hull(bands[0].Members).gap(p.hull(bands[1].Members))/2 - RimWidth
	}
	for i := range bands {
		b, width := &bands[i], 1.0
		if shares && i == 1 { // Make the second band narrower, so that both show around a shared node.
			width = float64(narrowMargin) / wideMargin
		}
		outline := p.hull(b.Members)
		margin := min(p.bandMargin(), min(reachMax, p.reachLimit(b, outline))-p.Radius)
		if len(b.Members) > 1 && !b.OnlyHalos && margin >= p.bandMargin()*0.4 {
			outline.Reach = p.Radius + margin*width
			b.Strokes = []Stroke{outline}
			continue
		}
		if !shares {
			width = float64(haloMargin) / wideMargin
		}
		b.Strokes = p.halos(b, width)
	}
}

// HasOutline reports whether one shape surrounds several members.
func (b *Band) HasOutline() bool { return len(b.Strokes) == 1 && len(b.Strokes[0].Points) > 1 }

func (b *Band) has(index int) bool { return slices.Contains(b.Members, core.NodeID(index+1)) }

// Distance returns the distance from the band to a position, which is negative inside it.
func (b *Band) Distance(at Pixel) float64 {
	least := math.Inf(1)
	for _, s := range b.Strokes {
		least = min(least, s.distance(at))
	}
	return least
}

func (s Stroke) distance(at Pixel) float64 {
	least, isInside := math.Inf(1), len(s.Points) > 2
	for i := range s.Points {
		edge := s.edge(i)
		least = min(least, edge.distance(at))
		isInside = isInside && edge.side(at) >= 0
	}
	if isInside {
		return -least - s.Reach
	}
	return least - s.Reach
}

// edge returns the side of the polygon that starts at corner i.
func (s Stroke) edge(i int) Segment { return Segment{s.Points[i], s.Points[(i+1)%len(s.Points)]} }

// gap returns the distance between two polygons, ignoring their Reach. It is 0 if their sides cross.
func (s Stroke) gap(other Stroke) float64 {
	least := math.Inf(1)
	for i, own := range s.Points {
		for j, corner := range other.Points {
			if _, crosses := s.edge(i).Crossing(other.edge(j)); crosses {
				return 0
			}
			least = min(least, other.edge(j).distance(own), s.edge(i).distance(corner))
		}
	}
	return least
}

func (s Segment) distance(at Pixel) float64 {
	along := s.From.Direction(s.To)
	return at.Distance(s.From.Plus(along, min(max(at.Plus(s.From, -1).Dot(along), 0), s.length())))
}

// side is positive if a position is to the right of the segment, and negative if it is to the left.
func (s Segment) side(at Pixel) float64 {
	return s.To.Plus(s.From, -1).Right().Dot(at.Plus(s.From, -1))
}

// reachLimit returns the largest Reach at which polygon stays clear of the nodes that are not members of b.
func (p *Plan) reachLimit(b *Band, polygon Stroke) float64 {
	least := math.Inf(1)
	for i, node := range p.Nodes {
		if !b.has(i) {
			least = min(least, polygon.distance(node))
		}
	}
	return least - p.Radius - RimWidth - bandClearance*p.NodeScale()
}

// bandMargin returns how far a band reaches beyond its members if nothing is in the way.
func (p *Plan) bandMargin() float64 { return max(wideMargin*p.NodeScale(), 7) }

// halos returns a circle around each member. Each extends beyond its node by the available margin times width.
func (p *Plan) halos(b *Band, width float64) (halos []Stroke) {
	for _, at := range p.positions(b.Members) {
		margin := p.bandMargin()
		for _, other := range p.Nodes {
			if other != at {
				margin = min(margin, at.Distance(other)/2-p.Radius)
			}
		}
		halos = append(halos, Stroke{Points: []Pixel{at}, Reach: p.Radius + max(margin, RimWidth)*width})
	}
	return halos
}

// hull returns the smallest convex polygon around the centres of some nodes.
func (p *Plan) hull(ids []core.NodeID) Stroke { return Stroke{Points: convexHull(p.positions(ids))} }

func (p *Plan) positions(ids []core.NodeID) []Pixel {
	list := make([]Pixel, len(ids))
	for i, id := range ids {
		list[i] = p.Nodes[id-1]
	}
	return list
}

// convexHull returns the corners of the smallest convex polygon around some points, clockwise. It reorders the points.
func convexHull(points []Pixel) (hull []Pixel) {
	if len(points) < 2 {
		return points
	}
	slices.SortFunc(points, func(a, b Pixel) int { return cmp.Or(cmp.Compare(a.X, b.X), cmp.Compare(a.Y, b.Y)) })
	for range 2 { // the upper half, then the lower one
		start := len(hull)
		for _, at := range points {
			for len(hull) >= start+2 && (Segment{hull[len(hull)-2], hull[len(hull)-1]}).side(at) <= 1e-6 {
				hull = hull[:len(hull)-1]
			}
			hull = append(hull, at)
		}
		hull = hull[:len(hull)-1]
		slices.Reverse(points)
	}
	return hull
}

func centroid(points []Pixel) (centre Pixel) {
	for _, at := range points {
		centre = centre.Plus(at, 1/float64(len(points)))
	}
	return centre
}
