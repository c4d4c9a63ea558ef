package stage

import "math"

// RadiusMax is the radius of a node that has all the room it needs, in CSS pixels.
const RadiusMax = 48

const radiusMin = 3

// The numbers of nodes from which the stage shows less of each node and message.
const (
	SeveralNodes = 6
	ManyNodes    = 10
)

// OuterRadius returns the radius of a node including the ring that marks it as selected.
func OuterRadius(radius float64) float64 { return radius * 1.14 }

// ring is the arrangement of a number of nodes, and of the client, on a stage.
type ring struct {
	size   Size
	count  int
	radius float64 // the radius of each node
	centre Pixel
	orbit  float64 // the distance of the nodes from the centre
	client ClientPlace
}

// ClientPlace is the room for the client, in the upper left corner.
type ClientPlace struct {
	Box
	Rows    int  // how many requests fit; 0 if there is no room for a client
	Compact bool // the client has smaller type
	// The heights of the client's name and of each request, including the gap above it.
	HeadHeight, RowHeight float64
}

// clientPlaces are the sizes of the client, from the best to the smallest.
var clientPlaces = []ClientPlace{
	{Box{24, 6, 210, 137}, 3, false, 26, 35},
	{Box{10, 4, 138, 106}, 3, true, 18, 28},
	{Box{10, 4, 138, 78}, 2, true, 18, 28},
	{Box{10, 4, 138, 50}, 1, true, 18, 28},
}

// proportions returns the largest radius of a node, and the least and the greatest orbit as multiples of the radius. The
// least one leaves room for a wall between neighbours.
func proportions(count int) (radius, tightest, widest float64) {
	halfGap := math.Sin(math.Pi / float64(max(count, 2))) // half the distance between neighbours, for an orbit of 1
	switch {
	case count <= 1:
		return RadiusMax, 0, 0
	case count <= 3:
		return RadiusMax, 2.7, 3.6
	case count < SeveralNodes:
		return RadiusMax, 3.3, 4.2
	case count < ManyNodes:
		return 40, max(3.3, 1.45/halfGap), 6
	}
	return 20, 1.27 / halfGap, 14
}

// newRing returns the ring with the largest nodes. If there is a client, it gives up a little of their size to make room for it.
func newRing(size Size, count int, hasClient bool) ring {
	radius, tightest, widest := proportions(count)
	r := ring{size: size, count: count, radius: radius, orbit: radius * tightest}
	for r.radius > radiusMin && !r.fits() {
		r.radius -= 0.5
		r.orbit = r.radius * tightest
	}
	for wider := r; wider.fits() && wider.orbit <= r.radius*widest; wider.orbit += 2 {
		r.orbit = wider.orbit
	}
	if !hasClient {
		r.centre, _ = r.centres()
		return r
	}
	for _, client := range clientPlaces {
		for orbit := r.orbit; orbit >= max(r.orbit*0.9, r.radius*tightest); orbit -= 4 {
			if placed, ok := (ring{size: size, count: count, radius: r.radius, orbit: orbit}).beside(client); ok {
				return placed
			}
		}
	}
	for scale := 0.97; scale > 0.7; scale -= 0.03 {
		smaller := ring{size: size, count: count, radius: r.radius * scale, orbit: r.orbit * scale}
		if placed, ok := smaller.beside(clientPlaces[len(clientPlaces)-1]); ok {
			return placed
		}
	}
	r.centre, _ = r.centres()
	return r
}

// extent returns how far the nodes and the network's disc reach from the centre.
func (r ring) extent() (side, above, below float64) {
	reach := OuterRadius(r.radius) + min(max(r.size.Height-340, 8)/8, 12) // A high stage can afford a margin.
	side, below = r.orbit, r.orbit
	for seat := range r.count {
		p := r.direction(float64(seat))
		side, below = max(side, p.X*r.orbit+reach), max(below, p.Y*r.orbit+reach)
	}
	return side, r.orbit + reach, below
}

func (r ring) fits() bool {
	side, above, below := r.extent()
	return 2*side <= r.size.Width && above+below <= r.size.Height
}

// centres returns the centre of a ring in the middle of the stage, and of one in its lower right corner.
func (r ring) centres() (middle, corner Pixel) {
	side, above, below := r.extent()
	middle = Pixel{r.size.Width / 2, (r.size.Height + above - below) / 2}
	corner = Pixel{r.size.Width - side, r.size.Height - below}
	return middle, corner
}

// beside returns the ring as close to the middle as the client allows, or false if they don't both fit. The ring moves
// to the right first, and then down.
func (r ring) beside(client ClientPlace) (ring, bool) {
	const steps = 16.0
	middle, corner := r.centres()
	r.client = client
	for step := 0.0; step <= 2*steps; step++ {
		r.centre = Pixel{middle.Towards(corner, min(step/steps, 1)).X, middle.Towards(corner, max(step/steps-1, 0)).Y}
		free := client.Inside(r.size) && client.Distance(r.centre) >= r.orbit*0.95
		for seat := 0; free && seat < r.count; seat++ {
			free = client.Distance(r.position(seat)) >= OuterRadius(r.radius)+2
		}
		if free {
			return r, true
		}
	}
	return r, false
}

// direction returns the direction from the centre to a seat, or to a place between two. Seat 0 is at the top, and the
// others follow clockwise.
func (r ring) direction(seat float64) Pixel {
	sin, cos := math.Sincos(2 * math.Pi * seat / float64(max(r.count, 1)))
	return Pixel{sin, -cos}
}

func (r ring) position(seat int) Pixel { return r.centre.Plus(r.direction(float64(seat)), r.orbit) }

// clamp returns the nearest place at which the whole node is inside the stage.
func (r ring) clamp(p Point) Point {
	reach := OuterRadius(r.radius) + 1
	x, y := reach/r.size.Width, reach/r.size.Height
	return Point{min(max(p.X, x), 1-x), min(max(p.Y, y), 1-y)}
}
