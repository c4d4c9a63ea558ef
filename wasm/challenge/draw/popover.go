package draw

import (
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/challenge"
	"glassraft/wasm/panels"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// A popover is the box beside a node or a message of a challenge, with its moves and its details.

// The sizes in a popover, in CSS pixels.
const (
	popoverPadding     = 6
	popoverRowWidthMax = 290
	popoverLineHeight  = 16
	popoverGap         = 8 // between the popover and its node or message
	// The widths of an average letter on a button and in the details.
	popoverLetterWidth, popoverSmallLetterWidth = 7.7, 6.5
	// On a stage below this width, buttons look as high as their targets are.
	phoneStageWidth = 480
)

// drawPopovers draws the popover of the chosen node or message, and that of the one that is pointed at.
func drawPopovers(b *board, m *app.Model, s *game.Mode) {
	drawPopover(b, m, s, m.Panels.Selection)
	if s.Pointed != m.Panels.Selection {
		drawPopover(b, m, s, s.Pointed)
	}
}

func drawPopover(b *board, m *app.Model, s *game.Mode, piece panels.Selection) {
	l := &b.Layout
	var owner stage.Box
	var name, title string
	obstacles := make([]stage.Box, 0, len(l.Nodes)+len(b.parked))
	for i, at := range l.Nodes {
		obstacles = append(obstacles, stage.BoxAround(at, 1.8*l.Radius, 1.8*l.Radius))
		if piece.Node == core.NodeID(i+1) {
			owner = stage.BoxAround(at, 2.12*l.Radius, 2.12*l.Radius)
			name, title = strconv.Itoa(i+1), piece.Node.String()
		}
	}
	for _, p := range b.parked {
		obstacles = append(obstacles, stage.BoxAround(p.at, p.pill.Width, p.pill.Height))
		if piece.Message == p.message.ID {
			owner = stage.BoxAround(p.at, p.pill.Width+8, p.pill.Height+8)
			name, title = p.message.Name, p.message.Description()
		}
	}
	if name == "" {
		return
	}
	moves, details := s.MovesAt(piece), m.Challenges.Details(piece)
	switch {
	case len(s.Moves) == 0:
	case piece.Node == 0 && s.DeliversTogether():
		details = append(details, game.Together)
	case len(moves) == 0:
		details = append(details, say.Text("no move here now"))
	}
	height := 34.0
	if l.Size.Width < phoneStageWidth {
		height = touchSize
	}
	buttons, size := arrangeButtons(moves, height)
	top := size.Height
	for _, line := range details {
		size.Width = max(size.Width, float64(ui.ShownLength(line))*popoverSmallLetterWidth+3*popoverPadding)
		size.Height += popoverLineHeight
	}
	size.Height += popoverPadding
	box, tip := placePopover(owner, size, l.Size, obstacles)

	key := "popover." + name
	// The popover stays open while the pointer is on any way to it. This area lies below all nodes and messages, so they take over.
	b.AddGroup(key+".reach", nil, func() {
		b.Add(ui.RootLinks, key+".reach", "svg:g", "data-point", name)
		b.RoundedBox(key+".reach", key+".reach.box", "target", stage.Box{
			Left: min(box.Left, owner.Left) - popoverGap, Top: min(box.Top, owner.Top) - popoverGap,
			Right: max(box.Right, owner.Right) + popoverGap, Bottom: max(box.Bottom, owner.Bottom) + popoverGap,
		}, 0)
	})
	b.AddGroup(key, nil, func() {
		b.Add(ui.RootOverlay, key, "svg:g", "class", "popover", "role", "group", "aria-label", say.Fill("Moves: {owner}", title), "data-point", name, "data-testid", "challenge-popover")
		// In the gap, the bridge also keeps other nodes and messages from taking over.
		foot := stage.Pixel{X: min(max(tip.X, box.Left), box.Right), Y: min(max(tip.Y, box.Top), box.Bottom)}
		across := foot.Direction(tip).Right()
		bridge := ui.PathThrough(
			foot.Plus(across, -60),
			tip.Plus(across, -24),
			tip.Plus(across, 24),
			foot.Plus(across, 60),
		)
		b.Add(key, key+".bridge", "svg:path",
			"d", bridge,
			"class", "bridge")
		b.RoundedBox(key, key+".box", "frame", box, 12)
		base := foot.Plus(foot.Direction(tip), -1)
		b.Add(key, key+".beak", "svg:path",
			"d", ui.PathThrough(base.Plus(across, -7), foot.Plus(foot.Direction(tip), 6), base.Plus(across, 7)),
			"class", "frame")
		for i, move := range moves {
			at := stage.Pixel{
				X: box.Left + size.Width/2 + (buttons[i].Left+buttons[i].Right)/2,
				Y: box.Top + (buttons[i].Top+buttons[i].Bottom)/2,
			}
			takesFocus := i == 0 && s.Focus.Piece == piece && m.Panels.Selection == piece
			focus := ui.When(takesFocus, focusAt(s, game.FocusMoves))
			drawPopoverButton(b, key, move, at, stage.Size{
				Width:  buttons[i].Right - buttons[i].Left,
				Height: height,
			}, focus)
		}
		for i, line := range details {
			b.Text(key, key+".line."+strconv.Itoa(i), "svg:text", line,
				"x", ui.Coord(box.Left+size.Width/2),
				"y", ui.Coord(box.Top+top+float64(i)*popoverLineHeight+11),
				"class", "detail")
		}
	})
}

// moveIcon returns the icon of a usual move, or "".
func moveIcon(move challenge.Move) string {
	switch verb, _, _ := strings.Cut(move.Text, " "); verb {
	case "deliver", "stabilize":
		return ui.IconArrow
	case "drop":
		return ui.IconCross
	case "campaign":
		return iconClock
	case "crash", "restart":
		return iconPower
	}
	return ""
}

// arrangeButtons returns the boxes of the moves' buttons in rows, each centred on x = 0, and the size of a popover that has only these.
func arrangeButtons(moves []challenge.Move, height float64) (boxes []stage.Box, size stage.Size) {
	size.Height = popoverPadding
	for len(boxes) < len(moves) {
		first, x := len(boxes), 0.0
		for _, move := range moves[first:] {
			width := float64(ui.ShownLength(withUsesLeft(move.Label, move)))*popoverLetterWidth + 22
			if moveIcon(move) == ui.IconArrow {
				width *= 1.08 // Its words are bold.
			}
			if moveIcon(move) != "" {
				width += 20
			}
			if x > 0 && x+width > popoverRowWidthMax {
				break
			}
			boxes = append(boxes, stage.Box{Left: x, Top: size.Height, Right: x + width, Bottom: size.Height + height})
			x += width + popoverPadding
		}
		for i := first; i < len(boxes); i++ {
			boxes[i].Left -= (x - popoverPadding) / 2
			boxes[i].Right -= (x - popoverPadding) / 2
		}
		size = stage.Size{Width: max(size.Width, x+popoverPadding), Height: size.Height + height + popoverPadding}
	}
	return boxes, size
}

// placePopover returns the box of a popover on the side of its owner where it hides the least, and the point of the owner that it points to.
func placePopover(owner stage.Box, size, room stage.Size, obstacles []stage.Box) (best stage.Box, tip stage.Pixel) {
	centre := stage.Pixel{X: (owner.Left + owner.Right) / 2, Y: (owner.Top + owner.Bottom) / 2}
	shared := func(a, b stage.Box) float64 {
		return max(min(a.Right, b.Right)-max(a.Left, b.Left), 0) * max(min(a.Bottom, b.Bottom)-max(a.Top, b.Top), 0)
	}
	least := math.Inf(1)
	for i, side := range []stage.Pixel{{Y: 1}, {Y: -1}, {X: 1}, {X: -1}} {
		edge := stage.Pixel{X: centre.X + side.X*(owner.Right-centre.X), Y: centre.Y + side.Y*(owner.Bottom-centre.Y)}
		for _, slide := range []float64{0, -1, 1} { // It may also slide along that side, as far as its beak allows.
			at := stage.Pixel{
				X: edge.X + side.X*(popoverGap+size.Width/2) + side.Y*slide*(size.Width/2-24),
				Y: edge.Y + side.Y*(popoverGap+size.Height/2) + side.X*slide*max(size.Height/2-24, 0),
			}
			at.X = max(min(at.X, room.Width-size.Width/2-2), size.Width/2+2)
			at.Y = max(min(at.Y, room.Height-size.Height/2-2), size.Height/2+2)
			box := stage.BoxAround(at, size.Width, size.Height)
			cost := 50*shared(box, owner) + 60*float64(i) + 200*math.Abs(slide)
			for _, other := range obstacles {
				cost += shared(box, other) * (1 + 3000/shared(other, other)) // A node counts for more than a message.
			}
			if cost < least {
				least, best, tip = cost, box, edge
			}
		}
	}
	return best, tip
}

func drawPopoverButton(b *board, parent string, move challenge.Move, at stage.Pixel, size stage.Size, focus string) {
	icon, shift := moveIcon(move), 0.0
	key := b.Add(parent, parent+"."+move.Text, "svg:g",
		"class", "move"+ui.When(icon == ui.IconArrow, " primary"),
		"transform", ui.MoveTo(at),
		"role", "button",
		"tabindex", "0",
		"data-act", string(action.MakeMove),
		"data-arg", move.Text,
		"data-testid", "challenge-move",
		"data-focus", focus)
	target := stage.BoxAround(stage.Pixel{}, size.Width+popoverPadding, size.Height+popoverPadding)
	b.RoundedBox(key, key+".target", "target", target, 0)
	b.RoundedBox(key, key+".face", "face", stage.BoxAround(stage.Pixel{}, size.Width, size.Height), 8)
	if icon != "" {
		shift = 10
		b.Add(key, key+".icon", "svg:path", "d", icon, "transform", ui.MoveTo(stage.Pixel{X: 10 - size.Width/2, Y: -8}), "class", "sign")
	}
	b.Text(key, key+".label", "svg:text", withUsesLeft(move.Label, move), "x", ui.Coord(shift), "y", "5")
}
