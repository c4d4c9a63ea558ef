package draw

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/availability"
	"glassraft/core/say"
	"glassraft/wasm/ui"
)

const (
	outageFontSize  = 16
	outageOffsetMax = 60 // see labelRow.offsetMax
	gapWidthMin     = 7  // a short outage in a long run is drawn this wide
	gapNarrowMax    = 14 // the dots at its ends would close a narrower gap, so it is drawn in front of them
)

// outageChart draws each outage as a shaded gap in the lane, with its length above it.
type outageChart struct {
	axis   stripAxis
	record availability.Record
	stamp  any // changes with the outages, but not with every answer

	ongoing availability.Outage
}

func newOutageChart(a stripAxis, record availability.Record, ongoing availability.Outage) outageChart {
	var latest availability.Outage
	for latest = range record.Outages(0) {
		break
	}
	total := record.Total()
	return outageChart{axis: a, record: record, ongoing: ongoing, stamp: [5]any{a, total.Outages, total.Longest, latest, ongoing}}
}

// outages returns the outages, the longest first. Of several that would share a gap, it returns only the longest.
func (c outageChart) outages() (outages []availability.Outage) {
	if c.ongoing.Length() > 0 {
		outages = append(outages, c.ongoing)
	}
	for _, s := range c.record.Buckets(c.axis.duration(gapWidthMin)) {
		if s.Outages > 0 {
			outages = append(outages, s.Longest)
		}
	}
	slices.SortStableFunc(outages, func(o, p availability.Outage) int { return cmp.Compare(p.Length(), o.Length()) })
	return outages
}

func (c outageChart) gapOf(o availability.Outage) interval {
	gap := interval{c.axis.x(float64(o.From)), c.axis.x(float64(o.To))}
	if o != c.ongoing {
		gap.to = max(gap.to, gap.from+gapWidthMin)
	}
	return gap
}

// shade draws either the narrow gaps or the others.
func (c outageChart) shade(b *ui.Builder, parent string, outages []availability.Outage, wantsNarrow bool) {
	var d strings.Builder
	for _, o := range outages {
		if gap := c.gapOf(o); (gap.width() <= gapNarrowMax) == wantsNarrow {
			ui.WriteBox(&d, gap.from, laneTop, gap.to, c.axis.laneBottom-0.5)
		}
	}
	b.Add(parent, parent+".gaps", "svg:path", "class", "gaps", "d", d.String())
}

func (c outageChart) drawBehindAnswers(b *ui.Builder) {
	const key = laneKey + ".shade"
	b.AddGroup(key, c.stamp, func() {
		addLayer(b, key)
		c.shade(b, key, c.outages(), false)
	})
}

// drawInFront draws the narrow gaps, and a bracket and a label for each outage. The labels stay inside room.
func (c outageChart) drawInFront(b *ui.Builder, room interval) {
	const key = laneKey + ".outages"
	b.AddGroup(key, [2]any{c.stamp, room}, func() {
		addLayer(b, key)
		outages := c.outages()
		c.shade(b, key, outages, true)
		var brackets, ties strings.Builder
		var labels []label
		for _, o := range outages {
			gap, length := c.gapOf(o), availability.Duration(o.Length())
			brackets.WriteString("M" + ui.Coord(gap.from) + " " + ui.Coord(laneTop+4) + "v-4H" + ui.Coord(gap.to) + ui.When(o != c.ongoing, "v4"))
			text := ui.Either(o == c.ongoing, say.Fill("no writes for {time} so far", length), say.Fill("no writes for {time}", length))
			labels = append(labels, label{x: (gap.from + gap.to) / 2, text: text, brief: length})
		}
		if len(labels) > 0 { // Without any words, the lengths would read as latencies.
			// Translators: a short label for a write outage in a chart.
			labels[0].brief = say.Fill("{time} gap", availability.Duration(outages[0].Length()))
		}
		row := labelRow{room: room, fontSize: outageFontSize, offsetMax: outageOffsetMax}
		for i, l := range row.place(labels) {
			ui.WriteLine(&ties, l.x, laneTop, l.nearest(), laneTitleY+4)
			b.Text(key, key+"."+strconv.Itoa(i), "svg:text", l.text, "class", "outage", "x", ui.Coord(l.centre()), "y", ui.Coord(laneTitleY), "data-testid", "strip.outage")
		}
		b.Add(key, key+".brackets", "svg:path", "class", "brackets", "d", brackets.String())
		b.Add(key, key+".ties", "svg:path", "d", ties.String())
	})
}
