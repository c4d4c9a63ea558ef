package diagram

import (
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/picture/stage"
)

const (
	legendPitch    = 20
	legendWidthMin = 600 // a narrower legend has no samples
	sampleWidth    = 28
)

func legendHeight(v View) float64 { return new(canvas).legend(v) }

// legend draws the legend in as many rows as it needs, and returns its height.
func (c *canvas) legend(v View) float64 {
	next, count := xy(margin, legendPitch/2), 0
	// item writes a text after a gap, and returns a key and a place for the sample in that gap.
	item := func(text say.Text, gap float64) (string, stage.Pixel) {
		text = say.Shown(text)
		width := gap + stage.TextWidth(text, 11)
		if next.X > margin && next.X+width > v.Width {
			next = xy(margin, next.Y+legendPitch)
		}
		key, at := "legend."+strconv.Itoa(count), next
		c.leftText(key+".words", xy(at.X+gap, at.Y), text, soft, "11.5", "400")
		next.X += width + 12
		count++
		return key, xy(at.X+gap/2-3, at.Y)
	}
	if v.Width >= legendWidthMin {
		key, at := item("stored", sampleWidth)
		c.mark(key, mark{kind: stored, width: 18, height: 12}, at, false)
		key, at = item("committed", sampleWidth)
		c.mark(key, mark{kind: committed, width: 25, height: 19}, at, false)
		key, at = item("applied", sampleWidth)
		c.mark(key, mark{kind: committed, width: 24, height: 18}, at, true)
		key, at = item("empty entry", sampleWidth/2)
		c.mark(key, mark{kind: stored, width: 9, height: 12}, at, false)
		key, at = item("lost", sampleWidth/2)
		c.path(key, cross(at, 3.5), bad, "2", "stroke-linecap", "round")
		key, at = item("in flight", sampleWidth/2)
		c.rect(key, stage.BoxAround(at, 8, 8), 4, soft)
		key, at = item("after the majority", sampleWidth)
		c.path(key, lineWithHead(xy(at.X-10, at.Y), xy(at.X+10, at.Y)), soft, "1", "opacity", ".45")
		key, at = item("network cut", sampleWidth)
		c.wall(key, at.X-11, at.X+11, at.Y)
		key, at = item("time skipped", sampleWidth-8)
		c.rect(key, stage.BoxAround(at, 14, 16), 0, shade)
	}
	item("Distance shows order, not duration.", 0)
	if v.Width >= legendWidthMin && !v.All {
		item("Routine messages show only if they matter.", 0)
	}
	return next.Y + legendPitch/2 + 4
}
