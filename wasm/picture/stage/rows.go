package stage

import (
	"slices"

	"glassraft/core"
)

// Rows holds the sizes for the layout in which each node is to the left of its row of the table. Messages and the
// captions of history bands go further left. Package table computes these sizes.
type Rows struct {
	Scale   float64
	Left    float64 // the room to the left of the nodes
	Radius  float64 // the radius of each node
	Clients float64 // the room for simulated clients, to the right of the nodes
	First   float64 // the distance from the table's top to the centre of the first node
	Pitch   float64 // the distance from one node to the next
	Table   Size
	Foot    float64 // the height of the empty space at the table's bottom, for a line of captions
}

// RowsGap is the gap between the nodes and the table, which leaves room for a band's outline.
const RowsGap = 12

// SideWallGap is the gap between a node and the wall to its left (see Plan.IsWalledIn).
const SideWallGap = 10

// Width returns the width of everything to the left of the table.
func (r Rows) Width() float64 { return r.Left + 2*r.Radius + r.Clients + RowsGap }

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

// newRowPlan returns a plan with a row for each node. emptyRows is the number of rows at the bottom that are reserved
// for nodes that will be added later.
func newRowPlan(a arrangement, order []core.NodeID, d partition, emptyRows int) *Plan {
	r := a.rows
	p := &Plan{
		Scale:        a.scale,
		View:         a.view,
		RequestStrip: a.strip,
		Table:        a.table,
		Size:         a.ring,
		Nodes:        make([]Pixel, len(order)),
		Radius:       r.Radius,
		Pitch:        r.Pitch,
		TableBottom:  a.table.Y + r.Table.Height - r.Foot - float64(emptyRows)*r.Pitch,
		Order:        order,
		WallScale:    0.4,
		partition:    d,
	}
	first := Pixel{r.Left + r.Radius, a.table.Y + r.First}
	left, right := 0.0, a.table.X+r.Table.Width
	if slices.ContainsFunc(order, p.IsWalledIn) {
		left = r.Left - SideWallGap
	}
	for row, id := range order {
		at := first.Plus(Pixel{Y: r.Pitch}, float64(row))
		p.Nodes[id-1] = at
		top := at.Y - r.Pitch/2
		if row > 0 && p.Divides(order[row-1], id) {
			p.Walls = append(p.Walls, Segment{Pixel{left, top}, Pixel{right, top}})
		}
		if p.IsWalledIn(id) {
			p.Walls = append(p.Walls, Segment{Pixel{left, max(top, 0)}, Pixel{left, top + r.Pitch}})
		}
	}
	return p
}

// IsWalledIn reports whether a node's row needs a wall on its left, because it isn't in the group whose rows are
// scattered.
//
// For example, if S2 is cut off from S1 and S3, full-width walls above and below S2 would seem to separate S1 from S3
// too. So the walls enclose S2 instead, and leave a passage on the left.
func (p *Plan) IsWalledIn(id core.NodeID) bool {
	scattered := p.partition.scatteredGroups(p.Order)
	return len(scattered) > 0 && p.partition.groupOf[id] != scattered[0]
}

// HasRows reports whether the nodes are in rows rather than on the ring.
func (p *Plan) HasRows() bool { return p.Pitch > 0 }
