package scene

import (
	"math"
	"strconv"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/stage"
)

type point struct{ x, y float64 }

// layout holds what all parts of the stage are drawn from.
type layout struct {
	*stage.Plan
	showsClient bool
	cut         [core.NodesMax + 1]uint32 // for each sender, a bit for each receiver that it can't reach
}

func newLayout(m *app.Model) layout {
	l := layout{Plan: m.Stage.Plan(), showsClient: partsToShow(m).client && m.Stage.Plan().Client.Rows > 0}
	for _, link := range m.Session.Frame.Links {
		if link.Cut {
			l.cut[link.From] |= 1 << link.To
		}
	}
	return l
}

func (l *layout) nodePosition(id core.NodeID) stage.Pixel { return l.Nodes[id-1] }

func (l *layout) hasNode(id core.NodeID) bool { return id > 0 && int(id) <= len(l.Nodes) }

func (l *layout) isCut(from, to core.NodeID) bool { return l.cut[from]&(1<<to) != 0 }

// nodeScale returns the size of the nodes as a fraction of their full size.
func (l *layout) nodeScale() float64 { return l.Radius / stage.RadiusMax }

// moveTo returns the transform that moves a shape to a position.
func moveTo(p stage.Pixel) string { return translate(point{p.X, p.Y}) }

// scaleBy returns a transform to append to another one.
func scaleBy(factor float64) string { return " scale(" + strconv.FormatFloat(factor, 'f', 3, 64) + ")" }

// turnTo returns a transform to append to another one. It turns the x axis into a direction.
func turnTo(direction stage.Pixel) string {
	return " rotate(" + formatCoord(math.Atan2(direction.Y, direction.X)*180/math.Pi) + ")"
}

// pathThrough returns the path data of straight lines through the positions.
func pathThrough(positions ...stage.Pixel) string {
	var d []byte
	for i, p := range positions {
		d = appendCoord(append(d, "ML"[min(i, 1)]), p.X)
		d = appendCoord(append(d, ' '), p.Y)
	}
	return string(d)
}

// drawRoundedBox draws a rectangle with round corners.
func drawRoundedBox(b *builder, parent, key, class string, box stage.Box, corner float64) {
	b.add(parent, key, "svg:rect", "x", formatCoord(box.Left), "y", formatCoord(box.Top), "width", formatCoord(box.Right-box.Left),
		"height", formatCoord(box.Bottom-box.Top), "rx", formatCoord(corner), "class", class)
}
