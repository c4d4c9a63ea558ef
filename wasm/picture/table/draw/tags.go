package draw

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/wasm/narration/stop"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/table"
	"glassraft/wasm/ui"
)

// In the Storage view, a tag says what a node's disk or state machine has done, and an outline shows the affected part
// of the row. Both are dashed while a disk write is pending.

// tagWords returns a tag's text. indexes names the affected entries.
func tagWords(w *stop.Work, indexes say.Text) say.Text {
	byState := func(done, pending say.Text) say.Text { return ui.Either(w.IsPending, pending, done) }
	switch w.Kind {
	case stop.SavedCommit:
		return byState("saved commit", "saving commit")
	case stop.SavedTerm:
		return byState("saved term", "saving term")
	case stop.SavedVote:
		return byState("saved vote", "saving vote")
	case stop.SavedEntries:
		return byState(say.Fill("saved {indexes}", indexes), say.Fill("saving {indexes}", indexes))
	case stop.DeletedEntries:
		return say.Fill("deleted {indexes}", indexes)
	case stop.TookSnapshot:
		return "saved snapshot"
	case stop.CompactedLog:
		return say.Fill("compacted to {indexes}", indexes)
	case stop.InstalledSnapshot:
		return byState("installed snapshot", "saving snapshot")
	case stop.ReadAtRestart:
		return "read at restart"
	case stop.SkippedEntries:
		return say.Fill("skipped {indexes}", indexes)
	case stop.RefusedEntries:
		return say.Fill("refused {indexes}", indexes)
	case stop.RestoredSnapshot:
		return "restored snapshot"
	}
	return say.Fill("applied {indexes}", indexes)
}

// tagNote says that the node sent a response after the disk write, or that a response is waiting for the write.
func tagNote(w *stop.Work) say.Text {
	switch {
	case w.Answered == 0:
		return ""
	case w.IsPending:
		return "its answer waits"
	}
	return say.Fill("then answered {node}", w.Answered)
}

// drawTags draws each tag at the end of its line or, if the layout has no room there, below the row.
func (r *row) drawTags(c *canvas) {
	if r.tags == (table.Tags{}) && r.incoming == "" {
		return
	}
	cell := c.cell(r.key, r.key+".work", "cell", "")
	below := stage.Box{Top: c.RowHeight() + 2, Right: c.Width, Bottom: c.RowHeight() + c.Below}
	tags := []*stop.Work{r.tags.Machine, r.tags.Disk}
	if c.TagWidth == 0 && r.hasLostBlockBelow() { // The deleted entries leave room for one tag.
		below.Right, tags = r.lostBlocks[0].box.Left-smallWidth(deletedWord)-table.ColumnGap, []*stop.Work{cmp.Or(r.tags.Disk, r.tags.Machine)}
	}
	for _, w := range tags {
		if w == nil {
			continue
		}
		key, room := cell+ui.Either(w.Kind.IsOnDisk(), ".disk", ".machine"), below
		if c.TagWidth > 0 {
			room = r.tagSpace(c, w)
		}
		indexes := rangeText(table.Column{First: w.First, Last: w.Last})
		words := tagWords(w, say.Fill("index {index}", indexes))
		c.cell(cell, key, "img", ui.Commas(words, tagNote(w)), "class", "work"+ui.When(w.IsPending, " pending"), "data-testid", key)
		if box := r.workBox(c, w); box.Right > box.Left {
			c.RoundedBox(key, key+".ring", "frame", box.Grown(1.5), min(8, c.EntryHeight/3, (box.Right-box.Left)/3))
		}
		words = cmp.Or(c.firstThatFits(room.Right-room.Left-2*table.EntryInset, words), tagWords(w, indexes))
		below.Left = c.drawTag(key, room, words, tagNote(w))
	}
	if words := c.firstThatFits(below.Right-below.Left-2*table.EntryInset, r.incoming); words != "" {
		key := c.cell(cell, cell+".message", "img", words, "class", "work pending", "data-testid", cell+".message")
		c.drawTag(key, below, words, "")
	}
}

// describeIncoming names a snapshot that is on its way to a node, or else the messages that the stop has sent to it. A
// narrow Storage view has no room for arrows, so it shows this text in a tag.
func describeIncoming(c *canvas, to core.NodeID) say.Text {
	var senders []core.NodeID
	var label say.Text
	marks := c.model.Cards.Marks()
	for i := range c.model.Session.Frame.Messages {
		switch v := &c.model.Session.Frame.Messages[i]; {
		case v.To != to || v.Local:
		case v.Snapshot:
			return say.Fill("{senders} → {node}: {message}", v.From, to, v.Brief)
		case marks == nil || !slices.Contains(marks.Sent, v.ID) || slices.Contains(senders, v.From):
		case senders == nil || label == stage.Labels(v, true)[0]:
			senders, label = append(senders, v.From), stage.Labels(v, true)[0]
		}
	}
	if senders == nil {
		return ""
	}
	slices.Sort(senders)
	return say.Fill("{senders} → {node}: {message}", english.List(senders), to, label)
}

// tagSpace returns the space for a tag, which is normally at the end of its line. A tag about the HardState goes right
// beside the HardState, unless a snapshot is there.
func (r *row) tagSpace(c *canvas, w *stop.Work) stage.Box {
	room := table.Placed{Left: c.grid[len(c.grid)-1].Right + 8, Right: c.Width - 2}
	if w.Kind.IsHardState() && r.savedLog.Snapshot.ID.Index == 0 {
		room = table.Placed{Left: c.StateLeft() + 3, Right: c.ColumnsLeft()}
	}
	return c.entryBox(room, w.Kind.IsOnDisk())
}

// workBox returns the part of the row to outline for w, or an empty box for no outline.
func (r *row) workBox(c *canvas, w *stop.Work) stage.Box {
	box := r.stateBox(c, w.Kind.IsOnDisk())
	switch {
	case w.Kind.IsHardState():
		return c.hardStateBox(!w.IsPending)
	case w.IsPending && (len(r.replaced) > 0 || r.hasUnsavedSnapshot()):
		// A dashed outline would suggest that the old contents aren't on disk.
		return stage.Box{}
	case w.Kind == stop.DeletedEntries: // The deleted entries are drawn below the row.
		return stage.Box{}
	case w.Kind == stop.ReadAtRestart:
		box.Left, box.Right = c.LineNameWidth, c.grid.Right(r.savedLog.Last().Index)
	case w.Kind.HasEntries():
		box.Left, box.Right = c.grid.Left(max(w.First, r.savedLog.Compacted.Index+1)), c.grid.Right(w.Last)
	}
	return box
}

// drawTag draws a tag at the left edge of room, with its note beside or below it if the note fits. It returns the x
// coordinate at which the next tag may begin.
func (c *canvas) drawTag(key string, room stage.Box, words, note say.Text) (next float64) {
	const size, height = 12, 17
	right, middle := room.Left+c.textWidth(words)+2*table.EntryInset, room.Centre().Y
	next = right + table.EntryInset
	noteAt, fitsBeside := baseline(next, middle, size), next+c.textWidth(note) <= room.Right
	goesBelow := note != "" && !fitsBeside && room.Bottom-room.Top >= smallLinesHeight
	if goesBelow {
		half := min(9, (room.Bottom-room.Top)/4+1)
		noteAt, middle = baseline(room.Left+2, middle+half, size), middle-half
	}
	tag := c.Add(key, key+".tag", "svg:g", "class", "tag")
	c.RoundedBox(tag, tag+".plate", "", stage.Box{Left: room.Left, Top: middle - height/2.0, Right: right, Bottom: middle + height/2.0}, 5)
	c.Label(tag, tag+".words", words, baseline((room.Left+right)/2, middle, size), size, "")
	if goesBelow || note != "" && fitsBeside {
		c.Label(key, key+".note", note, noteAt, size, "start")
	}
	return next
}
