package stage

import (
	"glassraft/core"
	"glassraft/core/view"
)

// On a phone, the ring unrolls into rows: the waiting messages, the node, and then its log. The stage lies over the table of logs,
// and column.css gives both the same rows.

// RowsMax is the greatest number of nodes that get a row each.
const RowsMax = 7

// These sizes are also in column.css.
const (
	rowsHead, rowsHeadWithClient = 22, 50  // the room above the first row
	rowsLeft, rowsLeftCrowded    = 148, 62 // the room to the left of the logs; from SeveralNodes on, messages are dots
)

// RowPlan returns the plan that has a row for each node.
func RowPlan(size Size, f *view.Frame, hasClient bool) *Plan {
	p := &Plan{Size: size, Radius: 21, WallScale: 0.4, division: newDivision(f)}
	top, left := float64(rowsHead), float64(rowsLeft)
	if hasClient {
		top, p.Client = rowsHeadWithClient, ClientPlace{Box{10, 2, 138, 48}, 1, true, 18, 28}
	}
	if len(f.Nodes) >= SeveralNodes {
		left, p.Radius = rowsLeftCrowded, 17
	}
	p.Pitch = (size.Height - top) / float64(max(len(f.Nodes), 1))
	for i := range f.Nodes {
		y := top + float64(i)*p.Pitch
		p.Nodes = append(p.Nodes, Pixel{left - p.Radius - 4, y + p.Pitch/2})
		if id := core.NodeID(i + 1); i > 0 && p.Divides(id-1, id) {
			p.Walls = append(p.Walls, Segment{Pixel{0, y}, Pixel{size.Width, y}})
		}
	}
	return p
}

// HasRows reports whether the plan is one of RowPlan.
func (p *Plan) HasRows() bool { return p.Pitch > 0 }
