package stage

import (
	"math"
	"slices"

	"glassraft/core"
)

// A caption goes to the position with the lowest cost. Each unit of distance from its preferred position costs 1, and
// these penalties are added.
const (
	costOutsideBand   = 70  // it is outside its band
	costNearOtherBand = 150 // it would seem to describe the other band
	costBusy          = 170 // it covers one of Obstacles.Busy
	costCrossed       = 200 // its outline or a message crosses it, which is worse than being outside
	costPerUnitInRing = 10  // for each unit by which a count's caption extends into the ring
	costInsideRing    = 320 // caps the previous penalty, unless the band's outline crosses the caption
	costBehindWall    = 900 // a wall separates a count's caption from the node that counts
)

// PlaceCaptions positions the captions of bands. ShapeBands must have been called.
func (p *Plan) PlaceCaptions(bands []Band, avoid Obstacles) {
	avoid.Fixed = slices.Clip(avoid.Fixed)
	for i := range bands {
		bands[i].HasCaption = false
	}
	for i := range bands {
		b := &bands[i]
		switch {
		case p.HasRows():
			p.placeCaptionInRows(bands, i, avoid)
		case b.Counter != 0:
			p.placeCaptionOutsideRing(bands, i, avoid)
		case b.HasOutline():
			p.placeCaptionInOutline(bands, i, avoid)
		default:
			p.placeCaption(b, centroid(p.positions(b.Members)), avoid, func(at Pixel) float64 { return otherBandCost(bands, i, at) })
		}
		if b.HasCaption {
			avoid.Fixed = append(avoid.Fixed, b.Caption.Grown(8))
		}
	}
}

// placeCaptionOutsideRing puts a count's caption near the node that counts. The caption avoids the area that a band
// around all nodes would cover, so that it doesn't have to move as the count gains members.
func (p *Plan) placeCaptionOutsideRing(bands []Band, number int, avoid Obstacles) {
	b, ring := &bands[number], p.hull(p.Order)
	ring.Reach = p.Radius + p.bandMargin() + bandClearance
	counter, centre := p.Nodes[b.Counter-1], centroid(p.Nodes)
	p.placeCaption(b, counter, avoid, func(at Pixel) float64 {
		box := BoxAround(at, b.CaptionSize.Width, b.CaptionSize.Height)
		depth := max(-ring.distance(box.nearest(centre)), 0)
		for _, node := range p.Nodes {
			depth = max(depth, ring.Reach-box.Distance(node))
		}
		cost := depth * costPerUnitInRing
		if cost > costInsideRing && !b.rimCrosses(box.Grown(bandClearance)) {
			cost = costInsideRing + otherBandCost(bands, number, at)
		}
		if len(bands) == 2 && at.Distance(p.Nodes[bands[1-number].Counter-1]) < at.Distance(counter) {
			cost += costNearOtherBand
		}
		if p.IsBehindWall(box, b.Counter) {
			cost += costBehindWall
		}
		return cost
	})
}

// IsBehindWall reports whether a wall separates a node from any part of a box. If there is only one wall, it is treated
// as extending beyond both its ends.
func (p *Plan) IsBehindWall(box Box, id core.NodeID) bool {
	sight := Segment{p.Nodes[id-1], box.Centre()}
	return slices.ContainsFunc(p.Walls, func(wall Segment) bool {
		if len(p.Walls) == 1 {
			wall = Segment{wall.From.Towards(wall.To, -1), wall.From.Towards(wall.To, 2)}
		}
		_, crosses := sight.Crossing(wall)
		return crosses || wall.Touches(box)
	})
}

// rimCrosses reports whether a box lies partly inside the band, and partly outside.
func (b *Band) rimCrosses(box Box) bool {
	isInside := b.Distance(box.Centre()) < 0
	return slices.ContainsFunc([]Point{{0, 0}, {0, 1}, {1, 0}, {1, 1}}, func(corner Point) bool {
		return (b.Distance(box.At(corner)) < 0) != isInside
	})
}

// placeCaptionInOutline puts the caption between the members.
func (p *Plan) placeCaptionInOutline(bands []Band, number int, avoid Obstacles) {
	b := &bands[number]
	p.placeCaption(b, centroid(b.Strokes[0].Points), avoid, func(at Pixel) float64 {
		cost, half := otherBandCost(bands, number, at), Pixel{X: b.CaptionSize.Width / 2}
		for _, end := range []Pixel{at.Plus(half, -1), at.Plus(half, 1)} {
			if distance := b.Distance(end); distance > 0 {
				cost += costOutsideBand/2 + distance/2
			}
		}
		box := BoxAround(at, b.CaptionSize.Width, b.CaptionSize.Height)
		if b.rimCrosses(box) || slices.ContainsFunc(avoid.Busy, box.Overlaps) {
			cost += costCrossed
		}
		return cost
	})
}

// otherBandCost returns the penalty for centring the caption of bands[number] at a position on or near the other band.
func otherBandCost(bands []Band, number int, at Pixel) float64 {
	words, cost := bands[number].CaptionSize, 0.0
	for _, side := range []float64{-0.4, 0, 0.4} {
		if len(bands) == 2 && bands[1-number].Distance(at.Plus(Pixel{X: words.Width}, side)) < words.Height/2 {
			cost += costNearOtherBand / 3
		}
	}
	return cost
}

// placeCaption gives b's caption the cheapest position that it finds on growing circles around the preferred one.
// extraCost must not be negative.
func (p *Plan) placeCaption(b *Band, preferred Pixel, avoid Obstacles, extraCost func(Pixel) float64) {
	const step, directions, distanceMax = 12, 16, 420
	least, centres := math.Inf(1), p.captionCentres(b.CaptionSize)
	for distance := 0.0; distance < min(least, distanceMax); distance += step {
		for i := range directions {
			y, x := math.Sincos(-2 * math.Pi * float64(i) / directions)
			at := centres.nearest(preferred.Plus(Pixel{x, y}, distance))
			box := BoxAround(at, b.CaptionSize.Width, b.CaptionSize.Height)
			if cost := distance + avoid.cost(box); cost < least && p.avoidsNodesAndWalls(box) {
				if cost += extraCost(at); cost < least-0.01 { // Don't let rounding errors break a tie.
					least, b.Caption, b.HasCaption = cost, box, true
				}
			}
			if distance == 0 {
				break
			}
		}
	}
}

// captionCentres returns the area in which the centre of a caption of the given size may lie. The caption then stays
// within the picture, and clear of the table and the request strip.
func (p *Plan) captionCentres(words Size) Box {
	room := p.View.Grown(-8)
	room.Top = max(room.Top, p.RequestStrip.Bottom+6)
	if p.Table.X > p.Size.Width {
		room.Right = p.Size.Width
	} else if p.Table.Y > p.Size.Height {
		room.Bottom = p.Size.Height
	}
	return Box{room.Left + words.Width/2, room.Top + words.Height/2, room.Right - words.Width/2, room.Bottom - words.Height/2}
}

func (o Obstacles) cost(box Box) float64 {
	switch {
	case slices.ContainsFunc(o.Fixed, box.Overlaps):
		return math.Inf(1)
	case slices.ContainsFunc(o.Busy, box.Overlaps):
		return costBusy
	}
	return 0
}

func (p *Plan) avoidsNodesAndWalls(box Box) bool {
	isNear := func(node Pixel) bool { return box.Distance(node) < OuterRadius(p.Radius) }
	return !slices.ContainsFunc(p.Nodes, isNear) && !p.TouchesWall(box)
}

// LeftOfBands returns the x coordinate just to the left of the nodes and their bands, in rows.
func (p *Plan) LeftOfBands() float64 { return p.Nodes[0].X - p.Radius - p.bandMargin() - RimWidth - 3 }

// PlaceCaptionsBelowRows puts the captions side by side below the rows, under the nodes if there is room.
func (p *Plan) PlaceCaptionsBelowRows(bands []Band) {
	const gap = 12
	width := 0.0
	for _, b := range bands {
		width += b.CaptionSize.Width + gap
	}
	left := max(min(p.LeftOfBands(), p.View.Right-width), p.View.Left)
	lastNode := p.Nodes[p.Order[len(p.Order)-1]-1]
	for i := range bands {
		b := &bands[i]
		top := min(max(p.TableBottom, lastNode.Y+p.Radius+p.bandMargin()+RimWidth), p.View.Bottom-b.CaptionSize.Height)
		b.Caption = Box{left, top, left + b.CaptionSize.Width, top + b.CaptionSize.Height}
		b.HasCaption = b.Caption.Right <= p.View.Right
		left = b.Caption.Right + gap
	}
}

// placeCaptionInRows puts the caption to the left of a member, preferably a member that is not in the other band.
func (p *Plan) placeCaptionInRows(bands []Band, number int, avoid Obstacles) {
	b, least := &bands[number], math.Inf(1)
	x := p.LeftOfBands() - b.CaptionSize.Width/2
	// The offsets are in rows. Halfway between two rows, a caption can avoid their tags and messages.
	rows, offsets := b.Members, []float64{0, 0.5, -0.5}
	// A count may have no members yet, so also try the node that counts. Skip offset 0, because arrows start in that
	// node's row.
	if b.Counter != 0 {
		rows, offsets = append([]core.NodeID{b.Counter}, rows...), offsets[1:]
	}
	for _, offset := range offsets {
		for _, id := range rows {
			y := min(max(p.Nodes[id-1].Y+offset*p.Pitch, b.CaptionSize.Height/2), p.Size.Height-b.CaptionSize.Height/2)
			box, cost := BoxAround(Pixel{x, y}, b.CaptionSize.Width, b.CaptionSize.Height), 0.0
			for _, other := range avoid.Fixed {
				if shift := box.Right - other.Left + 3; box.Overlaps(other) {
					box.Left, box.Right, cost = box.Left-shift, box.Right-shift, cost+shift
				}
			}
			cost += avoid.cost(box)
			if len(bands) == 2 && bands[1-number].has(int(id-1)) {
				cost += costNearOtherBand
			}
			if offset != 0 && !p.hasMemberInRow(b, slices.Index(p.Order, id)+int(2*offset)) {
				cost += costOutsideBand
			}
			if cost < least && box.Inside(p.Size) && !p.TouchesWall(box) {
				least, b.Caption, b.HasCaption = cost, box, true
			}
		}
	}
}

func (p *Plan) hasMemberInRow(b *Band, row int) bool {
	return row >= 0 && row < len(p.Order) && slices.Contains(b.Members, p.Order[row])
}
