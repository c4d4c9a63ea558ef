package stage

import (
	"math"
	"slices"

	"glassraft/core"
)

// seatGap is the distance between the centres of two simulated clients, as a multiple of their radius.
const seatGap = 2.12

// SeatClients returns the centres of count simulated clients beside node id, and their radius. That is less than radiusMax
// only if so many wouldn't fit. If the node has no room at all, there are fewer seats than clients.
func (p *Plan) SeatClients(id core.NodeID, count int, radiusMax float64, obstacles []Box) (seats []Pixel, radius float64) {
	for radius = radiusMax; ; radius *= 0.88 {
		if p.HasRows() {
			seats = p.seatsInRow(id, count, radius)
		} else {
			seats = p.seatsOutsideRing(id, count, radius, obstacles)
		}
		if len(seats) == count || radius < 2 {
			return seats, radius
		}
	}
}

// seatsInRow returns up to count seats between a node and its row of the table, where no message or tag goes.
func (p *Plan) seatsInRow(id core.NodeID, count int, radius float64) (seats []Pixel) {
	node, step := p.Nodes[id-1], seatGap*radius
	left := node.X + p.Radius + p.bandMargin() + RimWidth
	lines := min(int((p.Pitch-WallWidth*p.WallScale)/step), 1+int(float64(count)*step/(p.Table.X-left)))
	for i := range min(count, lines*int((p.Table.X-left)/step)) {
		seats = append(seats, Pixel{left + step*(float64(i/lines)+0.5), node.Y + step*(float64(i%lines)-float64(lines-1)/2)})
	}
	return seats
}

// seatsOutsideRing returns up to count seats in arcs around a node, starting on its outer side. They keep clear of the
// messages' lanes and of the node's halo, and stay on its side of any wall.
func (p *Plan) seatsOutsideRing(id core.NodeID, count int, radius float64, obstacles []Box) (seats []Pixel) {
	const arcsMax = 3
	node, lanes, step := p.Nodes[id-1], p.hull(p.Order), seatGap*radius
	outwards, room := centroid(p.Nodes).Direction(node), p.captionCentres(Size{2 * radius, 2 * radius}).Grown(5)
	isFree := func(at Pixel) bool {
		isNear := func(other Pixel) bool { return other != node && at.Distance(other) < at.Distance(node)+step }
		isCovered := func(box Box) bool { return box.Distance(at) < radius+1 }
		return room.Distance(at) == 0 && lanes.distance(at) > radius+p.Radius/3 && !slices.ContainsFunc(p.Nodes, isNear) &&
			!slices.ContainsFunc(obstacles, isCovered) && !p.IsBehindWall(BoxAround(at, step, step).Grown(WallWidth*p.WallScale/2), id)
	}
	for arc := range arcsMax {
		distance := p.Radius + p.bandMargin() + radius + float64(arc)*step
		places := int(2 * math.Pi * distance / step)
		for i := 0; i < places && len(seats) < count; i++ {
			turn := (i + 1) / 2 * (i%2*2 - 1) // 0, 1, -1, 2, -2, ...
			sin, cos := math.Sincos(2 * math.Pi * float64(turn) / float64(places))
			if at := node.Plus(outwards, distance*cos).Plus(outwards.Right(), distance*sin); isFree(at) {
				seats = append(seats, at)
			}
		}
	}
	return seats
}
