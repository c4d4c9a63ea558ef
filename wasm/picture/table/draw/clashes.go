package draw

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/ui"
)

// drawClash outlines the row's entry and state machine if they show a safety violation. A missing entry gets an empty
// outline.
func (r *row) drawClash(c *canvas) {
	clash := ui.ClashesOf(c.Builder, c.model)[r.node.ID]
	if clash.Index == 0 && !clash.State {
		return
	}
	key, top := r.key+".clash", c.Top+float64(r.position)*c.Pitch
	c.AddGroup(key, [4]any{clash, top, r.hiddenUpTo, c.columnsStamp}, func() {
		c.Add(ui.RootLogMarks, key, "svg:g", "data-testid", key)
		frame := func(part string, label say.Text, left, right float64) {
			group := c.cell(key, key+part, "img", label)
			box := stage.Box{Left: left, Top: top, Right: right, Bottom: top + c.LineHeight()}
			c.RoundedBox(group, group+".frame", "clash", box, min(9, c.LineHeight()/4))
		}
		if hasColumn := clash.Index > 0 && len(c.grid) > 0 && clash.Index <= c.grid[len(c.grid)-1].Last; hasColumn {
			label := say.Fill("{node}’s log breaks a guarantee at index {index}", r.node.Name, clash.Index)
			frame(".entry", label, c.grid.Left(clash.Index)-3, c.grid.Right(clash.Index)+3)
		}
		if clash.State && c.StateWidth > 0 {
			frame(".state", say.Fill("{node}’s state machine breaks a guarantee", r.node.Name), c.StateLeft(), r.stateBox(c, false).Right-3)
		}
	})
}

// clashingIndexes returns the indexes at which a safety property is violated.
func (c *canvas) clashingIndexes() (indexes []core.Index) {
	for _, clash := range ui.ClashesOf(c.Builder, c.model) {
		if clash.Index > 0 && !slices.Contains(indexes, clash.Index) {
			indexes = append(indexes, clash.Index)
		}
	}
	return indexes
}
