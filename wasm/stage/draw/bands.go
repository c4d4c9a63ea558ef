package draw

import (
	"math"
	"slices"
	"strconv"

	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// drawBands draws the bands, below everything else. A band in parts is opaque, so it comes before one that has an outline.
func drawBands(b *Canvas) {
	all := &b.Layout.bands
	if len(all.shapes) == 0 {
		return
	}
	b.Stamp.Reset()
	for i, s := range all.shapes {
		b.Stamp.AddText(all.words[i].sentence)
		b.Stamp.AddNumbers(uint64(all.values[i].Term))
		for _, stroke := range s.Strokes {
			b.Stamp.AddNumbers(math.Float64bits(stroke.Reach))
			for _, at := range stroke.Points {
				b.Stamp.AddNumbers(math.Float64bits(at.X), math.Float64bits(at.Y))
			}
		}
	}
	b.AddGroupWithTextStamp("bands", func() {
		b.Add(ui.RootLinks, "bands", "svg:g", "class", "bands")
		for _, hasOutline := range []bool{false, true} {
			for i := range all.shapes {
				if all.shapes[i].Strokes[0].Closed == hasOutline {
					drawBand(b, i)
				}
			}
		}
	})
}

// thinReach is the reach below which a stroke needs a stronger colour to be seen.
const thinReach = 5

func drawBand(b *Canvas, number int) {
	all := &b.Layout.bands
	key, s := "band."+strconv.Itoa(number), &all.shapes[number]
	class := "node-band " + ui.TermClass(all.values[number].Term) + ui.When(s.IsMajority, " majority")
	b.Add("bands", key, "svg:g", "class", class, "role", "img", "aria-label", all.words[number].sentence, "data-testid", "band")
	if s.Strokes[0].Closed {
		b.Add(key, key+".outline", "svg:path", "d", outlinePath(s.Strokes[0]), "class", "outline")
		return
	}
	// The strokes are drawn twice. The wider ones show only around the union, where they form its rim.
	for _, layer := range []string{"rim", "body"} {
		for i, stroke := range slices.Backward(s.Strokes) { // The parts cover the ends of their necks.
			width := 2 * stroke.Reach
			if layer == "rim" {
				width += 2 * stage.RimWidth
			}
			d := ui.PathThrough(stroke.Points...) + "h0.01" // A single point needs a length to get its round ends.
			b.Add(key, key+"."+layer+"."+strconv.Itoa(i), "svg:path", "d", d, "stroke-width", ui.Coord(width),
				"class", layer+ui.When(stroke.Reach < thinReach, " thin"))
		}
	}
}

// outlinePath returns the edge of a closed stroke: its sides, moved outwards, with an arc at each corner.
func outlinePath(s stage.Stroke) (d string) {
	point := func(p stage.Pixel) string { return ui.Coord(p.X) + " " + ui.Coord(p.Y) }
	for i, from := range s.Points {
		to, next := s.Points[(i+1)%len(s.Points)], s.Points[(i+2)%len(s.Points)]
		inward, nextInward := from.Direction(to).Right(), to.Direction(next).Right()
		if i == 0 {
			d = "M" + point(from.Plus(inward, -s.Reach))
		}
		d += "L" + point(to.Plus(inward, -s.Reach))
		d += "A" + point(stage.Pixel{X: s.Reach, Y: s.Reach}) + " 0 0 1 " + point(to.Plus(nextInward, -s.Reach))
	}
	return d + "Z"
}

// drawCaptions draws the captions of the bands, above the messages' arrows. Screen readers hear the bands' sentences instead.
func drawCaptions(b *Canvas) {
	all := &b.Layout.bands
	for i := range all.shapes {
		s := &all.shapes[i]
		middle := stage.Pixel{X: (s.Caption.Left + s.Caption.Right) / 2, Y: s.Caption.Top + s.Words.Height/2}
		class := "band-caption " + ui.TermClass(all.values[i].Term) + ui.When(s.Distance(middle) < 0, " inside")
		drawCaption(b, "band."+strconv.Itoa(i)+".caption", s, all.words[i], class)
	}
}

func drawCaption(b *Canvas, key string, s *stage.Band, words bandWords, class string) {
	if !s.HasCaption {
		return
	}
	l := &b.Layout
	size, detail, pitch := l.captionSizes()
	at := stage.Pixel{X: (s.Caption.Left + s.Caption.Right) / 2, Y: s.Caption.Top}
	if l.HasRows() {
		at.X = s.Caption.Right
	}
	b.AddGroup(key, [5]any{words, at, class, size, l.HasRows()}, func() {
		b.Add(ui.RootOverlay, key, "svg:g", "class", class, "transform", ui.MoveTo(at), "aria-hidden", "true", "data-testid", "band-caption")
		anchor := ui.When(l.HasRows(), " end")
		for j, line := range words.lines {
			at := stage.Pixel{Y: size + pitch*float64(j)}
			switch {
			case j < words.titleLines:
				b.Label(key, key+"."+strconv.Itoa(j), ui.Spaced(line), at, size, "title"+anchor)
			case line != "":
				b.Label(key, key+"."+strconv.Itoa(j), ui.Spaced(line), at, detail, "count"+anchor)
			}
		}
	})
}
