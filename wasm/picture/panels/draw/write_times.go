package draw

import (
	"strconv"

	"glassraft/core"
	"glassraft/core/availability"
	"glassraft/wasm/narration/situation"
	"glassraft/wasm/ui"
)

// drawWriteTimes draws a bar for each write's latency. The scale covers at least a round trip to the second data
// centre, so that a new write rarely rescales the other bars.
func drawWriteTimes(b *ui.Builder, writes []situation.Write) {
	if len(writes) == 0 {
		return
	}
	longest := 130 * core.Millisecond
	for _, w := range writes {
		longest = max(longest, w.Took)
	}
	list := b.Add("headline.text", "times", "ul", "class", "write-times", "aria-label", "How long the latest writes took", "data-testid", "write-times")
	for i, w := range writes {
		row := b.Add(list, "times."+strconv.Itoa(i), "li")
		b.Text(row, row+".label", "span", string(w.Label()))
		b.Text(row, row+".time", "span", availability.Duration(w.Took))
		bar := b.Add(row, row+".bar", "svg:svg", "aria-hidden", "true")
		b.Add(bar, bar+".fill", "svg:rect", "width", ui.Coord(100*float64(w.Took)/float64(longest))+"%", "height", "100%", "rx", "2")
	}
}
