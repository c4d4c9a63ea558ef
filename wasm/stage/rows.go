package stage

import "glassraft/core"

// Rows is the ring, unrolled: each node stands to the left of its row of the table. Further left are the bands' rail, their
// captions and the messages that wait. The table decides these sizes.
type Rows struct {
	Scale  float64
	Left   float64 // the room to the left of the nodes
	Radius float64 // the radius of each node
	First  float64 // the distance from the table's top to the centre of the first node
	Pitch  float64 // the distance from one node to the next
	Table  Size
}

// RowsGap is the room between the nodes and the table, into which a band reaches.
const RowsGap = 12

// Width returns the width of everything to the left of the table.
func (r Rows) Width() float64 { return r.Left + 2*r.Radius + RowsGap }

// arrange centres the rows in a picture.
func (r Rows) arrange(size Size) arrangement {
	width, height := size.Width/r.Scale, size.Height/r.Scale
	left := (r.Width() + r.Table.Width - width) / 2
	return arrangement{
		scale: r.Scale,
		view:  Box{left, 0, left + width, height},
		ring:  Size{r.Width(), height},
		table: Pixel{r.Width(), (height - r.Table.Height) / 2},
		rows:  r,
	}
}

// newRowPlan returns the plan that has a row for each node.
func newRowPlan(a arrangement, nodes int, d division) *Plan {
	r := a.rows
	p := &Plan{Size: a.ring, Scale: a.scale, View: a.view, Table: a.table, Radius: r.Radius, Pitch: r.Pitch, WallScale: 0.4, division: d}
	first := Pixel{r.Left + r.Radius, a.table.Y + r.First}
	for i := range nodes {
		at := first.Plus(Pixel{Y: r.Pitch}, float64(i))
		p.Nodes = append(p.Nodes, at)
		if id := core.NodeID(i + 1); i > 0 && p.Divides(id-1, id) {
			y := at.Y - r.Pitch/2
			p.Walls = append(p.Walls, Segment{Pixel{0, y}, Pixel{a.table.X + r.Table.Width, y}})
		}
	}
	return p
}

// HasRows reports whether the ring is unrolled.
func (p *Plan) HasRows() bool { return p.Pitch > 0 }
