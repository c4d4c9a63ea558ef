package stage

import "math"

// The radius of a node on the stage, in CSS pixels.
const (
	radiusMax = 46
	radiusMin = 5
	// RadiusForLabels is the smallest radius at which a node has room for more than its name.
	RadiusForLabels = 25
)

// OuterRadius returns the radius of a node including its timer.
func OuterRadius(radius float64) float64 { return radius + min(10, radius/2) }

// aspectRatios are the ratios of width to height that a ring can have. The first is the
// roundest; the others leave more room for labels.
var aspectRatios = []float64{1.35, 1.8, 2.4}

// ring is the arrangement of a number of nodes on a stage.
type ring struct {
	size        Size
	count       int
	radius      float64 // the radius of each node
	aspectRatio float64 // the ratio of width to height
}

// newRing returns the ring with the largest nodes, and prefers one with readable labels.
func newRing(size Size, count int) ring {
	around := math.Pi * (size.Width + size.Height) / 2
	var best ring
	for _, wide := range aspectRatios {
		r := ring{size, count, min(radiusMax, around/float64(max(count, 5))/4.1, min(size.Width, size.Height)/8), wide}
		for r.radius > radiusMin && !r.hasGap(gapMin) || r.radius > radiusLarge && !r.hasGap(gapLarge) {
			r.radius = max(r.radius-0.5, radiusMin)
		}
		for r.radius >= RadiusForLabels && !r.labelsReadable() {
			r.radius -= 0.5 // Shrink until the labels are readable or the nodes are too small to have any.
		}
		if r.radius > best.radius*1.08 || r.labelsReadable() && !best.labelsReadable() {
			best = r
		}
	}
	return best
}

// margins returns how far the centre of a node must be from the edges of the stage. Labels
// are outside the ring, above or below their nodes, and votes are above them.
func (r ring) margins() (side, top, bottom float64) {
	reach := OuterRadius(r.radius)
	if r.radius < RadiusForLabels {
		return reach + 12, reach + 12, reach + 2
	}
	return reach + 34, reach + 46, reach + 34
}

func (r ring) position(i int) Point {
	if r.count == 1 {
		return Point{0.5, 0.5}
	}
	side, top, bottom := r.margins()
	ry := (r.size.Height - top - bottom) / 2
	rx := min(r.size.Width/2-side, ry*r.aspectRatio) // even on a very wide stage it must look like a ring
	angle := 2 * math.Pi * float64(i) / float64(r.count)
	return Point{0.5 + rx*math.Sin(angle)/r.size.Width, (top + ry - ry*math.Cos(angle)) / r.size.Height}
}

// The gap between two nodes, in CSS pixels. Large nodes leave room for votes, and for the mark on a link that is cut.
const (
	gapMin      = 2
	gapLarge    = 14
	radiusLarge = 32
)

func (r ring) hasGap(gap float64) bool {
	return r.allPairs(func(dx, dy float64) bool { return math.Hypot(dx, dy) >= 2*OuterRadius(r.radius)+gap })
}

// labelsReadable reports whether no node covers the label of another one.
func (r ring) labelsReadable() bool {
	return r.radius >= RadiusForLabels && r.allPairs(func(dx, dy float64) bool { return !r.coversLabel(dx, dy) })
}

// allPairs reports whether every pair of nodes matches the predicate. dx is how far the first
// node is to the right of the second. out is how far it is from the second in the
// direction of the second's label: up in the upper half, down in the lower.
func (r ring) allPairs(holds func(dx, out float64) bool) bool {
	for i := range r.count {
		for j := range r.count {
			p, o := r.position(i), r.position(j)
			out := (p.Y - o.Y) * r.size.Height
			if LabelIsAbove(o) {
				out = -out
			}
			if i != j && !holds((p.X-o.X)*r.size.Width, out) {
				return false
			}
		}
	}
	return true
}

// LabelIsAbove reports whether the label of a node at this place is above the node.
func LabelIsAbove(p Point) bool { return p.Y < 0.499 }

// The size of a label, in CSS pixels: its width to each side of the node's centre, and its height.
const (
	labelHalfWidth = 38
	labelHeight    = 43
	// ManyNodes is the smallest cluster size that gets short labels.
	ManyNodes           = 7
	shortLabelHalfWidth = 28
)

// coversLabel reports whether a node covers the label of another one, given the offsets that allPairs passes to its predicate.
func (r ring) coversLabel(dx, dy float64) bool {
	wide := float64(labelHalfWidth)
	if r.count >= ManyNodes {
		wide = shortLabelHalfWidth
	}
	dx = max(math.Abs(dx)-wide, 0)
	dy -= min(max(dy, r.radius), r.radius+labelHeight)
	return math.Hypot(dx, dy) < OuterRadius(r.radius)
}

// clamp returns the nearest place at which the whole node is inside the stage.
func (r ring) clamp(p Point) Point {
	_, top, bottom := r.margins()
	side := top / r.size.Width
	return Point{
		min(max(p.X, side), 1-side),
		min(max(p.Y, top/r.size.Height), 1-bottom/r.size.Height),
	}
}
