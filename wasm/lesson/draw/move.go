package draw

import (
	"math"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/lesson/player"
	"glassraft/wasm/stage"
	stagedraw "glassraft/wasm/stage/draw"
	"glassraft/wasm/ui"
)

// drawMovePrompt asks for the reader's move, in the column.
func drawMovePrompt(b *ui.Builder, m *app.Model, parent string, move *player.Move) {
	box := b.Add(parent, "lesson.yours", "div", "class", "yours", "data-testid", "lesson-yours")
	b.LineIcon(box, "M3 2l10 5.5-4.5 1.2L7 13.5z")
	line := b.Add(box, box+".line", "p")
	b.Text(line, line+".label", "strong", ui.Spaced("Your move:"))
	b.Text(line, line+".words", "span", move.Words, "data-names", ui.NamesIn(m, move.Words))
	b.Text(box, box+".auto", "button", "Do it for me", "type", "button", "class", "link",
		"data-act", string(action.LessonContinue), "data-testid", "lesson-do-it")
}

// drawShortMovePrompt asks for the move on a phone, where the text needs all the room. A tap on the prompt makes the move, too.
func drawShortMovePrompt(b *ui.Builder, parent string, move *player.Move) {
	key := b.Add(parent, "lesson.yours.short", "button", "type", "button", "class", "yours",
		"data-act", string(action.LessonContinue), "data-testid", "lesson-do-it")
	b.Text(key, key+".label", "strong", ui.Spaced("Your move:"))
	b.Text(key, key+".words", "span", move.Words)
}

// outline is a dashed shape around the target of a move: a box with round ends, along a segment.
type outline struct {
	stage.Segment
	radius float64
}

// outlineOf returns the outline of a box that is wider than high.
func outlineOf(box stage.Box) outline {
	radius, y := (box.Bottom-box.Top)/2, (box.Top+box.Bottom)/2
	return outline{stage.Segment{From: stage.Pixel{X: box.Left + radius, Y: y}, To: stage.Pixel{X: box.Right - radius, Y: y}}, radius + 5}
}

// outlines returns the shapes around the target of a move. There is at least one.
func outlines(c *stagedraw.Canvas, m *app.Model, move *player.Move) (list []outline) {
	const wallRadius = 15
	l := &c.Layout
	var nodes []core.NodeID // These get the outline if nothing better does.
	addWalls := func(walls ...stage.Segment) {
		for _, wall := range walls {
			list = append(list, outline{wall, wallRadius})
		}
	}
	addLink := func(from, to core.NodeID) {
		if nodes = []core.NodeID{from}; !l.HasRows() && l.HasNode(from) && l.HasNode(to) {
			a, z := l.NodePosition(from), l.NodePosition(to)
			middle, across := a.Towards(z, 0.5), a.Direction(z).Right()
			addWalls(stage.Segment{From: middle.Plus(across, -30), To: middle.Plus(across, 30)})
		}
	}
	switch e := move.Event.(type) {
	case nil:
		nodes = []core.NodeID{move.To}
		for _, box := range c.MessageBoxes(m, move.Messages) {
			list = append(list, outlineOf(box))
		}
	case core.Partition:
		nodes = slices.MinFunc(e.Groups, func(a, b []core.NodeID) int { return len(a) - len(b) })
		if !l.HasRows() {
			addWalls(m.Stage.WallsBetween(e.Groups)...)
		}
	case core.Cut:
		addLink(e.From, e.To)
	case core.Heal:
		addWalls(l.Walls...)
		if links := m.Session.Frame.Links; e.From != 0 {
			list = nil
			addLink(e.From, e.To)
		} else if len(list) == 0 && len(links) > 0 {
			addLink(links[0].From, links[0].To)
		}
	default:
		nodes = []core.NodeID{core.NodeOf(e)}
	}
	if len(list) > 0 {
		return list
	}
	for _, id := range nodes {
		if l.HasNode(id) {
			list = append(list, outline{stage.Segment{From: l.NodePosition(id), To: l.NodePosition(id)}, l.Radius*1.12 + 3})
		}
	}
	if len(list) == 0 { // The command names a node that doesn't exist.
		centre := stage.Pixel{X: l.Size.Width / 2, Y: l.Size.Height / 2}
		return []outline{{stage.Segment{From: centre, To: centre}, wallRadius}}
	}
	return list
}

// drawMoveTarget draws the outlines of a move and its button, which are one control. A phone has no room for the button.
func drawMoveTarget(page *ui.Builder, m *app.Model, move *player.Move) {
	const key = "lesson.target"
	b := stagedraw.CanvasOf(page, m)
	shapes := outlines(b, m, move)
	b.AddGroup(key, nil, func() {
		b.Add(ui.RootOverlay, key, "svg:g", "class", "your-move", "role", "button", "tabindex", "0", "aria-label", move.Words,
			"data-act", string(action.LessonContinue), "data-focus", m.Lessons.Focus(), "data-testid", "lesson-move")
		nudges := m.Lessons.Mode().Nudges
		for i, o := range shapes {
			// Each nudge makes a new element, so that its animation starts again.
			shape := b.Add(key, key+"."+strconv.Itoa(i)+"."+strconv.Itoa(nudges), "svg:g",
				"transform", ui.MoveTo(o.From)+ui.TurnTo(o.From.Direction(o.To)))
			box := stage.Box{Left: -o.radius, Top: -o.radius, Right: o.From.Distance(o.To) + o.radius, Bottom: o.radius}
			b.RoundedBox(shape, shape+".box", "outline"+ui.When(nudges > 0, " nudged"), box, o.radius)
		}
		if b.Layout.HasRows() {
			return
		}
		size := stage.Size{Width: float64(ui.ShownLength(move.Words))*8.4 + 26, Height: 40}
		at := placeButton(b, m, shapes[0], size)
		b.RoundedBox(key, key+".face", "face", stage.BoxAround(at, size.Width, size.Height), 8)
		b.Text(key, key+".label", "svg:text", move.Words, "x", ui.Coord(at.X), "y", ui.Coord(at.Y+5))
	})
}

// placeButton returns the centre for a button that is next to an outline, and covers as little as it can.
func placeButton(b *stagedraw.Canvas, m *app.Model, o outline, size stage.Size) (best stage.Pixel) {
	const gap, directions = 6, 16
	l, least := &b.Layout, math.Inf(1)
	obstacles := b.MessageBoxes(m, nil)
	for _, anchor := range []stage.Pixel{o.From.Towards(o.To, 0.5), o.From, o.To} {
		for i := range directions {
			y, x := math.Sincos(2 * math.Pi * float64(i) / directions)
			at := stage.Pixel{X: anchor.X + x*(o.radius+gap+size.Width/2), Y: anchor.Y + y*(o.radius+gap+size.Height/2)}
			at.X = max(min(at.X, l.Size.Width-size.Width/2-2), size.Width/2+2)
			at.Y = max(min(at.Y, l.Size.Height-size.Height/2-2), size.Height/2+2)
			box := stage.BoxAround(at, size.Width, size.Height)
			cost := math.Abs(y) // Beside is better than above.
			for _, node := range l.Nodes {
				cost += 4 * max(l.Radius+gap-box.Distance(node), 0)
			}
			for _, part := range []float64{0, 0.25, 0.5, 0.75, 1} {
				cost += max(o.radius-box.Distance(o.From.Towards(o.To, part)), 0)
			}
			if !l.HasRoom(stagedraw.Pill{Width: size.Width, Height: size.Height}, at) {
				cost += 20
			}
			if slices.ContainsFunc(obstacles, box.Overlaps) {
				cost += 120
			}
			if cost < least {
				least, best = cost, at
			}
		}
	}
	return best
}
