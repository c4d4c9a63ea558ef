package draw

import (
	"glassraft/core/say"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/table"
)

// smallLinesHeight is the minimum height of an entry that has room for two lines of small text.
const smallLinesHeight = 26

// textWidth returns the width of text in the small, non-bold font, which table.css enlarges on a projector.
func (c *canvas) textWidth(text say.Text) float64 {
	width := smallWidth(text) * stage.RegularWidth
	if c.model.Appearance.Presenting {
		return width * table.TextSize / smallSize
	}
	return width
}

// firstThatFits returns the first of texts that is no wider than room, or "".
func (c *canvas) firstThatFits(room float64, texts ...say.Text) say.Text {
	for _, text := range texts {
		if c.textWidth(text) <= room {
			return text
		}
	}
	return ""
}

// drawLines draws two lines of text in a box, or only the first if the height is too small. class styles the second
// line.
func (c *canvas) drawLines(key string, box stage.Box, class string, first, second say.Text) {
	x, y, half := box.Left+table.EntryInset, box.Centre().Y, min(8.5, c.EntryHeight/4)
	if c.EntryHeight < smallLinesHeight || second == "" {
		half = 0
	}
	c.Label(key, key+".first", first, baseline(x, y-half, smallSize), smallSize, "start")
	if half > 0 {
		c.Label(key, key+".second", second, baseline(x, y+half, smallSize), smallSize, "start "+class)
	}
}

// textRoom returns the width of the lines that drawLines can put into a box.
func textRoom(box stage.Box) float64 { return box.Right - box.Left - table.EntryInset - 1 }
