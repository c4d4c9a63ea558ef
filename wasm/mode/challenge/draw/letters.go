package draw

import (
	"math"

	"glassraft/core"
	"glassraft/wasm/app"
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/picture/stage"
	stagedraw "glassraft/wasm/picture/stage/draw"
	"glassraft/wasm/ui"
)

// Once the user has used the keyboard, a piece on the stage shows the letter that plays its row's first move.

const (
	letterSize   = 14 // the font size
	letterRadius = 11
)

// letterOf returns the letter that a piece shows on the stage, or "".
func letterOf(m *app.Model, piece panels.Selection) string {
	s := m.Challenges.Mode()
	return ui.When(m.Window.HasKeyboard && !s.IsAtEarlierStop(), s.Letter(s.RowOf(piece)))
}

// nodeExtras makes a node and its row highlight each other. The class "playable" enlarges the node's clickable area to
// include its letter.
func nodeExtras(s *game.Mode, id core.NodeID) ui.NodeExtras {
	piece := panels.Selection{Node: id}
	class := ui.When(s.RowOf(piece).HasPiece(), " playable") + ui.When(s.Pointed == piece, " lit")
	return ui.NodeExtras{Class: class, Point: pieceName(piece)}
}

// nodeLetterPosition returns the centre of a node's letter, which is on the upper part of the node's outline and within
// the stage.
func nodeLetterPosition(l *stagedraw.Layout, id core.NodeID) stage.Pixel {
	node := l.NodePosition(id)
	towards := stage.Pixel{X: -1 / math.Sqrt2, Y: -1 / math.Sqrt2}
	switch {
	case l.HasRows(): // Messages wait to the left of the node, and its log is on the right.
		towards = stage.Pixel{X: -0.5, Y: -0.87}
	case node.X > l.NodePosition(1).X+l.Radius: // The node is on the ring's right side, so messages are to its left.
		towards.X = -towards.X
	}
	at := node.Plus(towards, stage.OuterRadius(l.Radius)+2)
	return stage.Pixel{X: max(at.X, letterRadius+1), Y: max(at.Y, letterRadius+1)}
}

// drawNodeLetters draws the nodes' letters. They are hidden from screen readers, which find them in the list of moves.
func drawNodeLetters(b *board, m *app.Model) {
	for i := range b.Layout.Nodes {
		piece := panels.Selection{Node: core.NodeID(i + 1)}
		if letter := letterOf(m, piece); letter != "" {
			key, at := "letter."+pieceName(piece), nodeLetterPosition(&b.Layout, piece.Node)
			b.AddGroup(key, [2]any{letter, at}, func() { drawLetter(b, ui.RootOverlay, key, letter, at) })
		}
	}
}

func drawLetter(b *board, parent, key, letter string, at stage.Pixel) {
	b.Add(parent, key, "svg:g", "class", "lettered", "aria-hidden", "true")
	b.Add(key, key+".disc", "svg:circle", "cx", ui.Coord(at.X), "cy", ui.Coord(at.Y), "r", ui.Coord(letterRadius))
	// The leading space separates the letter from the message's label when the page is read as plain text.
	b.Label(key, key+".letter", " "+letter, at.Plus(stage.Pixel{Y: 0.36}, letterSize), letterSize, "")
}
