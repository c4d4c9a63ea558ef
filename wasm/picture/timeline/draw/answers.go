package draw

import (
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/availability"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/ui"
)

const (
	dotPitch   = 2.5 // answers that are closer than this, and equally high, share a dot
	markRadius = 2.8
	// laneSections is the number of groups into which the answers are divided by time. Only the last changes while the
	// run plays, so a frame costs the same however full the lane is.
	laneSections = 16
)

// drawAnswers draws a mark for each request that has ended by the time end. It stands where the request ended, as high
// as it took.
func drawAnswers(b *ui.Builder, m *app.Model, a stripAxis, end core.Time) {
	h, length := m.Session.History(), core.Time(math.Ceil(a.Span/laneSections))
	for i := range laneSections + 1 {
		from := core.Time(a.Start) + core.Time(i)*length
		event := min(m.Timeline.IndexAt(float64(from+length-1)), shownEvents(m))
		if from > end || event == 0 {
			return
		}
		key, record := laneKey+".answers."+strconv.Itoa(i), h.Story(h.Line()[event-1]).Clients()
		b.AddGroup(key, [2]any{a, record}, func() {
			addLayer(b, key)
			b.Paths(key, key+".", answerPaths(h, a, record, from))
		})
	}
}

// answerPaths returns the marks for the requests that ended at the time from or later.
func answerPaths(h *history.History, a stripAxis, record availability.Record, from core.Time) (paths ui.PathSet) {
	waits, dots := paths.ForClass("waits"), paths.ForClass("dots") // They are behind the other marks.
	for r := range record.Distinct(a.duration(dotPitch)) {
		if r.End < from {
			break
		}
		at := a.placeOf(h, r)
		if r.Attempts > 1 || r.Latency() > laneLatencyMax {
			writeWait(waits, a, r, at)
		}
		switch {
		case r.Outcome != core.Answered:
			writeCross(paths.ForClass("failures"), at)
		case r.Latency() > laneLatencyMax:
			writeArrowhead(paths.ForClass("beyond"), at)
		case r.Attempts > 1:
			writeRing(paths.ForClass("retries"), at)
		default:
			ui.WriteDot(dots, at.X, at.Y)
		}
	}
	return paths
}

// placeOf returns the position of a request's mark. An answer that was still on its way when the leader was lost doesn't
// end the outage, so its mark stands where the gap begins.
func (a stripAxis) placeOf(h *history.History, r availability.Request) stage.Pixel {
	end := r.End
	if r.Outcome == core.Answered && !r.IsRead {
		soon := r.End + core.Millisecond // Ongoing reports an outage only after 1 ms without a leader, so look that far ahead.
		if outage := h.Story(h.Line()[r.EndEvent-1]).Clients().Ongoing(soon); outage.Length() > 0 {
			end = outage.From
		}
	}
	return stage.Pixel{X: a.x(float64(end)), Y: a.latencyY(r.Latency())}
}

// writeWait writes a line that rises from where a request was first sent to its mark, so that a late answer can't seem
// to be due to a later event. On the lane's scale, the time that a request has waited grows along a parabola.
func writeWait(d *strings.Builder, a stripAxis, r availability.Request, at stage.Pixel) {
	sent := ui.Coord(a.x(float64(r.Start)))
	d.WriteString("M" + sent + " " + ui.Coord(a.laneBottom))
	d.WriteString("Q" + sent + " " + ui.Coord((a.laneBottom+at.Y)/2) + " " + ui.Coord(at.X) + " " + ui.Coord(at.Y))
}

func writeCross(d *strings.Builder, at stage.Pixel) {
	ui.WriteLine(d, at.X-markRadius, at.Y-markRadius, at.X+markRadius, at.Y+markRadius)
	ui.WriteLine(d, at.X-markRadius, at.Y+markRadius, at.X+markRadius, at.Y-markRadius)
}

func writeArrowhead(d *strings.Builder, at stage.Pixel) {
	d.WriteString("M" + ui.Coord(at.X) + " " + ui.Coord(at.Y-5) + "l3.5 7h-7Z")
}

func writeRing(d *strings.Builder, at stage.Pixel) {
	arc := "a" + ui.Coord(markRadius) + " " + ui.Coord(markRadius) + " 0 0 0 "
	d.WriteString("M" + ui.Coord(at.X-markRadius) + " " + ui.Coord(at.Y) + arc + ui.Coord(2*markRadius) + " 0" + arc + ui.Coord(-2*markRadius) + " 0")
}

// labelMarks labels the record's latest cross, to show what such marks mean. It also labels the retry that is notable at the
// cursor, because the headline names that one.
func labelMarks(b *ui.Builder, h *history.History, a stripAxis, record availability.Record) {
	const key = laneKey + ".notes"
	failure, retry := record.LatestFailure(), h.Story(h.At()).Clients().NotableRetry()
	b.AddGroup(key, [3]any{a, failure, retry}, func() {
		addLayer(b, key)
		var taken stage.Box
		add := func(name string, text say.Text, box stage.Box) {
			if !box.Overlaps(taken) {
				b.Add(key, key+name+".plate", "svg:rect", "class", "plate", "x", ui.Coord(box.Left-1), "y", ui.Coord(box.Top),
					"width", ui.Coord(box.Right-box.Left+2), "height", ui.Coord(laneFontSize+4), "rx", "3")
				b.Text(key, key+name, "svg:text", text, "x", ui.Coord(box.Left), "y", ui.Coord(box.Bottom))
				taken = box
			}
		}
		if failure.Attempts > 0 {
			// Translators: labels a request in a chart. {time} is how long it took in all.
			text := say.Fill("gave up, {time}", availability.Duration(failure.Latency()))
			add(".failure", text, a.noteUnder(a.placeOf(h, failure), text))
		}
		if retry.Attempts > 0 {
			// Translators: labels a request in a chart. {time} is how long it took in all.
			text := say.Fill("retried, {time}", availability.Duration(retry.Latency()))
			add(".retry", text, a.noteBeside(a.placeOf(h, retry), text))
		}
	})
}

// drawKey says what a hollow dot means, at the right end of the title's row. It returns where the key begins.
func drawKey(b *ui.Builder, a stripAxis) (left float64) {
	const key = laneKey + ".key"
	text := say.Text("retried") // Translators: the key to a kind of dot in a chart, for a request that was sent again.
	x := a.toScale().to - stage.TextWidth(say.Shown(text), laneFontSize)
	b.AddGroup(key, a, func() {
		addLayer(b, key)
		var ring strings.Builder
		writeRing(&ring, stage.Pixel{X: x - 2*markRadius, Y: laneTitleY - 4})
		b.Add(key, key+".ring", "svg:path", "class", "retries", "d", ring.String())
		b.Text(key, key+".text", "svg:text", text, "x", ui.Coord(x), "y", ui.Coord(laneTitleY))
	})
	return x - 4*markRadius
}

// noteBeside returns the box for a label on the right of a mark and above it, which leaves the quicker marks in view.
// If there is no room, it stands under the mark. Its bottom is the baseline.
func (a stripAxis) noteBeside(mark stage.Pixel, text say.Text) stage.Box {
	left, baseline := mark.X+5, max(mark.Y-7, laneTop+7)
	right := left + stage.TextWidth(say.Shown(text), laneFontSize)
	if right > a.size.Width {
		return a.noteUnder(mark, text)
	}
	return stage.Box{Left: left, Top: baseline - laneFontSize, Right: right, Bottom: baseline}
}

// noteUnder is like noteBeside, but the label ends under the mark, which leaves room for later marks. If there is no room,
// it stands above.
func (a stripAxis) noteUnder(mark stage.Pixel, text say.Text) stage.Box {
	width, baseline := stage.TextWidth(say.Shown(text), laneFontSize), mark.Y+markRadius+laneFontSize+1
	if baseline > a.laneBottom {
		baseline = mark.Y - 2*markRadius
	}
	left := max(mark.X+markRadius-width, a.toScale().from)
	return stage.Box{Left: left, Top: baseline - laneFontSize, Right: left + width, Bottom: baseline}
}
