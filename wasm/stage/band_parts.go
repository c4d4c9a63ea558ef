package stage

import (
	"cmp"
	"math"
	"slices"
)

// This file has the bands that fall into parts. Neighbours share a part, and necks join the parts.

// splitIntoParts shapes a band on a ring. Its necks meet at the caption.
func (p *Plan) splitIntoParts(bands []Band, number int, avoid Obstacles) {
	const padding = 8
	b, centre := &bands[number], centroid(p.Nodes)
	parts := p.parts(b, number, p.clockwise(centre), true)
	home := centre
	if len(bands) > 1 || len(p.Walls) > 0 { // Each keeps to its own side.
		home = centre.Towards(centroid(p.positions(b.Members)), 0.8)
	}
	plate := func(at Pixel) Stroke {
		half := Pixel{X: max(b.Words.Width-b.Words.Height/2, 0) / 2}
		return Stroke{Points: []Pixel{at.Plus(half, -1), at.Plus(half, 1)}, Reach: b.Words.Height/2 + padding}
	}
	isWithin := func(at Pixel) bool { // A caption that fits into a part needs no plate.
		inner, s := Band{Strokes: parts}, plate(at)
		return max(inner.Distance(s.Points[0]), inner.Distance(s.Points[1])) < -b.Words.Height/2
	}
	cost := func(at Pixel) float64 {
		s := plate(at)
		switch {
		case p.necks(b, parts, at) == nil, !isWithin(at) && p.room(b, s) < s.Reach:
			return math.Inf(1)
		case len(parts) == 1 && !isWithin(at):
			return rivalCost(bands, number, at) + 2*costOutside
		}
		return rivalCost(bands, number, at)
	}
	hub := centre
	if p.placeCaption(b, home, avoid, cost) {
		hub = b.Caption.Centre()
		if !isWithin(hub) {
			b.Strokes = append(b.Strokes, plate(hub))
		}
	} else {
		p.placeCaption(b, centre, avoid, func(Pixel) float64 { return 0 })
	}
	b.Strokes = slices.Concat(parts, p.necks(b, parts, hub), b.Strokes)
}

// clockwise returns the indexes of the nodes in their order around a position.
func (p *Plan) clockwise(centre Pixel) []int {
	order, angles := make([]int, len(p.Nodes)), make([]float64, len(p.Nodes))
	for i, at := range p.Nodes {
		order[i], angles[i] = i, math.Atan2(at.Y-centre.Y, at.X-centre.X)
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(angles[a], angles[b]) })
	return order
}

// parts returns a stroke for each run of members that follow each other in an order of all nodes.
func (p *Plan) parts(b *Band, number int, order []int, wraps bool) (parts []Stroke) {
	if outsider := slices.IndexFunc(order, func(i int) bool { return !b.has(i) }); wraps && outsider > 0 {
		order = slices.Concat(order[outsider:], order[:outsider])
	}
	for place, i := range order {
		if !b.has(i) {
			continue
		}
		at := p.Nodes[i]
		follows := place > 0 && b.has(order[place-1])
		if follows && p.room(b, Stroke{Points: []Pixel{p.Nodes[order[place-1]], at}}) >= p.Radius/2 {
			last := &parts[len(parts)-1]
			last.Points = append(last.Points, at)
		} else {
			parts = append(parts, Stroke{Points: []Pixel{at}})
		}
	}
	for i := range parts {
		room := p.room(b, parts[i]) - float64(number)*RimWidth
		parts[i].Reach = max(min(p.Radius+p.margin(number), room), 1)
	}
	return parts
}

// necks returns a stroke from each part to a hub. It returns nil if a node is in the way of one.
func (p *Plan) necks(b *Band, parts []Stroke, hub Pixel) (necks []Stroke) {
	widest := max(neckReach*p.NodeScale(), 3)
	for _, part := range parts {
		var best Stroke
		count := len(part.Points)
		middle := part.Points[(count-1)/2].Towards(part.Points[count/2], 0.5)
		for i := -1; i < count && best.Reach < widest; i++ {
			neck := Stroke{Points: []Pixel{middle, hub}}
			if i >= 0 {
				neck.Points[0] = part.Points[i]
			}
			if neck.Reach = min(widest, p.room(b, neck)); neck.Reach > best.Reach {
				best = neck
			}
		}
		if best.Reach < 1 {
			return nil
		}
		necks = append(necks, best)
	}
	return necks
}

// The rail of a band in rows runs down the left side of the nodes. That of the second band lies further out.
const railReach, railPitch = 3, 13

func (p *Plan) railX(number int) float64 {
	return p.Nodes[0].X - p.Radius - p.margin(0) - railPitch*(float64(number)+0.6)
}

// railStrokes shapes a band in rows.
func (p *Plan) railStrokes(b *Band, number int) []Stroke {
	order := make([]int, len(p.Nodes))
	for row, id := range p.Order {
		order[row] = int(id - 1)
	}
	parts := p.parts(b, number, order, false)
	if len(parts) == 1 {
		return parts
	}
	strokes, rail := parts, Stroke{Reach: railReach}
	for _, part := range parts {
		root := centroid(part.Points)
		joint := Pixel{p.railX(number), root.Y}
		rail.Points = append(rail.Points, joint)
		strokes = append(strokes, Stroke{Points: []Pixel{joint, root}, Reach: railReach})
	}
	return append(strokes, rail)
}
