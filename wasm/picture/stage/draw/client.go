package draw

import (
	"glassraft/core"
	"glassraft/wasm/picture/stage"
)

// ClientScale returns the scale factor for the client's icon and label.
func (l *Layout) ClientScale() float64 { return l.textScale() }

// SeatClient finds a position for the client of a node, and reserves that space so that no pill covers it.
func (l *Layout) SeatClient(node core.NodeID, figure, label stage.Size) (c stage.Client, hasRoom bool) {
	if c, hasRoom = l.PlaceClient(node, figure, label, l.obstacles); hasRoom {
		l.obstacles = append(l.obstacles, c.Figure, c.Label)
	}
	return c, hasRoom
}
