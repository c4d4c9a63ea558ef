package scene

import (
	"cmp"
	"math"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/stage"
)

// drawNetwork draws the network's disc, and whatever is unusual about it. A link that simply works is not drawn.
func drawNetwork(b *canvas, m *app.Model) {
	l := &b.layout
	b.addGroup("net", l.Plan, func() {
		b.add(RootLinks, "net", "svg:circle", "cx", formatCoord(l.Centre.X), "cy", formatCoord(l.Centre.Y), "r", formatCoord(l.Orbit), "class", "net")
	})
	if len(m.Session.Frame.Links) == 0 {
		return
	}
	grow := m.Stage.WallsGrow()
	drawLinks(b, m, grow)
	if len(l.Walls) == 0 {
		return
	}
	type stamp struct {
		plan *stage.Plan
		grow bool
	}
	b.addGroup("walls", stamp{l.Plan, grow}, func() {
		b.add(RootLinks, "walls", "svg:g", "data-testid", "walls")
		b.text("walls", "walls.title", "svg:title", "No message can pass this wall")
		for i, wall := range l.Walls {
			drawWall(b, "walls", "wall."+strconv.Itoa(i), "wall"+when(grow, " growing"), wall)
		}
		for i, c := range l.Captions {
			drawGroupCaption(b, "caption."+strconv.Itoa(i), c)
		}
	})
}

// drawWall draws two courses of bricks. The style sheet's dashes are the bricks; the second course begins with half of one.
func drawWall(b *canvas, parent, key, class string, wall stage.Segment) {
	scale := b.layout.WallScale
	length := formatCoord(wall.From.Distance(wall.To) / scale)
	b.add(parent, key, "svg:g", "transform", moveTo(wall.From)+turnTo(wall.From.Direction(wall.To))+scaleBy(scale))
	b.add(key, key+".bricks", "svg:path", "d", "M0 -4H"+length+"M0 4h9M11 4H"+length, "class", class)
}

func drawGroupCaption(b *canvas, key string, c stage.Caption) {
	b.add("walls", key, "svg:g", "class", "group-size"+when(c.Majority, " majority"), "transform", moveTo(stage.Pixel{X: (c.Left + c.Right) / 2, Y: c.Top}))
	// Translators: the size of a group of nodes; "a majority" follows on the next line.
	majority := spaced(say.Count(c.Nodes, "{n} node:", "{n} nodes:"))
	b.text(key, key+".nodes", "svg:text", either(c.Majority, majority, say.Count(c.Nodes, "{n} node", "{n} nodes")), "y", "13")
	if c.Majority {
		b.text(key, key+".majority", "svg:text", "a majority", "y", "29")
	}
}

// drawPlannedWall draws the line with which the user is about to divide the network.
func drawPlannedWall(b *canvas, m *app.Model) {
	if line, size := m.Stage.Line, b.layout.Size; line != nil {
		at := func(p stage.Point) stage.Pixel { return stage.Pixel{X: p.X * size.Width, Y: p.Y * size.Height} }
		b.addGroup("cutting", nil, func() {
			drawWall(b, RootOverlay, "cutting", "wall cutting", stage.Segment{From: at(line[0]), To: at(line[1])})
		})
	}
}

// drawLinks draws the links that are cut or have their own settings, except those that cross a wall between groups. They
// are one group, because there may be hundreds, and they rarely change.
func drawLinks(b *canvas, m *app.Model, grow bool) {
	l, f := &b.layout, m.Session.Frame
	b.stamp.reset()
	b.stamp.addNumbers(math.Float64bits(l.Radius))
	b.stamp.addBools(grow)
	for _, at := range l.Nodes {
		b.stamp.addNumbers(math.Float64bits(at.X), math.Float64bits(at.Y))
	}
	for _, link := range f.Links {
		b.stamp.addNumbers(uint64(link.From), uint64(link.To))
		b.stamp.addText(link.Text) // The text includes the latency.
		b.stamp.addBools(link.Cut)
	}
	b.addGroupWithTextStamp("links", func() {
		b.add(RootLinks, "links", "svg:g")
		for i := range f.Nodes {
			for j := i + 1; j < len(f.Nodes); j++ {
				if from, to := &f.Nodes[i], &f.Nodes[j]; !l.Divides(from.ID, to.ID) {
					drawLink(b, f, from, to, grow)
				}
			}
		}
	})
}

// cutLength is the length of the wall across a single link, at a scale of 1.
const cutLength = 64

// drawLink draws a piece of wall across a link that is cut. If only one direction is cut, the wall stands on that
// direction's side, and an arrow runs into it. A link with its own latency is a thin line, which is broken if the link also
// loses, duplicates or reorders messages.
func drawLink(b *canvas, f *view.Frame, from, to *view.Node, grow bool) {
	there, _ := f.Link(core.LinkID{From: from.ID, To: to.ID})
	back, _ := f.Link(core.LinkID{From: to.ID, To: from.ID})
	if !there.Cut && !back.Cut && there.Text == "" && back.Text == "" {
		return
	}
	key := "link." + strconv.FormatUint(uint64(from.ID), 10) + "." + strconv.FormatUint(uint64(to.ID), 10)
	begin := func(class, tooltip string) {
		b.add("links", key, "svg:g", "class", class, "data-testid", key)
		b.text(key, key+".title", "svg:title", tooltip)
	}
	if back.Cut && !there.Cut {
		from, to = to, from
	}
	p, q, scale := b.layout.nodePosition(from.ID), b.layout.nodePosition(to.ID), b.layout.WallScale
	middle, along := p.Towards(q, 0.5), p.Direction(q)
	wall := stage.Segment{From: middle.Plus(along.Right(), -cutLength/2*scale), To: middle.Plus(along.Right(), cutLength/2*scale)}
	switch {
	case there.Cut && back.Cut:
		begin("link cut", say.Fill("{node} and {other} cannot reach one another", from.Name, to.Name))
	case there.Cut || back.Cut:
		begin("link half", say.Fill("{node} cannot reach {other}", from.Name, to.Name))
		wall = stage.Segment{From: middle, To: middle.Plus(along.Right(), cutLength*2/3*scale)}
		b.add(key, key+".arrow", "svg:path", "d", "M-32 24h21m-7 -5l7 5l-7 5", "transform", moveTo(middle)+turnTo(along)+scaleBy(scale), "class", "blocked")
	default:
		onlyPaced := (there.Text == "" || there.Latency != "") && (back.Text == "" || back.Latency != "")
		begin("link "+when(onlyPaced, "paced")+when(!onlyPaced, "lossy"), say.Fill("{node} to {other}: {there}; back: {back}", from.Name, to.Name, cmp.Or(there.Text, say.Text("as usual")), cmp.Or(back.Text, say.Text("as usual"))))
		b.add(key, key+".line", "svg:path", "d", pathThrough(p, q), "class", "line")
		return
	}
	drawWall(b, key, key+".wall", "wall"+when(grow, " growing"), wall)
}
