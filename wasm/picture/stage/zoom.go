package stage

import "glassraft/wasm/app/action"

// Zoom is the visible part of the stage: its upper left corner, as fractions of the whole
// stage, and the magnification. The zero value shows everything.
type Zoom struct{ X, Y, Factor float64 }

// ZoomMax is the largest Factor.
const ZoomMax = 6

// ToStage converts a point in the visible part to a point on the whole stage.
func (z Zoom) ToStage(p Point) Point {
	f := max(z.Factor, 1)
	return Point{z.X + p.X/f, z.Y + p.Y/f}
}

// ScaledAt returns the zoom after magnifying by a factor. The given point does not move.
func (z Zoom) ScaledAt(at Point, factor float64) Zoom {
	fixed := z.ToStage(at)
	f := min(max(max(z.Factor, 1)*factor, 1), ZoomMax)
	return Zoom{fixed.X - at.X/f, fixed.Y - at.Y/f, f}.clamped()
}

// Panned returns the zoom after dragging the stage by fractions of its visible width and height.
func (z Zoom) Panned(by Point) Zoom {
	f := max(z.Factor, 1)
	return Zoom{z.X - by.X/f, z.Y - by.Y/f, z.Factor}.clamped()
}

// clamped keeps the visible part inside the stage.
func (z Zoom) clamped() Zoom {
	room := 1 - 1/max(z.Factor, 1)
	return Zoom{min(max(z.X, 0), room), min(max(z.Y, 0), room), z.Factor}
}

// ZoomAt magnifies the stage by a factor. The given point does not move.
func (m *Model) ZoomAt(at Point, factor float64) { m.Zoom = m.Zoom.ScaledAt(at, factor) }

// Pan drags the stage by a fraction of its visible width and height.
func (m *Model) Pan(by Point) { m.Zoom = m.Zoom.Panned(by) }

// Actions returns the actions that zoom the stage.
func (m *Model) Actions() []action.Action {
	return []action.Action{
		{
			ID: action.ZoomIn, Label: "Zoom in", Key: "]", Help: "Zoom in on the nodes",
			Enabled: func() bool { return m.Zoom.Factor < ZoomMax },
			Do:      action.Simple(func() { m.ZoomAt(Point{X: 0.5, Y: 0.5}, 1.4) }),
		},
		{
			ID: action.ZoomOut, Label: "Zoom out", Key: "[", Help: "Zoom out",
			Enabled: func() bool { return m.Zoom.Factor > 1 },
			Do:      action.Simple(func() { m.ZoomAt(Point{X: 0.5, Y: 0.5}, 1/1.4) }),
		},
		{
			ID: action.FitStage, Label: "Fit the stage", Key: "0", Help: "Show all nodes, each in its original place",
			Do: action.Simple(m.Fit),
		},
	}
}
