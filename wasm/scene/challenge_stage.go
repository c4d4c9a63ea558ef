package scene

import (
	"math"
	"strconv"

	"glassraft/core"
	"glassraft/wasm/app"
	game "glassraft/wasm/challenge"
)

// board is the canvas of the stage in a challenge.
type board struct {
	*canvas
	parked []parked // the messages on the stage
}

// boardOf returns the board of the current picture.
func boardOf(b *builder, m *app.Model) *board {
	return Shared(b, func() *board {
		c := canvasOf(b, m)
		return &board{c, parkMessages(&c.layout, m.Session.Frame)}
	})
}

// nodeExtras lets a node show its moves, and take the focus.
func nodeExtras(s *game.Mode, id core.NodeID) NodeExtras {
	return NodeExtras{
		Class: when(s.IsHighlighted(id), " playable"),
		Point: strconv.FormatUint(uint64(id), 10),
		Focus: when(s.Focus.Piece.Node == id, focusAt(s, game.FocusPiece)),
	}
}

// drawChallengeOverlay draws the top layer of the stage: the client, the celebration and the popovers.
func drawChallengeOverlay(page *builder, m *app.Model) {
	b, s := boardOf(page, m), m.Challenges.Mode()
	drawClient(b.canvas, m)
	if hasWon(s) {
		drawCelebration(b, m)
	}
	drawPopovers(b, m, s)
}

// drawCelebration draws sparks that fly from each running node, and a ring that stays around it.
func drawCelebration(b *board, m *app.Model) {
	const sparks = 16
	b.addGroup("celebration", nil, func() {
		b.add(RootOverlay, "celebration", "svg:g", "class", "celebration", "aria-hidden", "true", "data-testid", "challenge-celebration")
		for i, at := range b.layout.Nodes {
			if !m.Session.Frame.Nodes[i].Up {
				continue
			}
			key, radius := "celebration."+strconv.Itoa(i), b.layout.Radius+6
			b.add("celebration", key, "svg:g", "transform", moveTo(at))
			b.add(key, key+".ring", "svg:circle", "r", formatCoord(radius), "class", "halo")
			for j := range sparks {
				y, x := math.Sincos(2 * math.Pi * float64(j) / sparks)
				reach := radius * (1 + 0.2*float64(j%2))
				b.add(key, key+"."+strconv.Itoa(j), "svg:circle", "cx", formatCoord(x*reach), "cy", formatCoord(y*reach), "r", "3", "class", "spark "+termClass(uint64(j+1)))
			}
		}
	})
}
