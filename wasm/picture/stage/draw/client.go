package draw

import (
	"glassraft/core"
	"glassraft/wasm/picture/stage"
)

// ClientScale returns the factor for the sizes of the client and its words.
func (l *Layout) ClientScale() float64 { return l.textScale() }

// SeatClient finds room for the client of a node, and keeps the messages' words away from it.
func (l *Layout) SeatClient(node core.NodeID, figure, label stage.Size) (c stage.Client, hasRoom bool) {
	if c, hasRoom = l.PlaceClient(node, figure, label, l.obstacles); hasRoom {
		l.obstacles = append(l.obstacles, c.Figure, c.Label)
	}
	return c, hasRoom
}
