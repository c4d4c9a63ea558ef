package draw

import (
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/table"
	"glassraft/wasm/ui"
)

const (
	legendKey   = "log.legend"
	sampleWidth = 18
	sampleGap   = 5  // between a sample and its label
	legendGap   = 12 // between two items
)

// drawLegend explains the styles of the entries, and the marks for Match and Next. It is hidden from screen readers,
// because each element's accessible name has the same information.
func (c *canvas) drawLegend(unsaved bool) {
	if !c.Legend {
		return
	}
	var leader, colour string
	if c.progressLeader != nil {
		leader, colour = c.progressLeader.Name, ui.TermClass(c.progressLeader.Term)
	}
	c.AddGroup(legendKey, [4]any{c.Layout, unsaved, leader, colour}, func() {
		c.Add(ui.RootLogMarks, legendKey, "svg:g", "class", "legend", "aria-hidden", "true")
		middle, right := c.Height-table.LegendHeight/2+3, c.Width
		if leader != "" {
			right = c.drawProgressLegend(leader, colour, middle) - legendGap
		}
		c.drawEntryLegend(unsaved, right, middle)
	})
}

// drawProgressLegend draws the items for Match and Next from right to left, and returns their left edge.
func (c *canvas) drawProgressLegend(leader, colour string, middle float64) (x float64) {
	key := c.Add(legendKey, legendKey+".known", "svg:g", "class", "known "+colour)
	x = c.Width
	label := func(name string, words say.Text) {
		x -= smallWidth(words)
		c.Label(key, key+name, words, baseline(x, middle, smallSize), smallSize, "start soft")
		x -= sampleGap
	}
	label(".next.words", "next")
	c.drawCaret(key, key+".next", stage.Pixel{X: x - 4, Y: middle}, "")
	x -= sampleWidth
	label(".match.words", "match")
	c.drawMatch(key, x-sampleWidth, stage.Pixel{X: x, Y: middle})
	x -= sampleWidth + sampleGap
	if title := say.Fill("{leader} knows:", say.Verbatim(leader)); x-smallWidth(title)-sampleGap-legendGap >= c.roomForApplied() {
		label(".leader", title)
	}
	return x
}

// roomForApplied returns the width to reserve for the items "stored", "committed" and "applied". It is 0 unless state
// machines are shown on a projector.
func (c *canvas) roomForApplied() float64 {
	if !c.model.Appearance.Presenting || c.StateWidth == 0 {
		return 0
	}
	return 1 + 3*(sampleWidth+sampleGap) + 2*legendGap + smallWidth("stored") + smallWidth("committed") + smallWidth("applied")
}

// drawEntryLegend draws the items for the entries' styles. It omits those that would end after the x coordinate right.
func (c *canvas) drawEntryLegend(unsaved bool, right, middle float64) {
	type item struct {
		words say.Text
		class string
	}
	items := []item{{"stored", ""}, {"committed", "committed"}}
	if c.StateWidth > 0 && (!c.Storage || !c.Narrow) {
		items = append(items, item{"applied", "committed applied"})
	}
	if unsaved && c.DiskWidth == 0 || c.Storage {
		items = append(items, item{"not on disk", "unsaved"})
	}
	x := 1.0
	if c.Storage { // Align right, because the bands' captions use the left part of this line.
		x, items = right, append(items, item{"snapshot", "slab"})
		for _, it := range items {
			x -= sampleWidth + sampleGap + smallWidth(it.words) + legendGap
		}
	}
	if c.roomForApplied() > right { // Not all three fit. Put "applied" first, because it is the hardest to guess.
		slices.Reverse(items[:3])
	}
	for i, it := range items {
		name, end := legendKey+"."+strconv.Itoa(i), x+sampleWidth+sampleGap+smallWidth(it.words)
		if end > right {
			return
		}
		sample := stage.Box{Left: x, Top: middle - 6, Right: x + sampleWidth, Bottom: middle + 6}
		if it.words == "applied" {
			c.RoundedBox(legendKey, name+".tray", "tray", sample.Grown(2), 5)
			sample = stage.Box{Left: x + 8, Top: middle - 4, Right: sample.Right - 2, Bottom: middle + 4}
		}
		c.Add(legendKey, name, "svg:g", "class", ui.When(it.class != "slab", "entry-box t0 ")+it.class)
		c.RoundedBox(name, name+".box", "", sample, 3)
		c.Label(legendKey, name+".words", it.words, baseline(x+sampleWidth+sampleGap, middle, smallSize), smallSize, "start soft")
		x = end + legendGap
	}
}
