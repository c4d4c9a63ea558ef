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

const laneKey = "strip.clients"

// The sizes of the clients' lane, in the strip's units.
const (
	laneTop            = 25  // the title and the labels of the outages are above it
	laneTitleY         = 14  // their baseline
	timeScaleHeight    = 15  // the time scale is below the lane
	belowLane          = 71  // the height of the time scale, the leaders, the notches and their labels
	laneStripHeightMin = 124 // the least height of a strip with a lane
	laneWideMin        = 560 // the least width of a strip with room for the full title
	laneFontSize       = 12
)

const second = 1000 * core.Millisecond

// laneLatencyMax is the latency that fills the lane's height. The scale is fixed, so that one slow answer doesn't flatten
// all the others.
const laneLatencyMax = second

// latencyY returns the y coordinate of a latency. The square root leaves a healthy cluster up to a quarter of the height.
func (a stripAxis) latencyY(latency core.Time) float64 {
	share := math.Sqrt(float64(min(latency, laneLatencyMax)) / float64(laneLatencyMax))
	return a.laneBottom - share*(a.laneBottom-laneTop)
}

// fineScale lists the latencies that a large lane labels. A healthy cluster's answers lie between the last two.
var fineScale = [...]core.Time{second / 2, second / 4, second / 10, second / 40}

func (a stripAxis) hasRoomForFineScale() bool {
	const pitchMin = laneFontSize - 1
	return a.size.Width >= laneWideMin && a.latencyY(fineScale[3])-a.latencyY(fineScale[2]) >= pitchMin
}

// duration returns the time that a width stands for.
func (a stripAxis) duration(width float64) core.Time {
	return max(core.Time(width*a.Span/a.toScale().width()), 1)
}

// drawLane draws what the clients have experienced up to the time end, from the back to the front.
func drawLane(b *ui.Builder, m *app.Model, a stripAxis, record availability.Record, end core.Time) {
	total, ongoing := record.Total(), record.Ongoing(end)
	title := ui.Either(total.Writes == total.Answers, say.Text("Time to answer a write"), say.Text("Time to answer a request"))
	if a.size.Width < laneWideMin {
		title = say.Text("Latency")
	}
	_, hasClients := m.Timeline.ClientsStart()
	outages := newOutageChart(a, record, ongoing)
	outages.drawBehindAnswers(b)
	drawScales(b, a, hasClients)
	drawAnswers(b, m, a, end)
	room := interval{a.margin + stage.TextWidth(say.Shown(title), laneFontSize) + labelGap, a.size.Width}
	if total.SlowestRetried > 0 && a.size.Width >= laneWideMin { // On a phone, the outages need the row.
		room.to = drawKey(b, a)
	}
	outages.drawInFront(b, room)

	if m.Session.IsRunning() { // Frequent updates would make the Orca screen reader drop announcements.
		total.Answers = 0
	}
	stamp := [8]any{a, title, total.Answers, total.Writes > 0, total.Slowest, total.Outages, total.Longest, ongoing.Length() > 0}
	b.AddGroup(laneKey, stamp, func() {
		b.Add(ui.RootStrip, laneKey, "svg:g", "class", "clients", "role", "img", "data-testid", laneKey,
			"aria-label", describeLane(total, ongoing))
		b.Text(laneKey, laneKey+".title", "svg:text", title, "class", "title", "x", ui.Coord(a.margin), "y", ui.Coord(laneTitleY))
	})
}

// addLayer begins a group of the lane's shapes. Screen readers get describeLane instead.
func addLayer(b *ui.Builder, key string) {
	b.Add(ui.RootStrip, key, "svg:g", "class", "clients", "aria-hidden", "true")
}

// drawScales draws the scale of latency on the left of the lane and, once there are clients, the time scale below it.
func drawScales(b *ui.Builder, a stripAxis, hasClients bool) {
	const key = laneKey + ".scales"
	b.AddGroup(key, [2]any{a, hasClients}, func() {
		addLayer(b, key)
		var rules, ground strings.Builder
		r := a.toScale()
		addRule := func(latency core.Time, text say.Text) {
			y := a.latencyY(latency)
			ui.WriteLine(&rules, r.from, y, r.to, y)
			b.Text(key, key+"."+latency.String(), "svg:text", text, "x", ui.Coord(r.from-4), "y", ui.Coord(y+5), "text-anchor", "end")
		}
		addRule(laneLatencyMax, say.Fill("≥ {time}", wholeSeconds(laneLatencyMax)))
		if a.hasRoomForFineScale() {
			for _, latency := range fineScale {
				addRule(latency, availability.Duration(latency))
			}
		} else {
			addRule(second/10, say.Fill("{seconds}.{tenths} s", 0, 1))
		}
		ui.WriteLine(&ground, r.from, a.laneBottom, r.to, a.laneBottom)
		step := timeScaleStep(a)
		for at := core.Time(math.Ceil(a.Start/float64(step))) * step; hasClients && float64(at) <= a.Start+a.Span; at += step {
			x := a.x(float64(at))
			ui.WriteLine(&ground, x, a.laneBottom, x, a.laneBottom+2)
			b.Text(key, key+".at."+strconv.Itoa(int(at/second)), "svg:text", wholeSeconds(at),
				"x", ui.Coord(x), "y", ui.Coord(a.laneBottom+timeScaleHeight-2), "text-anchor", "middle")
		}
		b.Add(key, key+".rules", "svg:path", "class", "rule", "d", rules.String())
		b.Add(key, key+".ground", "svg:path", "class", "ground", "d", ground.String())
	})
}

func wholeSeconds(t core.Time) say.Text { return say.Fill("{seconds} s", int64(t/second)) }

// timeScaleStep returns a round number of seconds that leaves enough room between the labels of the time scale.
func timeScaleStep(a stripAxis) core.Time {
	const pitchMin = 60
	for decade := second; ; decade *= 10 {
		for _, factor := range []core.Time{1, 2, 5} {
			if factor*decade >= a.duration(pitchMin) {
				return factor * decade
			}
		}
	}
}

// describeLane returns the lane's text alternative. The story lists each outage.
func describeLane(total availability.Summary, ongoing availability.Outage) say.Text {
	sentences := []say.Text{"A chart of how long the clients wait for each answer."}
	if total.Answers > 0 {
		sentences = append(sentences, say.Count(total.Answers,
			"The clients got {n} answer, which took {time}.", "The clients got {n} answers, and the slowest took {time}.", availability.Duration(total.Slowest)))
	}
	if total.Outages > 0 || total.Writes > 0 && ongoing.Length() == 0 {
		sentences = append(sentences, total.OutagesText())
	}
	switch {
	case ongoing.Length() > 0:
		sentences = append(sentences, say.Text("At the end of the chart, no write is being answered."))
	case total.Writes == 0:
		sentences = append(sentences, say.Text("No write has been answered yet."))
	}
	return say.Sentences(sentences...)
}
