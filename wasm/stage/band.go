package stage

import (
	"cmp"
	"math"
	"slices"

	"glassraft/core"
)

// Band is the shape that surrounds some nodes, with the place of its caption.
type Band struct {
	Members    []core.NodeID
	IsMajority bool
	Words      Size // the size of the caption

	// PlaceBands sets the other fields.
	Strokes    []Stroke // the band is their union
	Caption    Box
	HasCaption bool // there is room for the caption
}

// Stroke is the area within a distance of a line.
type Stroke struct {
	Points []Pixel
	Reach  float64
	Closed bool // the points are the corners of a convex polygon, clockwise, and the area includes its inside
}

// Obstacles are the things that the caption of a band must not cover, besides nodes and walls.
type Obstacles struct {
	Fixed []Box
	Busy  []Box // where messages need room; a caption goes there only if it has no other place nearby
}

// RimWidth is the width of the line around a majority. It lies outside the band's strokes.
const RimWidth = 2

// These are the sizes of a band around nodes of RadiusMax.
const (
	wideMargin, narrowMargin = 15, 9 // how far it reaches beyond its members
	bandClearance            = 5     // how far it stays from other nodes
	neckReach                = 14
)

// PlaceBands gives up to two bands their shapes. No band touches a node outside it, unless that node was dragged against a member.
// The first band is the wider one, so that both can be seen around a node that is in both.
func (p *Plan) PlaceBands(bands []Band, avoid Obstacles) {
	for i := range bands {
		b := &bands[i]
		if p.HasRows() {
			b.Strokes = p.railStrokes(b, i)
		} else {
			b.Strokes = p.outline(b, i)
		}
	}
	if len(bands) == 2 && !p.HasRows() && wouldCross(&bands[0], &bands[1]) {
		bands[0].Strokes, bands[1].Strokes = nil, nil
	}
	avoid.Fixed = slices.Clip(avoid.Fixed)
	for i := range bands {
		b := &bands[i]
		switch {
		case p.HasRows():
			p.placeCaptionInRows(bands, i, avoid)
		case b.Strokes == nil:
			p.splitIntoParts(bands, i, avoid)
		default:
			p.placeCaptionInOutline(bands, i, avoid)
		}
		if b.HasCaption {
			avoid.Fixed = append(avoid.Fixed, b.Caption.Grown(8))
		}
	}
}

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
	least, isInside := math.Inf(1), s.Closed && len(s.Points) > 2
	for i := range s.Points {
		edge := s.edge(i)
		least = min(least, edge.distance(at))
		isInside = isInside && edge.turn(at) >= 0
	}
	if isInside {
		return -least - s.Reach
	}
	return least - s.Reach
}

// edge returns the line that starts at a point. The last one of an open stroke has no length.
func (s Stroke) edge(i int) Segment {
	if s.Closed {
		return Segment{s.Points[i], s.Points[(i+1)%len(s.Points)]}
	}
	return Segment{s.Points[i], s.Points[min(i+1, len(s.Points)-1)]}
}

func (s Segment) distance(at Pixel) float64 {
	along := s.From.Direction(s.To)
	return at.Distance(s.From.Plus(along, min(max(at.Plus(s.From, -1).Dot(along), 0), s.length())))
}

// turn is positive if a position is to the right of the segment, and negative if it is to the left.
func (s Segment) turn(at Pixel) float64 {
	return s.To.Plus(s.From, -1).Right().Dot(at.Plus(s.From, -1))
}

// room returns the greatest reach with which a line keeps clear of the nodes outside a band.
func (p *Plan) room(b *Band, line Stroke) float64 {
	line.Reach = 0
	least := math.Inf(1)
	for i, node := range p.Nodes {
		if !b.has(i) {
			least = min(least, line.distance(node))
		}
	}
	return least - p.Radius - RimWidth - bandClearance*p.NodeScale()
}

// margin returns how far a band reaches beyond its members if nothing is in the way.
func (p *Plan) margin(number int) float64 {
	if number == 0 {
		return max(wideMargin*p.NodeScale(), 6)
	}
	return max(narrowMargin*p.NodeScale(), 3)
}

// outline returns one stroke around all members, or nil if that would touch another node.
func (p *Plan) outline(b *Band, number int) []Stroke {
	s := Stroke{Points: convexHull(p.positions(b.Members)), Closed: true}
	s.Reach = min(p.Radius+p.margin(number), p.room(b, s))
	if s.Reach < p.Radius+p.margin(1)*2/3 {
		return nil
	}
	return []Stroke{s}
}

func (p *Plan) positions(ids []core.NodeID) []Pixel {
	list := make([]Pixel, len(ids))
	for i, id := range ids {
		list[i] = p.Nodes[id-1]
	}
	return list
}

// convexHull returns the corners of the smallest convex polygon around two or more points, clockwise. It reorders the points.
func convexHull(points []Pixel) (hull []Pixel) {
	slices.SortFunc(points, func(a, b Pixel) int { return cmp.Or(cmp.Compare(a.X, b.X), cmp.Compare(a.Y, b.Y)) })
	for range 2 { // the upper half, then the lower one
		start := len(hull)
		for _, at := range points {
			for len(hull) >= start+2 && (Segment{hull[len(hull)-2], hull[len(hull)-1]}).turn(at) <= 1e-6 {
				hull = hull[:len(hull)-1]
			}
			hull = append(hull, at)
		}
		hull = hull[:len(hull)-1]
		slices.Reverse(points)
	}
	return hull
}

// wouldCross reports whether the outlines of two bands cross although they share no node.
func wouldCross(a, b *Band) bool {
	shares := slices.ContainsFunc(a.Members, func(id core.NodeID) bool { return slices.Contains(b.Members, id) })
	if shares || a.Strokes == nil || b.Strokes == nil {
		return false
	}
	for i := range a.Strokes[0].Points {
		for j := range b.Strokes[0].Points {
			if _, crosses := a.Strokes[0].edge(i).Crossing(b.Strokes[0].edge(j)); crosses {
				return true
			}
		}
	}
	return false
}

func centroid(points []Pixel) (centre Pixel) {
	for _, at := range points {
		centre = centre.Plus(at, 1/float64(len(points)))
	}
	return centre
}
