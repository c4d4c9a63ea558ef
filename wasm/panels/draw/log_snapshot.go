package draw

import (
	"fmt"
	"strconv"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/panels"
	"glassraft/wasm/ui"
)

// letterWidth is the width that a letter takes in the table of logs, in pixels. It is enough for wide fonts.
const letterWidth = 8

// drawLid draws the lid over the entries that a snapshot covers and that the log still holds.
func drawLid(b *ui.Builder, l *logLayout, cell string, r *logRow) {
	const word say.Text = "Snapshot"
	fits := l.Size != panels.EntriesStrips && r.covered*l.Width >= ui.ShownLength(word)*letterWidth
	key := fmt.Sprintf("log.%d.lid", r.node.ID)
	b.Text(cell, key, "span", ui.When(fits, word), "class", "lid "+spanClass(r.covered), "title", snapshotTitles(&r.node.Log)[0], "data-testid", key)
}

// drawSlab draws one cell for all entries that a node has compacted.
func drawSlab(b *ui.Builder, l *logLayout, row string, r *logRow) {
	margins := 18 // the gap and the padding, less what the narrow letters of a title save
	if l.Width < tightBelow {
		margins = 4
	}
	key, log := row+".snapshot", &r.node.Log
	room, titles := l.span(0, r.compacted)*l.Width-margins, snapshotTitles(log)
	about := ui.Labelled(titles[0], r.contents)
	b.Add(row, key, "td", "class", "snapshot", "colspan", strconv.Itoa(r.compacted), "title", about, "aria-label", about, "data-testid", key)
	// Each snapshot gets a slab of its own, which arrives with an animation.
	installed := r.loss.Before != nil && isReplaced(&r.loss.Before.Log, log)
	slab := b.Add(key, fmt.Sprintf("%s.%d", key, log.Compacted.Index), "span", "class", "slab"+ui.When(installed, " installed"))
	if l.Size == panels.EntriesStrips {
		return
	}
	for _, title := range titles {
		if ui.ShownLength(title)*letterWidth <= room {
			b.Text(slab, key+".what", "span", title, "class", "what")
			break
		}
	}
	if letters := room/letterWidth - 1; r.contents != "" && letters >= len("x=1") {
		b.Text(slab, key+".contents", "span", ui.Clip(r.contents, letters), "class", "contents", "translate", "no")
	}
}

// snapshotTitles describes a log's snapshot in fewer and fewer words. Usually the snapshot covers all compacted entries,
// but a driver may discard more.
func snapshotTitles(log *view.Log) []say.Text {
	last, discarded := log.Snapshot.ID, log.Compacted.Index
	if discarded > last.Index {
		title := say.Fill("Discarded to index {index}", discarded)
		return []say.Text{ui.Semicolons(title, ui.When(last.Index > 0, say.Fill("snapshot to index {index}, term {term}", last.Index, last.Term))), title, "Discarded"}
	}
	title := say.Fill("Snapshot to index {index}", last.Index)
	// Translators: ever shorter titles of a snapshot in a log; the first that fits is shown.
	return []say.Text{ui.Commas(title, ui.TermText(last.Term)), title, say.Fill("Snapshot to {index}", last.Index), "Snapshot", "Snap"}
}

// isReplaced reports whether a snapshot from another node has replaced a log, which did not have the snapshot's last entry.
func isReplaced(was, is *view.Log) bool {
	return is.Compacted.Index > was.Compacted.Index && termAt(was, is.Compacted.Index) != is.Compacted.Term
}
