package stage

import (
	"math"
	"slices"
)

// A caption goes to the place that costs least. Each pixel of distance from its home costs 1.
const (
	costOutside = 70  // of its band
	costInRival = 150 // where it would seem to describe the other band
	costBusy    = 170 // in the way of a message
)

// placeCaptionInOutline puts the caption between the members.
func (p *Plan) placeCaptionInOutline(bands []Band, number int, avoid Obstacles) {
	b := &bands[number]
	p.placeCaption(b, centroid(b.Strokes[0].Points), avoid, func(at Pixel) float64 {
		cost, half := rivalCost(bands, number, at), Pixel{X: b.Words.Width / 2}
		for _, end := range []Pixel{at.Plus(half, -1), at.Plus(half, 1)} {
			if distance := b.Distance(end); distance > 0 {
				cost += costOutside/2 + distance/2
			}
		}
		for _, offset := range []float64{-b.Words.Height / 2, b.Words.Height / 2} {
			if b.Distance(at.Plus(Pixel{Y: 1}, offset))*b.Distance(at.Plus(Pixel{Y: -1}, offset)) < 0 {
				cost += costOutside / 2 // The rim would run through the words.
			}
		}
		return cost
	})
}

func rivalCost(bands []Band, number int, at Pixel) float64 {
	words, cost := bands[number].Words, 0.0
	for _, side := range []float64{-0.4, 0, 0.4} {
		if len(bands) == 2 && bands[1-number].Distance(at.Plus(Pixel{X: words.Width}, side)) < words.Height/2 {
			cost += costInRival / 3
		}
	}
	return cost
}

// placeCaption searches in growing circles around the caption's home, and reports whether it found room. extraCost must not be
// negative, and is infinite for a place that won't do.
func (p *Plan) placeCaption(b *Band, home Pixel, avoid Obstacles, extraCost func(Pixel) float64) bool {
	const step, directions, distanceMax = 12, 16, 260
	least := math.Inf(1)
	for distance := 0.0; distance < min(least, distanceMax); distance += step {
		for i := range directions {
			y, x := math.Sincos(2 * math.Pi * float64(i) / directions)
			at := home.Plus(Pixel{x, y}, distance)
			box := BoxAround(at, b.Words.Width, b.Words.Height)
			if cost := distance + avoid.cost(box); cost < least && p.hasRoomForWords(box) {
				if cost += extraCost(at); cost < least {
					least, b.Caption, b.HasCaption = cost, box, true
				}
			}
			if distance == 0 {
				break
			}
		}
	}
	return b.HasCaption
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

func (p *Plan) hasRoomForWords(box Box) bool {
	isNear := func(node Pixel) bool { return box.Distance(node) < OuterRadius(p.Radius) }
	return box.Inside(p.Size) && !slices.ContainsFunc(p.Nodes, isNear) && !p.TouchesWall(box)
}

// LeftOfBands returns where the room to the left of the rows' nodes and bands ends. PlaceBands must have shaped the bands.
func (p *Plan) LeftOfBands(bands []Band) float64 {
	x := p.Nodes[0].X - p.Radius
	for i := range bands {
		x = min(x, p.Nodes[0].X-p.Radius-p.margin(i)-RimWidth)
		if len(bands[i].Strokes) > 1 {
			x = min(x, p.railX(i)-railReach-RimWidth)
		}
	}
	return x - 3
}

// placeCaptionInRows puts the caption to the left of a member, if possible of one that is not in the other band.
func (p *Plan) placeCaptionInRows(bands []Band, number int, avoid Obstacles) {
	b, least := &bands[number], math.Inf(1)
	x := p.LeftOfBands(bands) - b.Words.Width/2
	for _, offset := range []float64{0, 0.5, -0.5} { // Between two rows, it passes their tags and messages.
		for _, id := range b.Members {
			y := min(max(p.Nodes[id-1].Y+offset*p.Pitch, b.Words.Height/2), p.Size.Height-b.Words.Height/2)
			box, cost := BoxAround(Pixel{x, y}, b.Words.Width, b.Words.Height), 0.0
			for _, other := range avoid.Fixed {
				if shift := box.Right - other.Left + 3; box.Overlaps(other) {
					box.Left, box.Right, cost = box.Left-shift, box.Right-shift, cost+shift
				}
			}
			cost += avoid.cost(box)
			if len(bands) == 2 && bands[1-number].has(int(id-1)) {
				cost += costInRival
			}
			if offset != 0 && !p.hasMemberInRow(b, slices.Index(p.Order, id)+int(2*offset)) {
				cost += costOutside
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
