package stage

import (
	"math"
	"slices"

	"glassraft/core"
)

// Client is the layout of a client that sends a request to a node: its icon (Figure), an arrow and the arrow's label.
type Client struct {
	Figure, Label Box
	Arrow         Segment // from the figure to the node
}

// The client goes to the position with the lowest cost. Each unit of its arrow's length costs 1, and these penalties
// are added.
const (
	costLabelOffArrow = 130 // for a label that is not on the arrow
	costFromCorner    = 0.5 // for each unit between the figure and the nearest corner of the ring's box
	costAmongNodes    = 400 // for a figure or a label inside the ring
)

// PlaceClient finds a free position for a client near node id, preferably towards a corner of the ring's box. figure
// and label are the sizes of the client's icon and of its arrow's label.
func (p *Plan) PlaceClient(id core.NodeID, figure, label Size, obstacles []Box) (best Client, hasRoom bool) {
	const directions, shortest, longest, step, gap = 32, 24.0, 240, 18, 4
	node, ring, least := p.Nodes[id-1], p.hull(p.Order), math.Inf(1)
	ring.Reach = p.Radius / 2
	for length := shortest; length < min(longest, least); length += step {
		for i := range directions {
			y, x := math.Sincos(2 * math.Pi * float64(i) / directions)
			away := Pixel{-x, -y}
			tip := node.Plus(away, OuterRadius(p.Radius)+gap)
			c := Client{Arrow: Segment{tip.Plus(away, length), tip}}
			at := c.Arrow.From.Plus(away, figure.distanceToEdge(away)+gap)
			c.Figure = BoxAround(at, figure.Width, figure.Height)
			cost := length + costFromCorner*math.Hypot(min(at.X, p.Size.Width-at.X), min(at.Y, p.Size.Height-at.Y))
			if cost >= least || !p.isBoxClear(c.Figure, obstacles) || !p.isLineClear(c.Arrow, obstacles) {
				continue
			}
			isOnArrow, isPlaced := p.placeClientLabel(&c, label, obstacles)
			if !isOnArrow {
				cost += costLabelOffArrow
			}
			if ring.distance(at) < 0 || ring.distance(c.Label.Centre()) < 0 {
				cost += costAmongNodes
			}
			if isPlaced && cost < least-0.01 { // Don't let rounding errors break a tie.
				best, least, hasRoom = c, cost, true
			}
		}
	}
	return best, hasRoom
}

// distanceToEdge returns the distance from the centre of a box of this size to its edge, in a direction.
func (s Size) distanceToEdge(direction Pixel) float64 {
	return min(s.Width/math.Abs(direction.X), s.Height/math.Abs(direction.Y)) / 2
}

// placeClientLabel puts the label on the arrow if that is long enough, and otherwise above or below the figure.
func (p *Plan) placeClientLabel(c *Client, label Size, obstacles []Box) (isOnArrow, isPlaced bool) {
	const bareEnd = 18
	from, to := c.Arrow.From, c.Arrow.To
	c.Label = BoxAround(from.Towards(to, 0.5), label.Width, label.Height)
	isLongEnough := c.Arrow.length()/2 >= label.distanceToEdge(from.Direction(to))+bareEnd
	if isLongEnough && !c.Label.Overlaps(c.Figure) && p.isBoxClear(c.Label, obstacles) {
		return true, true
	}
	for _, y := range [...]float64{c.Figure.Top - label.Height*0.6, c.Figure.Bottom + label.Height*0.6} {
		c.Label = BoxAround(Pixel{c.Figure.Centre().X, y}, label.Width, label.Height)
		if !c.Arrow.Touches(c.Label) && p.isBoxClear(c.Label, obstacles) {
			return false, true
		}
	}
	return false, false
}

// isBoxClear reports whether a box lies where captions may go, and covers no node, wall or obstacle.
func (p *Plan) isBoxClear(box Box, obstacles []Box) bool {
	centres := p.captionCentres(Size{box.Right - box.Left, box.Bottom - box.Top})
	return centres.Distance(box.Centre()) == 0 && !slices.ContainsFunc(obstacles, box.Grown(4).Overlaps) && p.avoidsNodesAndWalls(box)
}

// isLineClear reports whether a line crosses no node, wall or obstacle.
func (p *Plan) isLineClear(line Segment, obstacles []Box) bool {
	crossesNode := func(node Pixel) bool { return line.Touches(BoxAround(node, 1.6*p.Radius, 1.6*p.Radius)) }
	crossesWall := func(wall Segment) bool {
		_, crosses := line.Crossing(wall)
		return crosses
	}
	return !slices.ContainsFunc(p.Nodes, crossesNode) && !slices.ContainsFunc(p.Walls, crossesWall) && !slices.ContainsFunc(obstacles, line.Touches)
}
