package draw

import (
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/availability"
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
			b.Paths(key, key+".", answerPaths(a, record, from))
		})
	}
}

// answerPaths returns the marks for the requests that ended at the time from or later.
func answerPaths(a stripAxis, record availability.Record, from core.Time) (paths ui.PathSet) {
	waits, dots := paths.ForClass("waits"), paths.ForClass("dots") // They are behind the other marks.
	for r := range record.Distinct(a.duration(dotPitch)) {
		if r.End < from {
			break
		}
		at := a.placeOf(r)
		if r.Attempts > 1 || r.Latency() > laneLatencyMax {
			writeWait(waits, a, r)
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

func (a stripAxis) placeOf(r availability.Request) stage.Pixel {
	return stage.Pixel{X: a.x(float64(r.End)), Y: a.latencyY(r.Latency())}
}

// writeWait writes a line that rises from where a request was first sent to its mark, so that a late answer can't seem
// to be due to a later event. On the lane's scale, the time that a request has waited grows along a parabola.
func writeWait(d *strings.Builder, a stripAxis, r availability.Request) {
	sent, at := ui.Coord(a.x(float64(r.Start))), a.placeOf(r)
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

// explainLatestRetry labels the latest slow request that was retried or given up, which serves as the key to all such marks.
func explainLatestRetry(b *ui.Builder, a stripAxis, record availability.Record) {
	const key = laneKey + ".retry"
	const latencyMin = 300 * core.Millisecond // A lower label would cover the usual answers.
	b.AddGroup(key, [2]any{a, record}, func() {
		addLayer(b, key)
		for r := range record.Distinct(core.Never) {
			isAnswered := r.Outcome == core.Answered
			if r.Latency() < latencyMin || isAnswered && r.Attempts == 1 {
				continue
			}
			// Translators: labels a request in a chart. {time} is how long it took in all.
			text := say.Fill(ui.Either(isAnswered, say.Text("retried, {time}"), say.Text("gave up, {time}")), availability.Duration(r.Latency()))
			at := a.placeOf(r)
			if left := at.X + 7; left+stage.TextWidth(say.Shown(text), laneFontSize) <= a.size.Width {
				b.Text(key, key+".label", "svg:text", text, "class", "note", "x", ui.Coord(left), "y", ui.Coord(max(at.Y+4, laneTop+7)))
			}
			return
		}
	})
}
