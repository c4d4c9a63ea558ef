package draw

import (
	"glassraft/core"
	"glassraft/wasm/picture/stage"
)

// ClientScale returns the factor for the sizes of the client and its words.
func (l *Layout) ClientScale() float64 { return l.wordScale() }

// SeatClient finds room for the client of a node, and keeps the messages' words away from it.
func (l *Layout) SeatClient(node core.NodeID, figure, label stage.Size) (c stage.Client, hasRoom bool) {
	if c, hasRoom = l.PlaceClient(node, figure, label, l.taken); hasRoom {
		l.taken = append(l.taken, c.Figure, c.Label)
	}
	return c, hasRoom
}
