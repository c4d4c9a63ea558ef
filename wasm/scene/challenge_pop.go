package scene

import (
	"math"
	"strconv"
	"strings"
	"unicode/utf8"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/app/challenge"
	"glassraft/wasm/app/panels"
	"glassraft/wasm/app/stage"
)

// A pop is the box beside a node or a message of a challenge, with its moves and its details.

// The sizes in a pop, in CSS pixels.
const (
	popPadding     = 6
	popRowWidthMax = 290
	popLineHeight  = 16
	popGap         = 8 // between the pop and its node or message
	// The widths of an average letter on a button and in the details.
	popLetterWidth, popSmallLetterWidth = 7.7, 6.5
	// On a stage below this width, buttons look as high as their targets are.
	phoneStageWidth = 480
)

// drawPops draws the pop of the chosen node or message, and that of the one that is pointed at.
func drawPops(b *builder, m *app.Model, s *game.Mode) {
	drawPop(b, m, s, m.Panels.Selection)
	if s.Pointed != m.Panels.Selection {
		drawPop(b, m, s, s.Pointed)
	}
}

func drawPop(b *builder, m *app.Model, s *game.Mode, piece panels.Selection) {
	l := &b.layout
	var owner stage.Box
	var name, title string
	obstacles := make([]stage.Box, 0, len(l.Nodes)+len(b.parked))
	for i, at := range l.Nodes {
		obstacles = append(obstacles, stage.BoxAround(at, 1.8*l.Radius, 1.8*l.Radius))
		if piece.Node == core.NodeID(i+1) {
			owner, name, title = stage.BoxAround(at, 2.12*l.Radius, 2.12*l.Radius), strconv.Itoa(i+1), piece.Node.String()
		}
	}
	for _, p := range b.parked {
		obstacles = append(obstacles, stage.BoxAround(p.at, p.pill.width, p.pill.height))
		if piece.Message == p.message.ID {
			owner, name, title = stage.BoxAround(p.at, p.pill.width+8, p.pill.height+8), p.message.Name, p.message.Description()
		}
	}
	if name == "" {
		return
	}
	moves, details := s.MovesOf(piece), m.Challenges.Details(piece)
	if len(moves) == 0 && len(s.Moves) > 0 {
		details = append(details, "no move here now")
	}
	height := 34.0
	if l.Size.Width < phoneStageWidth {
		height = touchSize
	}
	buttons, size := arrangeButtons(moves, height)
	top := size.Height
	for _, line := range details {
		size.Width = max(size.Width, float64(utf8.RuneCountInString(line))*popSmallLetterWidth+3*popPadding)
		size.Height += popLineHeight
	}
	size.Height += popPadding
	box, tip := placePop(owner, size, l.Size, obstacles)

	key := "pop." + name
	// The pop stays open while the pointer is on any way to it. This area lies below all nodes and messages, so they take over.
	b.addGroup(key+".reach", nil, func() {
		b.add(RootLinks, key+".reach", "svg:g", "data-point", name)
		drawRoundedBox(b, key+".reach", key+".reach.box", "target", stage.Box{
			Left: min(box.Left, owner.Left) - popGap, Top: min(box.Top, owner.Top) - popGap,
			Right: max(box.Right, owner.Right) + popGap, Bottom: max(box.Bottom, owner.Bottom) + popGap,
		}, 0)
	})
	b.addGroup(key, nil, func() {
		b.add(RootOverlay, key, "svg:g", "class", "pop", "role", "group", "aria-label", "Moves: "+title, "data-point", name, "data-testid", "challenge-pop")
		// In the gap, the bridge also keeps other nodes and messages from taking over.
		foot := stage.Pixel{X: min(max(tip.X, box.Left), box.Right), Y: min(max(tip.Y, box.Top), box.Bottom)}
		across := foot.Direction(tip).Right()
		b.add(key, key+".bridge", "svg:path", "d", pathThrough(foot.Plus(across, -60), tip.Plus(across, -24), tip.Plus(across, 24), foot.Plus(across, 60)), "class", "bridge")
		drawRoundedBox(b, key, key+".box", "frame", box, 12)
		base := foot.Plus(foot.Direction(tip), -1)
		b.add(key, key+".beak", "svg:path", "d", pathThrough(base.Plus(across, -7), foot.Plus(foot.Direction(tip), 6), base.Plus(across, 7)), "class", "frame")
		for i, move := range moves {
			at := stage.Pixel{X: box.Left + size.Width/2 + (buttons[i].Left+buttons[i].Right)/2, Y: box.Top + (buttons[i].Top+buttons[i].Bottom)/2}
			focus := when(i == 0 && s.Focus.Piece == piece && m.Panels.Selection == piece, focusAt(s, game.FocusMoves))
			drawPopButton(b, key, move, at, stage.Size{Width: buttons[i].Right - buttons[i].Left, Height: height}, focus)
		}
		for i, line := range details {
			b.text(key, key+".line."+strconv.Itoa(i), "svg:text", line, "x", formatCoord(box.Left+size.Width/2), "y", formatCoord(box.Top+top+float64(i)*popLineHeight+11), "class", "detail")
		}
	})
}

// moveIcon returns the icon of a usual move, or "".
func moveIcon(move challenge.Move) string {
	switch verb, _, _ := strings.Cut(move.Text, " "); verb {
	case "deliver":
		return iconArrow
	case "drop":
		return iconCross
	case "campaign":
		return iconClock
	case "crash", "restart":
		return iconPower
	}
	return ""
}

// arrangeButtons returns the boxes of the moves' buttons in rows, each centred on x = 0, and the size of a pop that has only these.
func arrangeButtons(moves []challenge.Move, height float64) (boxes []stage.Box, size stage.Size) {
	size.Height = popPadding
	for len(boxes) < len(moves) {
		first, x := len(boxes), 0.0
		for _, move := range moves[first:] {
			width := float64(utf8.RuneCountInString(move.Label+usesLeft(move)))*popLetterWidth + 22
			if moveIcon(move) != "" {
				width += 20
			}
			if x > 0 && x+width > popRowWidthMax {
				break
			}
			boxes = append(boxes, stage.Box{Left: x, Top: size.Height, Right: x + width, Bottom: size.Height + height})
			x += width + popPadding
		}
		for i := first; i < len(boxes); i++ {
			boxes[i].Left -= (x - popPadding) / 2
			boxes[i].Right -= (x - popPadding) / 2
		}
		size = stage.Size{Width: max(size.Width, x+popPadding), Height: size.Height + height + popPadding}
	}
	return boxes, size
}

// placePop returns the box of a pop on the side of its owner where it hides the least, and the point of the owner that it points to.
func placePop(owner stage.Box, size, room stage.Size, obstacles []stage.Box) (best stage.Box, tip stage.Pixel) {
	centre := stage.Pixel{X: (owner.Left + owner.Right) / 2, Y: (owner.Top + owner.Bottom) / 2}
	shared := func(a, b stage.Box) float64 {
		return max(min(a.Right, b.Right)-max(a.Left, b.Left), 0) * max(min(a.Bottom, b.Bottom)-max(a.Top, b.Top), 0)
	}
	least := math.Inf(1)
	for i, side := range []stage.Pixel{{Y: 1}, {Y: -1}, {X: 1}, {X: -1}} {
		edge := stage.Pixel{X: centre.X + side.X*(owner.Right-centre.X), Y: centre.Y + side.Y*(owner.Bottom-centre.Y)}
		for _, slide := range []float64{0, -1, 1} { // It may also slide along that side, as far as its beak allows.
			at := stage.Pixel{X: edge.X + side.X*(popGap+size.Width/2) + side.Y*slide*(size.Width/2-24), Y: edge.Y + side.Y*(popGap+size.Height/2) + side.X*slide*max(size.Height/2-24, 0)}
			at.X = max(min(at.X, room.Width-size.Width/2-2), size.Width/2+2)
			at.Y = max(min(at.Y, room.Height-size.Height/2-2), size.Height/2+2)
			box := stage.BoxAround(at, size.Width, size.Height)
			cost := 50*shared(box, owner) + 60*float64(i) + 200*math.Abs(slide)
			for _, other := range obstacles {
				cost += 3000 * shared(box, other) / shared(other, other)
			}
			if cost < least {
				least, best, tip = cost, box, edge
			}
		}
	}
	return best, tip
}

func drawPopButton(b *builder, parent string, move challenge.Move, at stage.Pixel, size stage.Size, focus string) {
	icon, shift := moveIcon(move), 0.0
	key := b.add(parent, parent+"."+move.Text, "svg:g", "class", "move"+when(icon == iconArrow, " primary"), "transform", moveTo(at), "role", "button", "tabindex", "0",
		"data-act", string(action.MakeMove), "data-arg", move.Text, "data-testid", "challenge-move", "data-focus", focus)
	drawRoundedBox(b, key, key+".target", "target", stage.BoxAround(stage.Pixel{}, size.Width+popPadding, size.Height+popPadding), 0)
	drawRoundedBox(b, key, key+".face", "face", stage.BoxAround(stage.Pixel{}, size.Width, size.Height), 8)
	if icon != "" {
		shift = 10
		b.add(key, key+".icon", "svg:path", "d", icon, "transform", moveTo(stage.Pixel{X: 10 - size.Width/2, Y: -8}), "class", "sign")
	}
	b.text(key, key+".label", "svg:text", move.Label+usesLeft(move), "x", formatCoord(shift), "y", "5")
}
