package draw

import (
	"cmp"
	"math"
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/picture/stage"
)

const (
	labelGap       = 8   // the least distance between two labels in a row
	labelTolerance = 0.5 // a smaller error in a label's place doesn't matter
)

// label is a text that belongs to a point of the strip.
type label struct {
	x           float64
	text, brief say.Text // brief replaces text where that has no room; it may be empty

	width    float64
	left     float64
	isPinned bool // it is an obstacle, which has no text and stays centred on x
}

func (l label) right() float64 { return l.left + l.width }

func (l label) centre() float64 { return l.left + l.width/2 }

// nearest returns the x coordinate at which a line from the label's point meets its text. That is a little way in,
// because the width is an estimate.
func (l label) nearest() float64 {
	inset := min(l.width/2, 14)
	return min(max(l.x, l.left+inset), l.right()-inset)
}

// drift returns how far labels have been pushed off their points, in all.
func drift(labels []label) (sum float64) {
	for _, l := range labels {
		sum += math.Abs(l.nearest() - l.x)
	}
	return sum
}

// labelRow places labels side by side. Neighbours push each other aside, but keep their order.
type labelRow struct {
	room      interval
	fontSize  float64
	offsetMax float64 // how far the nearer end of a label may be from its point

	labels []label // ordered by x
}

// pin keeps a range free of labels.
func (r *labelRow) pin(taken interval) {
	obstacle := label{x: taken.from + taken.width()/2, width: taken.width(), isPinned: true}
	if labels, fits := r.with(r.labels, obstacle); fits {
		r.labels = labels
	}
}

// place adds as many labels as there is room for, and returns them from left to right. Earlier labels get the room
// first. A label with a brief form gets its full text only if that pushes no label further off its point.
func (r *labelRow) place(wanted []label) []label {
	var shortened []label
	for _, l := range wanted {
		if labels, fits := r.with(r.labels, r.measured(l, cmp.Or(l.brief, l.text))); fits {
			r.labels = labels
			if l.brief != "" {
				shortened = append(shortened, l)
			}
		}
	}
	for _, l := range shortened {
		i := slices.IndexFunc(r.labels, func(other label) bool { return other.x == l.x && other.text == l.brief })
		labels, fits := r.with(slices.Concat(r.labels[:i], r.labels[i+1:]), r.measured(l, l.text))
		if fits && drift(labels) <= drift(r.labels)+labelTolerance {
			r.labels = labels
		}
	}
	return slices.DeleteFunc(r.labels, func(l label) bool { return l.isPinned })
}

func (r *labelRow) measured(l label, text say.Text) label {
	return label{x: l.x, text: text, width: stage.TextWidth(say.Shown(text), r.fontSize)}
}

// with lays out l together with others, and reports whether they all fit. l goes before any label with the same x.
func (r *labelRow) with(others []label, l label) (labels []label, fits bool) {
	i, _ := slices.BinarySearchFunc(others, l.x, func(other label, x float64) int { return cmp.Compare(other.x, x) })
	labels = slices.Concat(others[:i], []label{l}, others[i:])
	r.spread(labels)
	return labels, !slices.ContainsFunc(labels, r.isMisplaced)
}

func (r *labelRow) isMisplaced(l label) bool {
	if l.isPinned {
		return math.Abs(l.centre()-l.x) > labelTolerance
	}
	return l.right() > r.room.to+labelTolerance || max(l.left-l.x, l.x-l.right()) > r.offsetMax
}

// spread sets the left edge of each label. Labels that would overlap form a block, which stands where they are
// displaced the least on average (the pool-adjacent-violators algorithm).
func (r *labelRow) spread(labels []label) {
	type block struct {
		first         int
		width         float64 // includes the gap after each label
		weight, wants float64 // wants is the weighted sum of the left edges that its labels would like it to have
	}
	left := func(b block) float64 { return max(min(b.wants/b.weight, r.room.to+labelGap-b.width), r.room.from) }
	var blocks []block
	for i, l := range labels {
		b := block{first: i, width: l.width + labelGap, weight: 1}
		if l.isPinned {
			b.weight = 1e6
		}
		b.wants = b.weight * (l.x - l.width/2)
		for len(blocks) > 0 {
			before := blocks[len(blocks)-1]
			if left(before)+before.width <= left(b) {
				break
			}
			b = block{before.first, before.width + b.width, before.weight + b.weight, before.wants + b.wants - b.weight*before.width}
			blocks = blocks[:len(blocks)-1]
		}
		blocks = append(blocks, b)
	}
	for _, b := range slices.Backward(blocks) {
		x := left(b)
		for i := b.first; i < len(labels); i++ {
			labels[i].left = x
			x += labels[i].width + labelGap
		}
		labels = labels[:b.first]
	}
}
