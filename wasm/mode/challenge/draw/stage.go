package draw

import (
	"math"
	"strconv"

	"glassraft/wasm/app"
	stagedraw "glassraft/wasm/picture/stage/draw"
	"glassraft/wasm/ui"
)

// board is the canvas of the stage in a challenge.
type board struct {
	*stagedraw.Canvas
	parked []parked // the messages on the stage
}

// boardOf returns the board of the current picture, which all layers of the stage share.
func boardOf(b *ui.Builder, m *app.Model) *board {
	return ui.Shared(b, func() *board {
		c := stagedraw.CanvasOf(b, m)
		return &board{c, parkMessages(&c.Layout, m, m.Session.Frame)}
	})
}

// drawChallengeOverlay draws the top layer of the stage: the celebration and the nodes' letters.
func drawChallengeOverlay(page *ui.Builder, m *app.Model) {
	b, s := boardOf(page, m), m.Challenges.Mode()
	if hasWon(s) {
		drawCelebration(b, m)
	}
	drawNodeLetters(b, m)
}

// drawCelebration draws sparks that fly from each running node, and a circle that stays around the node.
func drawCelebration(b *board, m *app.Model) {
	const sparks = 16
	b.AddGroup("celebration", nil, func() {
		b.Add(ui.RootLinks, "celebration", "svg:g", "class", "celebration", "aria-hidden", "true", "data-testid", "challenge-celebration")
		for i, at := range b.Layout.Nodes {
			if !m.Session.Frame.Nodes[i].Up {
				continue
			}
			key, radius := "celebration."+strconv.Itoa(i), b.Layout.Radius+6
			b.Add("celebration", key, "svg:g", "transform", ui.MoveTo(at))
			b.Add(key, key+".ring", "svg:circle", "r", ui.Coord(radius), "class", "halo")
			for j := range sparks {
				y, x := math.Sincos(2 * math.Pi * float64(j) / sparks)
				reach := radius * (1 + 0.2*float64(j%2))
				b.Add(key, key+"."+strconv.Itoa(j), "svg:circle",
					"cx", ui.Coord(x*reach),
					"cy", ui.Coord(y*reach),
					"r", "3",
					"class", "spark "+ui.TermClass(uint64(j+1)))
			}
		}
	})
}
