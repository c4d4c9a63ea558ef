package draw

import (
	"math"
	"slices"
	"sort"
	"strconv"
	"strings"

	"glassraft/wasm/app"
	"glassraft/wasm/app/session"
	panelsdraw "glassraft/wasm/panels/draw"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// The sizes of the story's numbers on the strip, in CSS pixels.
const (
	numberRadius     = 10
	numberDigitWidth = 7.5
	numberGap        = 2
	numberShiftMax   = 46 // how far a number may stand from its moment, to make room for earlier ones
	numberSparseGap  = 30 // the gap between the numbers of a story that is too long for the strip
	numberDotGap     = 6  // the least distance between the dots of the items that have no room for a number
)

// stripNumber is the number of an item on the strip.
type stripNumber struct {
	number int // counted from 1
	x      float64
}

// halfWidth returns half the width of a number's circle, which is a pill from 100 on.
func (n stripNumber) halfWidth() float64 {
	return max(numberRadius, float64(len(strconv.Itoa(n.number)))*numberDigitWidth/2+2.5)
}

func (n stripNumber) touches(o stripNumber) bool {
	return math.Abs(n.x-o.x) < n.halfWidth()+o.halfWidth()+numberGap/2
}

// layOutNumbers returns the numbers that have room on a strip, in order; they never touch. x returns the position of an
// item, by index. The item with the number current is always among them, unless that is 0. The cost depends on the width,
// and hardly on the count.
func layOutNumbers(count, current int, width float64, x func(i int) float64) []stripNumber {
	gap, shiftMax := float64(numberGap), float64(numberShiftMax)
	if float64(count)*(2*numberRadius+numberGap) > width {
		gap, shiftMax = numberSparseGap, 0
	}
	var list []stripNumber
	for i, free := 0, 0.0; i < count; {
		n := stripNumber{i + 1, x(i)}
		if least := free + n.halfWidth(); n.x < least-shiftMax && i > 0 {
			i += sort.Search(count-i, func(j int) bool { return x(i+j) >= least-shiftMax })
			continue
		}
		n.x = max(n.x, free+n.halfWidth())
		list, free, i = append(list, n), n.x+n.halfWidth()+gap, i+1
	}
	for i, edge := len(list)-1, width-1; i >= 0; i-- { // Push back the numbers that have passed the right end.
		n := &list[i]
		n.x = min(n.x, edge-n.halfWidth())
		edge = n.x - n.halfWidth() - numberGap
	}
	list = slices.DeleteFunc(list, func(n stripNumber) bool { return n.x < n.halfWidth() })
	at := sort.Search(len(list), func(i int) bool { return list[i].number >= current })
	if shown := at < len(list) && list[at].number == current; shown || current == 0 {
		return list
	}
	n := stripNumber{number: current}
	n.x = min(max(x(current-1), n.halfWidth()), width-n.halfWidth())
	if at > 0 {
		n.x = max(n.x, min(list[at-1].x, width-n.halfWidth())) // Keep the numbers in order.
	}
	return slices.DeleteFunc(slices.Insert(list, at, n), func(o stripNumber) bool { return o != n && o.touches(n) })
}

// drawStripNumbers repeats the numbers of the story on the strip. They are the notches of its slider: the pointer snaps to
// them. The keyboard and screen readers have the story itself.
func drawStripNumbers(b *ui.Builder, m *app.Model, a stripAxis) {
	type stamp struct {
		axis  stripAxis
		story session.Story
		event int
	}
	s := m.Session.Story()
	happened, current := panelsdraw.StoryPosition(m)
	b.AddGroup("strip.numbers", stamp{a, s, current}, func() {
		b.Add(ui.RootStrip, "strip.numbers", "svg:g", "aria-hidden", "true", "transform", ui.MoveTo(stage.Pixel{Y: a.line()}))
		x := func(i int) float64 { return a.x(m.Timeline.Position(s.Story.Item(i).Event)) }
		numbers := layOutNumbers(s.Len(), happened, a.size.Width, x)
		if len(numbers) < s.Len() {
			var dots strings.Builder
			for i := 0; i < s.Len(); {
				at := x(i)
				ui.WriteDot(&dots, at, 0)
				i += sort.Search(s.Len()-i, func(j int) bool { return x(i+j) >= at+numberDotGap })
			}
			b.Add("strip.numbers", "strip.dots", "svg:path", "class", "more", "d", dots.String())
		}
		for _, n := range numbers {
			item, number := s.Item(n.number-1), strconv.Itoa(n.number)
			key := "strip.number." + number
			b.Add("strip.numbers", key, "svg:g",
				"class", "number"+panelsdraw.StoryPlaceClasses[panelsdraw.StoryPlaceOf(&item, current)]+ui.When(item.Broken, " bad"),
				"transform", ui.MoveTo(stage.Pixel{X: n.x}),
				"data-snap", strconv.Itoa(item.Event),
				"data-testid", "strip.number")
			b.Text(key, key+".title", "svg:title", item.Text)
			b.Add(key, key+".ring", "svg:rect", "x", ui.Coord(-n.halfWidth()), "y", "-10", "width", ui.Coord(2*n.halfWidth()), "height", "20", "rx", "10")
			b.Text(key, key+".text", "svg:text", number, "y", "4")
		}
	})
}
