package scene

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/stage"
	"glassraft/wasm/english"
)

// smallTypeRadius is the radius below which a node has smaller type.
const smallTypeRadius = 34

// drawStage draws the static parts of the stage: the links between the nodes, and the summary of the cluster.
func drawStage(b *builder, m *app.Model) {
	l := b.layout
	b.setRoot(RootStage, "viewBox", viewBox(m, l), "class", "stage"+when(l.radius < stage.RadiusForLabels, " crowded")+when(l.radius < smallTypeRadius, " tight"))
	if summary := clusterSummary(m.Session.Frame); summary != "" {
		b.addGroup("cluster.summary", summary, func() {
			b.text(RootCluster, "cluster.summary", "span", summary, "data-testid", "cluster-summary")
		})
	}
	if breaks := strings.Join(m.Commands.DriverBreaks(), ", "); breaks != "" {
		b.addGroup("cluster.breaks", breaks, func() {
			broken := b.add(RootCluster, "cluster.breaks", "span", "class", "error")
			b.text(broken, "cluster.breaks.names", "strong", "driver broken on purpose: "+breaks+" ", "data-testid", "cluster-breaks")
			drawActionButton(b, broken, m, action.FixDriver, "Fix it")
		})
	}
	drawLinks(b, m, l)
}

// drawStageOverlay draws the top layer of the stage: lost writes, the intro's client, and the line with which the user
// cuts the network.
func drawStageOverlay(b *builder, m *app.Model) {
	l := b.layout
	drawLostWrites(b, m, l)
	drawIntroClient(b, m)
	if line := m.Stage.Line; line != nil {
		type stamp struct {
			line [2]stage.Point
			size stage.Size
		}
		b.addGroup("cutting", stamp{*line, l.size}, func() {
			b.add(RootOverlay, "cutting", "svg:line", "class", "cutting",
				"x1", formatCoord(line[0].X*l.size.Width), "y1", formatCoord(line[0].Y*l.size.Height),
				"x2", formatCoord(line[1].X*l.size.Width), "y2", formatCoord(line[1].Y*l.size.Height))
		})
	}
}

// viewBox returns the visible part of the stage: all of it, or the part that the user
// has zoomed to.
func viewBox(m *app.Model, l layout) string {
	z := max(m.Stage.Zoom.Factor, 1)
	w, h := l.size.Width/z, l.size.Height/z
	return formatCoord(m.Stage.Zoom.X*l.size.Width) + " " + formatCoord(m.Stage.Zoom.Y*l.size.Height) + " " + formatCoord(w) + " " + formatCoord(h)
}

// clusterSummary describes the cluster's membership, and how many links are cut.
func clusterSummary(f *view.Frame) string {
	leader, ok := f.Leader()
	if !ok {
		for i := range f.Nodes {
			if f.Nodes[i].Up {
				leader, ok = &f.Nodes[i], true
				break
			}
		}
	}
	if !ok {
		return ""
	}
	text := core.Membership(leader.Membership).String()
	if n := len(leader.Membership.Voters); len(leader.Membership.Outgoing) == 0 && len(leader.Membership.Learners) == 0 {
		text = english.Count(n, "voter")
	}
	if cut := countCutLinks(f); cut > 0 {
		text += " · " + english.Count(cut, "link") + " cut"
	}
	return text
}

// countCutLinks counts the directions in which links are cut.
func countCutLinks(f *view.Frame) int {
	cut := 0
	for _, link := range f.Links {
		if link.Cut {
			cut++
		}
	}
	return cut
}

// drawLinks draws all links as one group, because there may be hundreds, and they rarely change.
func drawLinks(b *builder, m *app.Model, l layout) {
	nodes := m.Session.Frame.Nodes
	b.stamp.reset()
	for i, at := range l.nodes {
		b.stamp.addNumbers(math.Float64bits(at.x), math.Float64bits(at.y))
		b.stamp.addText(nodes[i].Name)
		b.stamp.addBools(nodes[i].Up)
	}
	for _, link := range m.Session.Frame.Links {
		b.stamp.addNumbers(uint64(link.From), uint64(link.To))
		b.stamp.addText(link.Text) // The text includes the latency.
		b.stamp.addBools(link.Cut)
	}
	b.addGroupWithTextStamp("links", func() {
		b.add(RootLinks, "links", "svg:g")
		for i := range nodes {
			for j := i + 1; j < len(nodes); j++ {
				drawLink(b, m, l, &nodes[i], &nodes[j])
			}
		}
	})
}

// drawLink draws the line between two nodes. A cross marks a cut, and an arrow the
// direction that still works.
func drawLink(b *builder, m *app.Model, l layout, from, to *view.Node) {
	there, _ := m.Session.Frame.Link(core.LinkID{From: from.ID, To: to.ID})
	back, _ := m.Session.Frame.Link(core.LinkID{From: to.ID, To: from.ID})
	class, tooltip := "link", ""
	switch {
	case there.Cut && back.Cut:
		class, tooltip = "link cut", fmt.Sprintf("%s and %s cannot reach one another", from.Name, to.Name)
	case there.Cut:
		class, tooltip = "link half", fmt.Sprintf("%s cannot reach %s", from.Name, to.Name)
	case back.Cut:
		class, tooltip = "link half", fmt.Sprintf("%s cannot reach %s", to.Name, from.Name)
	case there.Text != "" || back.Text != "":
		class, tooltip = "link lossy", fmt.Sprintf("%s to %s: %s; back: %s", from.Name, to.Name, linkTextOrDefault(there.Text), linkTextOrDefault(back.Text))
		if (there.Text == "" || there.Latency != "") && (back.Text == "" || back.Latency != "") {
			class = "link paced"
		}
	case !from.Up || !to.Up:
		class = "link dead"
	}
	p, q := l.nodePosition(from.ID), l.nodePosition(to.ID)
	key := "link." + strconv.FormatUint(uint64(from.ID), 10) + "." + strconv.FormatUint(uint64(to.ID), 10)
	b.add("links", key, "svg:g", "class", class, "data-testid", key)
	b.add(key, key+".line", "svg:line", "x1", formatCoord(p.x), "y1", formatCoord(p.y), "x2", formatCoord(q.x), "y2", formatCoord(q.y))
	if tooltip == "" {
		return
	}
	b.text(key, key+".title", "svg:title", tooltip)
	switch class {
	case "link lossy":
		return
	case "link paced":
		drawLatency(b, key, key+".there", interpolate(p, q, latencyLabelFraction), there.Latency)
		drawLatency(b, key, key+".back", interpolate(q, p, latencyLabelFraction), back.Latency)
		return
	}
	mid := point{(p.x + q.x) / 2, (p.y + q.y) / 2}
	b.add(key, key+".cross", "svg:path", "d", "M -5 -5 L 5 5 M 5 -5 L -5 5", "transform", translate(mid), "class", "cross")
	if class == "link half" {
		end, start := q, p // end is the node that messages still reach
		if there.Cut {
			end, start = p, q
		}
		angle := math.Atan2(end.y-start.y, end.x-start.x) * 180 / math.Pi
		at := interpolate(start, end, 0.62)
		b.add(key, key+".arrow", "svg:path", "d", "M -6 -5 L 4 0 L -6 5", "transform", translate(at)+" rotate("+formatCoord(angle)+")", "class", "works")
	}
}

// latencyLabelFraction is how far along a link its latency is shown. It is closer to the sender.
const latencyLabelFraction = 0.38

// drawLatency labels one direction of a link with its latency, unless that is "".
func drawLatency(b *builder, link, key string, at point, latency string) {
	if latency != "" {
		b.text(link, key, "svg:text", latency, "x", formatCoord(at.x), "y", formatCoord(at.y+4), "class", "pace")
	}
}

func linkTextOrDefault(text string) string {
	if text == "" {
		return "as usual"
	}
	return text
}
