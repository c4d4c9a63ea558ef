package draw

import (
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/mode/lesson/player"
	"glassraft/wasm/picture/stage"
	stagedraw "glassraft/wasm/picture/stage/draw"
	"glassraft/wasm/ui"
)

// drawMovePrompt asks for the reader's move, in the column.
func drawMovePrompt(b *ui.Builder, m *app.Model, parent string, move *player.Move) {
	line := b.Add(parent, "lesson.yours", "p", "class", "yours", "data-testid", "lesson-yours")
	b.Text(line, line+".label", "strong", ui.Spaced("Your move:"))
	b.Text(line, line+".words", "span", move.Words, "data-names", ui.NamesIn(m, move.Words))
}

// outline is a dashed shape around a target. It is a capsule with the given radius around a line segment.
type outline struct {
	stage.Segment
	radius float64
}

// outlineRoot is the layer that holds the outlines. It is above the nodes and messages, but below the labels, so that
// no outline crosses their text.
const outlineRoot = ui.RootMessages

// outlineOf returns the outline of a box that is wider than high.
func outlineOf(box stage.Box) outline {
	radius, y := (box.Bottom-box.Top)/2, (box.Top+box.Bottom)/2
	return outline{stage.Segment{From: stage.Pixel{X: box.Left + radius, Y: y}, To: stage.Pixel{X: box.Right - radius, Y: y}}, radius + 5}
}

func nodeOutline(l *stagedraw.Layout, id core.NodeID) outline {
	return outline{stage.Segment{From: l.NodePosition(id), To: l.NodePosition(id)}, l.Radius*1.12 + 3}
}

// outlines returns the shapes around the target of a move. There is at least one.
func outlines(c *stagedraw.Canvas, m *app.Model, move *player.Move) (list []outline) {
	const wallRadius = 15
	l := &c.Layout
	var nodes []core.NodeID // the fallback, if there is no message or wall to outline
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
			list = append(list, nodeOutline(l, id))
		}
	}
	if len(list) == 0 { // The command names a node that doesn't exist.
		centre := stage.Pixel{X: l.Size.Width / 2, Y: l.Size.Height / 2}
		return []outline{{stage.Segment{From: centre, To: centre}, wallRadius}}
	}
	return list
}

// drawMoveTarget draws the outlines of a move. A click on them makes the move, like its button in the column.
func drawMoveTarget(page *ui.Builder, m *app.Model, move *player.Move) {
	const key = "lesson.target"
	b := stagedraw.CanvasOf(page, m)
	shapes := outlines(b, m, move)
	b.AddGroup(key, nil, func() {
		b.Add(outlineRoot, key, "svg:g", "class", "your-move", "aria-hidden", "true",
			"data-act", string(action.LessonContinue), "data-testid", "lesson-target")
		for i, o := range shapes {
			drawOutline(b, key, key+"."+strconv.Itoa(i), o, m.Lessons.Mode().Nudges, "")
		}
	})
}

// drawOutline draws an outline. The element's key includes the number of nudges, so that each nudge restarts its
// animation.
func drawOutline(b *stagedraw.Canvas, parent, key string, o outline, nudges int, class string) {
	shape := b.Add(parent, key+"."+strconv.Itoa(nudges), "svg:g", "transform", ui.MoveTo(o.From)+ui.TurnTo(o.From.Direction(o.To)))
	box := stage.Box{Left: -o.radius, Top: -o.radius, Right: o.From.Distance(o.To) + o.radius, Bottom: o.radius}
	b.RoundedBox(shape, shape+".box", "outline"+ui.When(nudges > 0, " nudged")+class, box, o.radius)
}
