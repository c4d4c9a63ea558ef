package draw

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/table"
	"glassraft/wasm/ui"
)

// drawSkipped tags a tile whose entry the state machine has skipped. A tile that doesn't show its session can't be
// recognised as a duplicate, so the tag names the first copy in the leader's row and in the row that is being explained.
// Such a tag is wide, so only a row's latest skipped tile has one.
func (r *row) drawSkipped(c *canvas, parent string, e *cell, tile stage.Box) {
	const size, searchedMax, roomMin = 12, 100, 12
	words, at := say.Text("skipped"), stage.Pixel{X: tile.Centre().X, Y: tile.Bottom + 5}
	if c.Lines < 3 {
		isLater := func(other cell) bool { return other.skipped && other.ID.Index > e.ID.Index }
		if c.Storage || c.Pitch-c.RowHeight() < roomMin || slices.ContainsFunc(r.cells, isLater) {
			return
		}
		explains := (e.outlined || r.node.Role == core.Leader.String()) && table.SessionOf(e.Entry) != ""
		for back := core.Index(1); explains && back < min(e.ID.Index, searchedMax); back++ {
			if first, _ := r.node.Log.At(e.ID.Index - back); first.Text == e.Text {
				words = say.Fill("skipped: repeats index {index}", first.ID.Index)
			}
		}
		at.Y = tile.Bottom + 9
	}
	at.X = min(at.X, c.Width-e.column.Left-ui.TagBox(words, stage.Pixel{}, size).Right)
	c.Tag(parent, parent+".skipped", words, at, size, "light")
}
