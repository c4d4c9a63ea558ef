package draw

import (
	"fmt"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/stage"
	"glassraft/wasm/table"
	"glassraft/wasm/ui"
)

// drawLid draws the lid over the entries that a snapshot covers and that the log still holds.
func (r *row) drawLid(c *canvas, cell string) {
	const inset = 9
	key, columns := r.key+".lid", c.window.Columns[r.compacted:]
	box := stage.Box{Left: columns[0].Left, Top: c.Rim - 4, Right: columns[r.covered-1].Right, Bottom: c.Rim}
	if c.LidRoom {
		box.Top = c.Rim - table.LidHeight
	}
	c.Add(cell, key, "svg:g", "class", "lid", "data-testid", key)
	c.Text(key, key+".title", "svg:title", r.describeSnapshot())
	c.RoundedBox(key, key+".box", "", box, min(6, (box.Bottom-box.Top)/2))
	word := say.Text("snapshot")
	room := box.Right - box.Left - 2*inset - stage.TextWidth(say.Shown(word), smallSize)
	if !c.LidRoom || room < -2*inset {
		return
	}
	valuesWidth := stage.TextWidth(r.snapshot, smallSize) + inset
	fitsOnlyAlone := valuesWidth > room && valuesWidth <= box.Right-box.Left
	if r.compacted > 0 && r.snapshot != "" && fitsOnlyAlone { // The slab has the word.
		c.Label(key, key+".holds", r.snapshot, baseline(box.Centre().X, box.Centre().Y, smallSize), smallSize, "strong")
		return
	}
	at := baseline(box.Left+inset+min(room/2, 0), box.Centre().Y, smallSize)
	c.Label(key, key+".word", word, at, smallSize, "start")
	if r.snapshot != "" && valuesWidth <= room {
		c.Label(key, key+".holds", r.snapshot, stage.Pixel{X: box.Right - room, Y: at.Y}, smallSize, "start strong")
	}
}

// drawCompacted draws one cell for all entries that a node has compacted: a slab as far as its snapshot covers them, and then a gap.
func (r *row) drawCompacted(c *canvas) {
	key, end := r.key+".snapshot", r.node.Log.Compacted
	c.cell(r.key, key, "cell", r.describeSnapshot(), "aria-colspan", strconv.Itoa(r.compacted), "data-testid", key)
	if snapshot := r.node.Log.Snapshot.ID; snapshot.Index < end.Index {
		end = snapshot
	}
	covered := c.window.UpTo(end.Index)
	if covered > 0 {
		r.drawSlab(c, key, c.window.Columns[covered-1], end)
	}
	if covered == r.compacted {
		return
	}
	box := c.entryBox(c.window.Columns[covered], true)
	box.Right = c.window.Columns[r.compacted-1].Right
	gap := c.Add(key, key+".gap", "svg:g", "class", "gone t0")
	c.RoundedBox(gap, gap+".box", "", box.Grown(-1), 6)
	// Translators: stands in the place of entries that are neither in the log nor in a snapshot.
	word := say.Text("discarded")
	if c.Lines > 0 && stage.TextWidth(say.Shown(word), smallSize)*stage.RegularWidth <= box.Right-box.Left {
		c.Label(gap, gap+".word", word, baseline(box.Centre().X, box.Centre().Y, smallSize), smallSize, "soft")
	}
}

// drawSlab draws a snapshot from the first visible column to the column last. end is the last entry that it stands for.
func (r *row) drawSlab(c *canvas, key string, last table.Placed, end core.LogID) {
	const lastWidth, textInset = 54, 16
	box := c.entryBox(last, true)
	box.Left = c.window.Columns[0].Left
	// Each snapshot gets a slab of its own, which arrives with an animation.
	slab, width := fmt.Sprintf("%s.%d", key, end.Index), box.Right-box.Left
	showsEnd := c.EntryHeight >= twoLinesHeight && last.Last == end.Index
	contents := ui.When(last.Last == r.node.Log.Snapshot.ID.Index, r.snapshot) // The values are those at the snapshot's end.
	title, contentsWidth := say.Text("snapshot"), stage.TextWidth(contents, ui.EntrySize)
	room := width - lastWidth - textInset
	fitsOnlyAlone := contentsWidth > room && contentsWidth <= width-2*table.EntryInset
	if showsEnd && !fitsOnlyAlone && room >= stage.TextWidth(say.Shown(title), smallSize) {
		c.Slab(key, slab, box, ui.When(contentsWidth <= room, contents), end.Term, lastWidth)
		return
	}
	c.Add(key, slab, "svg:g", "class", "slab")
	c.RoundedBox(slab, slab+".box", "", box, min(7, c.EntryHeight/4))
	if c.Lines == 0 {
		return
	}
	second := ui.When(showsEnd, ui.TermText(end.Term))
	if contents != "" && fitsOnlyAlone {
		if both := ui.Commas(title, second); stage.TextWidth(say.Shown(both), smallSize) <= width {
			title = both
		}
		second = contents
	}
	at := box.Centre()
	if second != "" {
		c.Label(slab, slab+".second", second, baseline(at.X, at.Y+8, smallSize), smallSize, "")
		at.Y -= 8
	}
	c.Label(slab, slab+".title", title, baseline(at.X, at.Y, smallSize), smallSize, "")
}

// describeSnapshot describes a node's snapshot, and what it holds.
func (r *row) describeSnapshot() say.Text {
	return ui.Labelled(snapshotTitle(&r.node.Log), r.snapshot)
}

// snapshotTitle says how far a log's snapshot reaches. Usually it covers all compacted entries, but a driver may discard more.
func snapshotTitle(log *view.Log) say.Text {
	last, discarded := log.Snapshot.ID, log.Compacted.Index
	if discarded > last.Index {
		snapshot := ui.When(last.Index > 0, say.Fill("snapshot to index {index}, term {term}", last.Index, last.Term))
		return ui.Semicolons(say.Fill("Discarded to index {index}", discarded), snapshot)
	}
	return ui.Commas(say.Fill("Snapshot to index {index}", last.Index), ui.TermText(last.Term))
}
