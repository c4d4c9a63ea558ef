package scene

import (
	"math"
	"unicode/utf8"

	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/stage"
)

// labelSide is the position of a label relative to its message. The preferred one is on the message's side of the link,
// where the label covers neither the link nor its nodes.
type labelSide uint8

const (
	labelRight labelSide = iota
	labelLeft
	labelAbove
	labelBelow
	labelAboveRight
	labelAboveLeft
	labelBelowRight
	labelBelowLeft
)

// The distance of a label from the centre of its message, and the approximate width of a letter, in CSS pixels.
const (
	labelOffset      = 17
	labelLetterWidth = 6.2
	labelAboveY      = -labelOffset + 3
	labelBelowY      = labelOffset + 6
)

// labelOffsets holds the text anchor of a label on each side, relative to the centre of its message.
var labelOffsets = [...]struct {
	x, y   float64
	anchor string
}{
	labelRight: {labelOffset, 4, "start"}, labelLeft: {-labelOffset, 4, "end"}, labelAbove: {0, labelAboveY, "middle"}, labelBelow: {0, labelBelowY, "middle"},
	labelAboveRight: {-8, labelAboveY, "start"}, labelAboveLeft: {8, labelAboveY, "end"}, labelBelowRight: {-8, labelBelowY, "start"}, labelBelowLeft: {8, labelBelowY, "end"},
}

// labelFallbacks lists the sides to try, best first, if the preferred side of a label is occupied. Those on the same
// side of the link come first.
var labelFallbacks = [...][]labelSide{
	labelRight: {labelAboveRight, labelBelowRight, labelLeft, labelAboveLeft, labelBelowLeft, labelAbove, labelBelow},
	labelLeft:  {labelAboveLeft, labelBelowLeft, labelRight, labelAboveRight, labelBelowRight, labelAbove, labelBelow},
	labelAbove: {labelAboveLeft, labelAboveRight, labelBelow, labelBelowLeft, labelBelowRight, labelLeft, labelRight},
	labelBelow: {labelBelowRight, labelBelowLeft, labelAbove, labelAboveRight, labelAboveLeft, labelRight, labelLeft},
}

// preferredLabelSide returns the best side for a message's label. A label that would stick out of the stage goes on the
// opposite side.
func (l layout) preferredLabelSide(v *view.Message) labelSide {
	start, end := l.pointOnLink(v.From, v.To, v.ID.Copy, 0), l.pointOnLink(v.From, v.To, v.ID.Copy, 1)
	dx, dy := end.x-start.x, end.y-start.y
	if math.Abs(dx) > 1.6*math.Abs(dy) { // The link is nearly horizontal, so a label at the side would cover it.
		if dx > 0 {
			return labelBelow
		}
		return labelAbove
	}
	wide := labelOffset + textWidth(v.Label)
	fitsLeft, fitsRight := min(start.x, end.x) > wide, max(start.x, end.x)+wide < l.size.Width
	if dy > 0 && fitsLeft || !fitsRight {
		return labelLeft
	}
	return labelRight
}

// textWidth estimates the width of a label, in CSS pixels.
func textWidth(text string) float64 { return labelLetterWidth * float64(utf8.RuneCountInString(text)) }

// box is a rectangle on the stage.
type box struct{ left, top, right, bottom float64 }

func centredBox(p point, width, height float64) box {
	return box{p.x - width/2, p.y - height/2, p.x + width/2, p.y + height/2}
}

// overlaps reports whether two boxes overlap. A box without width overlaps nothing.
func (a box) overlaps(o box) bool {
	return o.left < o.right && a.left < o.right && o.left < a.right && a.top < o.bottom && o.top < a.bottom
}

// labelBox returns the box that a label covers.
func labelBox(p point, side labelSide, label string) box {
	at, wide := labelOffsets[side], textWidth(label)
	x := p.x + at.x
	switch at.anchor {
	case "middle":
		x -= wide / 2
	case "end":
		x -= wide
	}
	return box{x, p.y + at.y - 10, x + wide, p.y + at.y + 3}
}

// occupiedBoxes returns the areas that labels must not cover, besides the nodes: the notes next to the nodes, and the
// crosses and latencies on the links.
func (l layout) occupiedBoxes(m *app.Model) (boxes []box) {
	if l.radius >= stage.RadiusForLabels {
		for i, p := range l.nodes {
			n := &m.Session.Frame.Nodes[i]
			s := nodeState{radius: l.radius, notesAbove: l.hasNotesAbove(n.ID), detail: nodeDetail(m, n)}
			if n.Campaign != nil {
				s.voteCount = 1
			}
			note, detail := s.noteBaselines()
			for _, line := range []struct {
				text string
				y    float64
			}{{nodeNote(n), note}, {s.detail, detail}} {
				boxes = append(boxes, centredBox(point{p.x, p.y + line.y - 4}, textWidth(line.text), 14))
			}
		}
	}
	for _, link := range m.Session.Frame.Links {
		part, wide := latencyLabelFraction, textWidth(link.Latency)
		if link.Cut {
			part, wide = 0.5, 12
		}
		boxes = append(boxes, centredBox(interpolate(l.nodePosition(link.From), l.nodePosition(link.To), part), wide, 12))
	}
	return boxes
}

// findLabelSide returns a side on which a label covers nothing, trying the preferred one first. It returns false if
// there is none.
func (l layout) findLabelSide(p point, preferred labelSide, label string, occupied []box) (labelSide, bool) {
	if l.isFree(labelBox(p, preferred, label), occupied) {
		return preferred, true
	}
	for _, side := range labelFallbacks[preferred] {
		if l.isFree(labelBox(p, side, label), occupied) {
			return side, true
		}
	}
	return preferred, false
}

// isFree reports whether a box is inside the stage and covers nothing.
func (l layout) isFree(a box, occupied []box) bool {
	if a.left < 2 || a.right > l.size.Width-2 || a.top < 2 || a.bottom > l.size.Height-2 {
		return false
	}
	for _, p := range l.nodes {
		if math.Hypot(p.x-min(max(p.x, a.left), a.right), p.y-min(max(p.y, a.top), a.bottom)) < l.outerRadius {
			return false
		}
	}
	for _, o := range occupied {
		if a.overlaps(o) {
			return false
		}
	}
	return true
}
