package diagram

import (
	"cmp"
	"math"
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/picture/stage"
)

const (
	labelHeight, noteHeight = 17, 13
	spotStep                = 4 // the pixels between the places that a label tries along an arrow
	fanTriesMax             = 6 // the arrows of a fan that it tries
)

// spot is a place that a label may take. A cost of 1 is as bad as covering an arrow.
type spot struct {
	box  stage.Box
	cost float64
}

// settle takes the free spot that covers the fewest arrows, apart from the label's own. It returns false if none is free.
func (p *painter) settle(spots []spot, own []*stroke) (stage.Box, bool) {
	best := spot{cost: math.Inf(1)}
	slices.SortFunc(spots, func(a, b spot) int { return cmp.Compare(a.cost, b.cost) })
	for _, s := range spots {
		if s.cost >= best.cost {
			break
		}
		isInside := s.box.Left >= p.visible.Left-2 && s.box.Right <= p.visible.Right && s.box.Overlaps(p.visible.Grown(-labelHeight))
		if !isInside || slices.ContainsFunc(p.taken, s.box.Grown(1).Overlaps) {
			continue
		}
		for i := 0; i < len(p.strokes) && s.cost < best.cost; i++ {
			switch other := &p.strokes[i]; {
			case other.From.X > s.box.Right, other.To.X < s.box.Left, slices.Contains(own, other), !other.Touches(s.box):
			case other.isPale:
				s.cost += 0.2
			default:
				s.cost++
			}
		}
		if s.cost < best.cost {
			best = s
		}
	}
	if math.IsInf(best.cost, 1) {
		return stage.Box{}, false
	}
	p.taken = append(p.taken, best.box)
	return best.box, true
}

func (p *painter) paintNotes() {
	for _, m := range p.marks {
		if m.note == "" {
			continue
		}
		var spots []spot
		at, width, colour := p.box(m).Centre(), textWidth(m.note), ink
		for _, shift := range []float64{0, -0.25, 0.25, -0.6, 0.6} {
			for _, side := range []float64{-1, 1} {
				centre := xy(at.X+shift*width, at.Y+side*(m.height/2+9))
				spots = append(spots, spot{stage.BoxAround(centre, width, noteHeight), math.Abs(shift)})
			}
		}
		if m.kind == overwritten {
			colour = bad
		}
		if box, found := p.settle(spots, nil); found {
			p.rect(m.key("note."), box, 3, panel)
			p.text(m.key("note.")+".t", box.Centre(), m.note, colour)
		}
	}
}

// paintWaits marks the requests that have no outcome yet.
func (p *painter) paintWaits() {
	text := say.Shown(say.Text("waits"))
	width := textWidth(text) + 8
	for _, s := range p.strokes {
		if s.doneAt <= p.event {
			continue
		}
		beside := spot{box: stage.BoxAround(xy(s.From.X+width/2+5, 0), width, noteHeight)}
		if box, found := p.settle([]spot{beside}, nil); found {
			p.rect("note."+s.key, box, 0, panel)
			p.text("note."+s.key+".t", box.Centre(), text, ink)
		}
	}
}

// fans groups the arrows that share a label: equal messages from one node, or equal replies to one, at about the same time.
func (p *painter) fans() (fans [][]*stroke) {
	for i := range p.strokes {
		s := &p.strokes[i]
		n := slices.IndexFunc(fans, func(fan []*stroke) bool { return s.belongsTo(fan) })
		if n < 0 {
			n, fans = len(fans), append(fans, nil)
		}
		fans[n] = append(fans[n], s)
	}
	return fans
}

func (s *stroke) belongsTo(fan []*stroke) bool {
	first := fan[0]
	isNear := s.start.time-first.start.time < idleMin && s.From.X-first.From.X < hopMax
	if s.message == nil || s.colour != first.colour || !isNear {
		return false
	}
	sharesHub := s.start.row == first.start.row
	if s.isReply {
		sharesHub = s.to == first.to
	}
	return sharesHub && s.words()[0] == first.words()[0] && s.message.Raft.GetIndex() == first.message.Raft.GetIndex()
}

func (p *painter) paintLabels() {
	for _, fan := range p.fans() {
		first := fan[0]
		fill, colour := first.colour, panel
		if first.isReply {
			fill, colour = colour, fill
		}
		for _, label := range first.words() {
			if box, found := p.settle(p.spotsOn(fan, textWidth(label)+10), fan); found {
				p.rect("label."+first.key, box, labelHeight/2.0, fill, "stroke", first.colour)
				p.boldText("label."+first.key+".t", box.Centre(), label, colour)
				break
			}
		}
	}
}

// spotsOn returns the places for a label on some arrows. The best are midway between two lines, and near the sender or the client.
func (p *painter) spotsOn(fan []*stroke, width float64) []spot {
	spots := p.spots[:0]
	for _, s := range fan[:min(len(fan), fanTriesMax)] {
		home, penalty := s.From.Y, 0.0
		if s.message == nil {
			home = 0
		}
		if s.isPale || s.isLost {
			penalty = 2
		}
		height := math.Abs(s.To.Y - s.From.Y)
		for along := 0.0; along < height; along += spotStep {
			at := s.From.Towards(s.To, along/height)
			room := math.Abs(at.Y - p.pitch*math.Round(at.Y/p.pitch))
			if room <= 12 || at.Y < p.visible.Top || at.Y > p.visible.Bottom {
				continue
			}
			cost := penalty + (math.Abs(at.Y-home)/4-room)/p.pitch
			spots = append(spots, spot{stage.BoxAround(at, width, labelHeight), cost})
			if len(fan) == 1 || s.isLost { // There is little choice, so it may hang to one side.
				for _, shift := range []float64{width/2 - 3, 3 - width/2} {
					spots = append(spots, spot{stage.BoxAround(xy(at.X+shift, at.Y), width, labelHeight), cost + 0.8})
				}
			}
		}
	}
	p.spots = spots
	return spots
}
