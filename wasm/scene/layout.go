package scene

import (
	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/stage"
)

// canvas is the builder of the parts that draw the stage, with what they share.
type canvas struct {
	*builder
	layout  layout
	flights []flight // the messages on the stage, in the order of their groups
}

// canvasOf returns the canvas of the current picture.
func canvasOf(b *builder, m *app.Model) *canvas {
	return Shared(b, func() *canvas { return &canvas{builder: b, layout: newLayout(m, b.Look.Topics.Clients)} })
}

// layout holds what all parts of the stage are drawn from.
type layout struct {
	*stage.Plan
	showsClient bool
	cut         [core.NodesMax + 1]uint32 // for each sender, a bit for each receiver that it can't reach
}

func newLayout(m *app.Model, withClient bool) layout {
	l := layout{Plan: m.Stage.Plan(), showsClient: withClient && m.Stage.Plan().Client.Rows > 0}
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
