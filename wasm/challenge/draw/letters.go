package draw

import (
	"math"

	"glassraft/core"
	"glassraft/wasm/app"
	game "glassraft/wasm/challenge"
	"glassraft/wasm/panels"
	"glassraft/wasm/stage"
	stagedraw "glassraft/wasm/stage/draw"
	"glassraft/wasm/ui"
)

// A node or a message that has a move gets a dashed outline, and the letter of its row.

const (
	letterSize   = 14 // of the type
	letterRadius = 11
	letterRoom   = 20 // what a letter adds to the width of a message
	outlineGap   = 4  // between a message and its outline
)

// letterClass returns the class of a piece's outline and letter.
func letterClass(m *app.Model, s *game.Mode, piece panels.Selection) string {
	return "lettered" + ui.When(m.Panels.Selection == piece, " chosen") + ui.When(s.Pointed == piece, " lit")
}

// nodeExtras lets a node highlight its row. The class makes the node's target large enough to hold its letter.
func nodeExtras(s *game.Mode, id core.NodeID) ui.NodeExtras {
	piece := panels.Selection{Node: id}
	return ui.NodeExtras{Class: ui.When(s.RowOf(piece).Letter != "", " playable"), Point: pieceName(piece)}
}

// nodeOutlineRadius returns the radius of the outline around a node.
func nodeOutlineRadius(l *stagedraw.Layout) float64 { return l.Radius*1.1 + 2 }

// nodeLetterPlace returns the centre of a node's letter, on the upper part of its outline and within the stage.
func nodeLetterPlace(l *stagedraw.Layout, id core.NodeID) stage.Pixel {
	node := l.NodePosition(id)
	towards := stage.Pixel{X: -1 / math.Sqrt2, Y: -1 / math.Sqrt2}
	switch {
	case l.HasRows(): // Messages wait to the left of the node, and its log is on the right.
		towards = stage.Pixel{X: -0.5, Y: -0.87}
	case node.X > l.NodePosition(1).X+l.Radius: // The ring's messages are to the left of this node.
		towards.X = -towards.X
	}
	at := node.Plus(towards, nodeOutlineRadius(l)+2)
	return stage.Pixel{X: max(at.X, letterRadius+1), Y: max(at.Y, letterRadius+1)}
}

// drawNodeLetters marks the nodes that have a move. Screen readers find the letters in the list.
func drawNodeLetters(b *board, m *app.Model, s *game.Mode) {
	l := &b.Layout
	for _, row := range s.Rows {
		if !l.HasNode(row.Piece.Node) {
			continue
		}
		name, class := pieceName(row.Piece), letterClass(m, s, row.Piece)
		key, node, at := "letter."+name, l.NodePosition(row.Piece.Node), nodeLetterPlace(l, row.Piece.Node)
		b.AddGroup(key, [5]any{row.Letter, class, node, at, l.Radius}, func() {
			b.Add(ui.RootOverlay, key, "svg:g", "class", class, "aria-hidden", "true", "data-testid", key)
			b.Add(key, key+".outline", "svg:circle", "cx", ui.Coord(node.X), "cy", ui.Coord(node.Y), "r", ui.Coord(nodeOutlineRadius(l)),
				"class", "around")
			drawLetterDisc(b, key, row.Letter, at)
		})
	}
}

func drawLetterDisc(b *board, parent, letter string, at stage.Pixel) {
	b.Add(parent, parent+".disc", "svg:circle", "cx", ui.Coord(at.X), "cy", ui.Coord(at.Y), "r", ui.Coord(letterRadius), "class", "disc")
	drawLetter(b, parent, letter, at)
}

func drawLetter(b *board, parent, letter string, at stage.Pixel) {
	size := float64(letterSize)
	if len(letter) > 1 {
		size = 12
	}
	// The space keeps the letter apart from a message's words when the text is read without its layout.
	b.Label(parent, parent+".letter", letter+" ", at.Plus(stage.Pixel{Y: 0.36}, size), size, "")
}

// withLetter returns the shape that a message's pill takes together with its outline and its letter, if it has one.
func withLetter(pill stagedraw.Pill, letter string) stagedraw.Pill {
	if letter != "" {
		pill.Width += letterRoom + 2*outlineGap
		pill.Height += 2 * outlineGap
		pill.Corner += outlineGap
	}
	return pill
}

// drawMessageLetter draws the outline and the letter of a message, around the origin. A dot is only its letter.
func drawMessageLetter(b *board, parent, class string, p *parked) {
	key := b.Add(parent, parent+".lettered", "svg:g", "class", class)
	if p.isDot {
		drawLetterDisc(b, key, p.letter, stage.Pixel{})
		return
	}
	outline := withLetter(p.pill, p.letter)
	b.RoundedBox(key, key+".outline", "plate", stage.BoxAround(stage.Pixel{}, outline.Width, outline.Height), outline.Corner)
	drawLetter(b, key, p.letter, stage.Pixel{X: (letterRoom-outline.Width)/2 + outlineGap - 1})
}
