package draw

import (
	"fmt"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/stage"
	"glassraft/wasm/table"
	"glassraft/wasm/ui"
)

// This file has what stands below the rows: the slider and the legend.

// drawSlider draws the slider that scrolls the columns, if some are hidden.
func (c *canvas) drawSlider() {
	const key, thumbMin = "log.pan", 18
	w := &c.window
	if !w.HidesOlder() && !w.HidesNewer() {
		return
	}
	total, last := w.All.Count, min(w.Last, w.All.Count)
	c.beginStamp().AddNumbers(uint64(total), uint64(w.All.Column(total).Last))
	c.AddGroupWithTextStamp(key, func() {
		box := c.SliderBox()
		c.Add(ui.RootLogPan, key, "svg:g", "class", "slider", "role", "slider", "tabindex", "0", "aria-label", "Visible indexes",
			"aria-valuemin", fmt.Sprint(last-w.First+1), "aria-valuemax", fmt.Sprint(total), "aria-valuenow", fmt.Sprint(last),
			"aria-valuetext", say.Fill("indexes {first} to {last} of {total}", w.Columns[0].First, w.All.Column(last).Last, w.All.Column(total).Last),
			"data-drag", "logs", "data-slide", string(action.ScrollLogs), "data-testid", "log-pan")
		c.RoundedBox(key, key+".hit", "hit", stage.Box{Left: box.Left, Top: box.Top - 2, Right: box.Right, Bottom: box.Bottom + 8}, 6)
		y, length := box.Centre().Y, box.Right-box.Left
		track := stage.Box{Left: box.Left, Top: y - 2.5, Right: box.Right, Bottom: y + 2.5}
		c.RoundedBox(key, key+".track", "track", track, 2.5)
		thumb, shown := track, float64(last-w.First+1)
		width := max(length*shown/float64(total), thumbMin)
		thumb.Left += (length - width) * float64(w.First-1) / (float64(total) - shown)
		thumb.Right = thumb.Left + width
		c.RoundedBox(key, key+".thumb", "thumb", thumb, 2.5)
	})
}

// drawLegend explains the looks of the entries. Screen readers get those from each entry's name.
func (c *canvas) drawLegend(unsaved bool) {
	const key, sampleWidth, gap = "log.legend", 18, 20
	hasLostItsPlace := !c.Slider && (c.window.HidesOlder() || c.window.HidesNewer()) // to a slider that the layout didn't expect
	if !c.Legend || hasLostItsPlace {
		return
	}
	c.AddGroup(key, [2]any{c.Layout, unsaved}, func() {
		if c.HasNarrowColumns() {
			c.Add(ui.RootLogPan, key, "svg:g", "class", "legend", "aria-hidden", "true")
			at := baseline(table.ColumnGap, c.Height-table.LegendHeight/2, smallSize)
			c.Label(key, key+".words", "each box shows its entry’s term", at, smallSize, "start soft")
			return
		}
		type item struct {
			words say.Text
			class string
		}
		items := []item{{"not committed", ""}, {"committed", "committed"}}
		if c.StateWidth > 0 {
			items = append(items, item{"applied", "committed applied"})
		}
		if unsaved && c.DiskWidth == 0 {
			items = append(items, item{"not on disk", "unsaved"})
		}
		starts, width := make([]float64, 0, len(items)), 0.0
		for _, it := range items {
			next := width + sampleWidth + 6 + stage.TextWidth(say.Shown(it.words), smallSize)*0.92
			if next > c.Width {
				break
			}
			starts, width = append(starts, width), next+gap
		}
		left, middle := max(min(c.NameWidth, c.Width-width+gap), 0), c.Height-table.LegendHeight/2+3
		c.Add(ui.RootLogPan, key, "svg:g", "class", "legend", "aria-hidden", "true")
		for i, start := range starts {
			name, x := key+"."+strconv.Itoa(i), left+start
			sample := stage.Box{Left: x, Top: middle - 6, Right: x + sampleWidth, Bottom: middle + 6}
			if items[i].words == "applied" {
				c.RoundedBox(key, name+".tray", "tray", sample.Grown(2), 5)
				sample = stage.Box{Left: x + 8, Top: middle - 4, Right: sample.Right - 2, Bottom: middle + 4}
			}
			c.Add(key, name, "svg:g", "class", "entry-box t0 "+items[i].class)
			c.RoundedBox(name, name+".box", "", sample, 3)
			c.Label(key, name+".words", items[i].words, baseline(x+sampleWidth+6, middle, smallSize), smallSize, "start soft")
		}
	})
}
