package draw

import (
	"math"
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// bands are the bands on the stage. The slices have the same order.
type bands struct {
	values []view.Band
	words  []bandWords
	shapes []stage.Band
}

// shownBands returns the bands that a look asks for. The oldest term comes first, so that two bands don't swap their looks
// whenever the other one grows.
func shownBands(look *ui.Look, m *app.Model) []view.Band {
	choice := look.Stage.Bands
	if choice == ui.NoBands {
		return nil
	}
	list := m.Session.History().Bands(choice == ui.BandsOfElection)
	if choice == ui.BandsFaded {
		return slices.DeleteFunc(list, func(b view.Band) bool { return b.Kind != view.BandHandOver })
	}
	if len(list) == 2 && (list[0].Term > list[1].Term || list[0].Term == list[1].Term && list[0].Candidate > list[1].Candidate) {
		slices.Reverse(list)
	}
	return list
}

// captionSizes returns the size of the type in a caption's title and in its other lines, and the distance between the lines.
func (l *Layout) captionSizes() (title, detail, pitch float64) {
	k := max(l.nodeScale(), 0.89)
	return 15 * k, 13 * k, 17 * k
}

// placeBands shapes the bands. Their captions keep clear of the tags and, if they can, of the messages.
func (l *Layout) placeBands(m *app.Model) {
	if len(l.bands.values) == 0 {
		return
	}
	size, detail, pitch := l.captionSizes()
	for i := range l.bands.values {
		b := &l.bands.values[i]
		words, room := wordsOfBand(b), stage.Size{Height: 4}
		for j, line := range words.lines {
			if line == "" {
				break
			}
			width := stage.TextWidth(say.Shown(line), size)
			if j > 0 {
				width = stage.TextWidth(say.Shown(line), detail) * 0.94 // It is not bold.
			}
			room = stage.Size{Width: max(room.Width, width+4), Height: room.Height + pitch}
		}
		l.bands.words = append(l.bands.words, words)
		l.bands.shapes = append(l.bands.shapes, stage.Band{Members: b.Members, IsMajority: b.IsMajority(), Words: room})
	}
	avoid := stage.Obstacles{Fixed: l.taken, Busy: l.busyPlaces(m)}
	l.PlaceBands(l.bands.shapes, avoid)
	for _, s := range l.bands.shapes {
		if s.HasCaption {
			l.taken = append(l.taken, s.Caption)
		}
	}
}

// busyPlaces returns the places where messages show their words. While the run plays fast there are none, because captions
// that gave way would only jump about.
func (l *Layout) busyPlaces(m *app.Model) (boxes []stage.Box) {
	if isPlayingFast(m) || len(l.Nodes) >= stage.ManyNodes {
		return nil
	}
	messages := m.Session.Frame.Messages
	for i := range messages[:min(len(messages), 2*pillsMax)] {
		v := &messages[i]
		if !l.IsOnStage(v) || isHeartbeat(v) || l.IsCut(v.From, v.To) {
			continue
		}
		from, to := l.NodePosition(v.From), l.NodePosition(v.To)
		if l.HasRows() {
			boxes = append(boxes, stage.Box{Top: to.Y - 8, Right: to.X, Bottom: to.Y + 8})
			continue
		}
		for _, fraction := range []float64{0.38, 0.46, 0.54, 0.62} {
			boxes = append(boxes, stage.BoxAround(from.Towards(to, fraction), 90, 50))
		}
	}
	return boxes
}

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

func drawBand(b *Canvas, number int) {
	all := &b.Layout.bands
	key, s := "band."+strconv.Itoa(number), &all.shapes[number]
	class := "quorum " + ui.TermClass(all.values[number].Term) + ui.When(s.IsMajority, " majority")
	b.Add("bands", key, "svg:g", "class", class, "role", "img", "aria-label", all.words[number].sentence, "data-testid", "band")
	if s.Strokes[0].Closed {
		b.Add(key, key+".outline", "svg:path", "d", outlinePath(s.Strokes[0]), "class", "outline")
		return
	}
	// The strokes are drawn twice. The wider ones show only around the union, where they form its rim.
	for _, layer := range []string{"rim", "body"} {
		for i, stroke := range s.Strokes {
			width := 2 * stroke.Reach
			if layer == "rim" {
				width += 2 * stage.RimWidth
			}
			d := ui.PathThrough(stroke.Points...) + "h0.01" // A single point needs a length to get its round ends.
			b.Add(key, key+"."+layer+"."+strconv.Itoa(i), "svg:path", "d", d, "stroke-width", ui.Coord(width), "class", layer)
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
	l := &b.Layout
	size, detail, pitch := l.captionSizes()
	for i, s := range l.bands.shapes {
		if !s.HasCaption {
			continue
		}
		key, lines := "band."+strconv.Itoa(i)+".caption", l.bands.words[i].lines
		at := stage.Pixel{X: (s.Caption.Left + s.Caption.Right) / 2, Y: s.Caption.Top}
		class := "band-caption " + ui.TermClass(l.bands.values[i].Term) + ui.When(s.Distance(at.Plus(stage.Pixel{Y: 0.5}, s.Words.Height)) < 0, " inside")
		if l.HasRows() {
			at.X = s.Caption.Right
		}
		b.AddGroup(key, [5]any{lines, at, class, size, l.HasRows()}, func() {
			b.Add(ui.RootOverlay, key, "svg:g", "class", class, "transform", ui.MoveTo(at), "aria-hidden", "true", "data-testid", "band-caption")
			anchor := ui.When(l.HasRows(), " end")
			b.Label(key, key+".title", ui.Spaced(lines[0]), stage.Pixel{Y: size}, size, "title"+anchor)
			for j := 1; j < len(lines) && lines[j] != ""; j++ {
				b.Label(key, key+"."+strconv.Itoa(j), ui.Spaced(lines[j]), stage.Pixel{Y: size + pitch*float64(j)}, detail, "count"+anchor)
			}
		})
	}
}
