package scene

import (
	"fmt"
	"strconv"

	"glassraft/core/view"
	"glassraft/wasm/app/panels"
	"glassraft/wasm/english"
)

// letterWidth is the width that a letter takes in the table of logs, in pixels. It is enough for wide fonts.
const letterWidth = 8

// drawLid draws the lid over the entries that a snapshot covers and that the log still holds.
func drawLid(b *builder, l *logLayout, cell string, r *logRow) {
	const word = "Snapshot"
	fits := l.Size != panels.EntriesStrips && r.covered*l.Width >= len(word)*letterWidth
	key := fmt.Sprintf("log.%d.lid", r.node.ID)
	b.text(cell, key, "span", when(fits, word), "class", "lid "+spanClass(r.covered), "title", snapshotTitles(&r.node.Log)[0], "data-testid", key)
}

// drawSlab draws one cell for all entries that a node has compacted.
func drawSlab(b *builder, l *logLayout, row string, r *logRow) {
	margins := 18 // the gap and the padding, less what the narrow letters of a title save
	if l.Width < tightBelow {
		margins = 4
	}
	key, log := row+".snapshot", &r.node.Log
	room, titles := l.span(0, r.compacted)*l.Width-margins, snapshotTitles(log)
	about := titles[0] + when(r.contents != "", ": "+r.contents)
	b.add(row, key, "td", "class", "snapshot", "colspan", strconv.Itoa(r.compacted), "title", about, "aria-label", about, "data-testid", key)
	// Each snapshot gets a slab of its own, which arrives with an animation.
	installed := r.loss.Before != nil && isReplaced(&r.loss.Before.Log, log)
	slab := b.add(key, fmt.Sprintf("%s.%d", key, log.Compacted.Index), "span", "class", "slab"+when(installed, " installed"))
	if l.Size == panels.EntriesStrips {
		return
	}
	for _, title := range titles {
		if len(title)*letterWidth <= room {
			b.text(slab, key+".what", "span", title, "class", "what")
			break
		}
	}
	if letters := room/letterWidth - 1; r.contents != "" && letters >= len("x=1") {
		b.text(slab, key+".contents", "span", english.Clip(r.contents, letters), "class", "contents", "translate", "no")
	}
}

// snapshotTitles describes a log's snapshot in fewer and fewer words. Usually the snapshot covers all compacted entries,
// but a driver may discard more.
func snapshotTitles(log *view.Log) []string {
	last, discarded := log.Snapshot.ID, log.Compacted.Index
	if discarded > last.Index {
		title := fmt.Sprintf("Discarded to index %d", discarded)
		return []string{title + when(last.Index > 0, fmt.Sprintf("; snapshot to index %d, term %d", last.Index, last.Term)), title, "Discarded"}
	}
	title := fmt.Sprintf("Snapshot to index %d", last.Index)
	return []string{fmt.Sprintf("%s, term %d", title, last.Term), title, fmt.Sprintf("Snapshot to %d", last.Index), "Snapshot", "Snap"}
}

// isReplaced reports whether a snapshot from another node has replaced a log, which did not have the snapshot's last entry.
func isReplaced(was, is *view.Log) bool {
	return is.Compacted.Index > was.Compacted.Index && termAt(was, is.Compacted.Index) != is.Compacted.Term
}
