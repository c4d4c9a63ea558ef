package stage

import "math"

// Pixel is a position on the stage, or a vector. Despite the name, it is measured in units. Y grows downwards.
type Pixel struct{ X, Y float64 }

// Plus returns p + offset*times.
func (p Pixel) Plus(offset Pixel, times float64) Pixel {
	return Pixel{p.X + offset.X*times, p.Y + offset.Y*times}
}

// Distance returns the distance to another position.
func (p Pixel) Distance(q Pixel) float64 {
	dx, dy := q.X-p.X, q.Y-p.Y
	return math.Sqrt(dx*dx + dy*dy)
}

// Direction returns the vector of length 1 that points from p to q.
func (p Pixel) Direction(q Pixel) Pixel {
	d := p.Distance(q)
	if d == 0 {
		return Pixel{X: 1}
	}
	return Pixel{(q.X - p.X) / d, (q.Y - p.Y) / d}
}

// Towards interpolates between p (fraction 0) and q (fraction 1).
func (p Pixel) Towards(q Pixel, fraction float64) Pixel { return p.Plus(q.Plus(p, -1), fraction) }

// Right returns the vector rotated 90° clockwise.
func (p Pixel) Right() Pixel { return Pixel{-p.Y, p.X} }

// Dot returns the dot product of two vectors.
func (p Pixel) Dot(q Pixel) float64 { return p.X*q.X + p.Y*q.Y }

// Box is a rectangle on the stage.
type Box struct{ Left, Top, Right, Bottom float64 }

// BoxAround returns the box with a centre and a size.
func BoxAround(p Pixel, width, height float64) Box {
	return Box{p.X - width/2, p.Y - height/2, p.X + width/2, p.Y + height/2}
}

// Overlaps reports whether two boxes overlap.
func (a Box) Overlaps(b Box) bool {
	return a.Left < b.Right && b.Left < a.Right && a.Top < b.Bottom && b.Top < a.Bottom
}

// Distance returns the distance to a position; 0 if it is inside the box.
func (a Box) Distance(p Pixel) float64 { return p.Distance(a.nearest(p)) }

// nearest returns the position in the box that is closest to p.
func (a Box) nearest(p Pixel) Pixel {
	return Pixel{min(max(p.X, a.Left), a.Right), min(max(p.Y, a.Top), a.Bottom)}
}

// At returns the position of a point, whose coordinates are fractions of the box.
func (a Box) At(p Point) Pixel {
	return Pixel{a.Left + p.X*(a.Right-a.Left), a.Top + p.Y*(a.Bottom-a.Top)}
}

// pointOf is the inverse of At.
func (a Box) pointOf(p Pixel) Point {
	return Point{(p.X - a.Left) / (a.Right - a.Left), (p.Y - a.Top) / (a.Bottom - a.Top)}
}

// Inside reports whether the whole box is on a stage of this size.
func (a Box) Inside(size Size) bool {
	return a.Left >= 0 && a.Top >= 0 && a.Right <= size.Width && a.Bottom <= size.Height
}

// Segment is a straight line between two positions.
type Segment struct{ From, To Pixel }

// Crossing reports whether o crosses s and, if so, at what fraction of the length of s.
func (s Segment) Crossing(o Segment) (fraction float64, crosses bool) {
	along, other, between := s.To.Plus(s.From, -1), o.To.Plus(o.From, -1), o.From.Plus(s.From, -1)
	area := along.Dot(other.Right())
	if area == 0 {
		return 0, false
	}
	fraction, onOther := between.Dot(other.Right())/area, between.Dot(along.Right())/area
	return fraction, fraction >= 0 && fraction <= 1 && onOther >= -1e-6 && onOther <= 1+1e-6
}

// clip returns the part of the segment in which a position's dot product with normal is at most limit. If there is no
// such part, the result has no length.
func (s Segment) clip(normal Pixel, limit float64) Segment {
	from, to := s.From.Dot(normal)-limit, s.To.Dot(normal)-limit
	switch {
	case from > 0 && to > 0:
		s.To = s.From
	case from > 0:
		s.From = s.From.Towards(s.To, from/(from-to))
	case to > 0:
		s.To = s.From.Towards(s.To, from/(from-to))
	}
	return s
}

// ClipTo returns the part of the segment inside a box.
func (s Segment) ClipTo(b Box) Segment {
	return s.clip(Pixel{X: -1}, -b.Left).
		clip(Pixel{Y: -1}, -b.Top).
		clip(Pixel{X: 1}, b.Right).
		clip(Pixel{Y: 1}, b.Bottom)
}

// Touches reports whether the segment runs through a box.
func (s Segment) Touches(b Box) bool { return s.ClipTo(b).length() > 0 }

func (s Segment) length() float64 { return s.From.Distance(s.To) }

// Grown returns the box with a margin on every side.
func (a Box) Grown(margin float64) Box {
	return Box{a.Left - margin, a.Top - margin, a.Right + margin, a.Bottom + margin}
}

// Centre returns the middle of the box.
func (a Box) Centre() Pixel { return Pixel{(a.Left + a.Right) / 2, (a.Top + a.Bottom) / 2} }
