package diagram

import (
	"math"
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/picture/stage"
)

// stroke is an arrow as it is drawn.
type stroke struct {
	*arrow
	stage.Segment
	key, colour    string
	isLost, isPale bool
}

// words returns an arrow's labels, the best first. They are made on demand, because most arrows are never drawn.
func (a *arrow) words() []string {
	if a.labels != nil {
		return a.labels
	}
	v := view.MessageOf(a.message)
	labels := stage.Labels(&v, false)
	switch {
	case v.LastRead > 0 && !v.Response:
		labels = slices.Insert(labels, 0, v.Label)
	case v.Entries > 1, v.Entries == 0 && v.Index >= v.Commit: // The cells at its end say the rest.
		labels = labels[len(labels)-1:]
	}
	for _, label := range labels {
		a.labels = append(a.labels, say.Shown(label))
	}
	return a.labels
}

func (p *painter) strokeOf(a *arrow) stroke {
	s := stroke{arrow: a, key: a.start.key("request."), colour: ink}
	if a.message != nil {
		s.key, s.colour = "message."+a.message.ID.String(), termColour(core.Term(a.message.Raft.GetTerm()))
	}
	hasEnded := p.hasEnded(a)
	s.isLost, s.isPale = hasEnded && a.wasLost, hasEnded && a.isLate
	s.From, s.To = xy(p.x(a.start), p.y(a.start.row)), xy(p.endX(a), p.y(a.to))
	way := math.Copysign(1, s.To.Y-s.From.Y)
	switch {
	case !hasEnded:
		s.To.Y -= way * p.pitch * 0.3
	case s.isLost:
		s.To.Y -= way * 10
	default:
		s.To.Y -= way * 3
	}
	for _, w := range p.walls {
		if y := p.y(w.row) + p.pitch/2 - way*10; p.meets(a, w) && (s.To.Y-y)*way > 0 {
			share := math.Sqrt((y - s.From.Y) / (s.To.Y - s.From.Y)) // This keeps the crosses of a broadcast apart.
			s.To = xy(min(max(s.From.Towards(s.To, share).X, w.left), w.right), y)
		}
	}
	back := s.To.Direction(s.From)
	for _, m := range slices.Backward(p.marks) {
		for m.row == a.to && p.box(m).Distance(s.To) < 1 {
			s.To = s.To.Plus(back, 1)
		}
	}
	return s
}

func (p *painter) paintArrows() {
	for _, a := range p.arrows {
		if !p.sees(p.x(a.start), p.endX(a)) {
			continue
		}
		if s := p.strokeOf(a); s.Touches(p.visible) {
			p.strokes = append(p.strokes, s)
			p.paintStroke(s)
		}
	}
}

func (p *painter) paintStroke(s stroke) {
	d, width, dot := line(s.From, s.To), "1.4", s.colour
	switch {
	case s.message == nil: // It passes in front of lines and walls.
		way := s.From.Direction(s.To)
		p.path(s.key+".halo", line(s.From.Plus(way, 6), s.To.Plus(way, -6)), panel, "7")
	case s.message.ID == p.view.Message:
		p.path(s.key+".selected", d, accent, "8", "opacity", ".3", "stroke-linecap", "round")
	}
	if s.message != nil && s.isReply {
		width, dot = "1", panel
	}
	tip := stage.BoxAround(s.To, 8, 8)
	switch {
	case s.isLost:
		p.path(s.key, d, s.colour, width, "stroke-dasharray", "4 3")
		p.path(s.key+".lost", cross(s.To, 3.5), bad, "2", "stroke-linecap", "round")
	case !p.hasEnded(s.arrow):
		p.path(s.key, d, s.colour, width)
		p.rect(s.key+".dot", tip, 4, dot, "stroke", s.colour)
	case s.isPale:
		p.path(s.key, lineWithHead(s.From, s.To), s.colour, width, "opacity", ".35")
	default:
		p.path(s.key, lineWithHead(s.From, s.To), s.colour, width)
	}
	if !s.isPale {
		p.taken = append(p.taken, tip.Grown(-1))
	}
	if s.message != nil {
		hit := p.path(s.key+".hit", d, "transparent", "12", "class", "hit")
		hit.Message, hit.Sent = s.message.ID, s.event
		hit.Label = s.start.row.String() + " → " + s.to.String() + ": " + s.words()[0]
	}
}
