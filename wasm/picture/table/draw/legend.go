package draw

import (
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/table"
	"glassraft/wasm/ui"
)

const (
	legendKey   = "log.legend"
	sampleWidth = 18
	sampleGap   = 5  // between a sample and its words
	legendGap   = 12 // between two items
)

// drawLegend explains the looks of the entries, and the marks of Match and Next. Screen readers get those from their names.
func (c *canvas) drawLegend(unsaved bool) {
	if !c.Legend {
		return
	}
	var leader, colour string
	if c.knower != nil {
		leader, colour = c.knower.Name, ui.TermClass(c.knower.Term)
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

// drawProgressLegend draws its items from the right edge back, and returns where they begin.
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
	label(".leader", say.Fill("{leader} knows:", say.Verbatim(leader)))
	return x
}

// drawEntryLegend draws as many items as end before right.
func (c *canvas) drawEntryLegend(unsaved bool, right, middle float64) {
	type item struct {
		words say.Text
		class string
	}
	items := []item{{"stored", ""}, {"committed", "committed"}}
	if c.StateWidth > 0 {
		items = append(items, item{"applied", "committed applied"})
	}
	if unsaved && c.DiskWidth == 0 {
		items = append(items, item{"not on disk", "unsaved"})
	}
	x := 1.0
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
		c.Add(legendKey, name, "svg:g", "class", "entry-box t0 "+it.class)
		c.RoundedBox(name, name+".box", "", sample, 3)
		c.Label(legendKey, name+".words", it.words, baseline(x+sampleWidth+sampleGap, middle, smallSize), smallSize, "start soft")
		x = end + legendGap
	}
}
