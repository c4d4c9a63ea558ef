package draw

import (
	"strconv"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/stage"
	"glassraft/wasm/table"
	"glassraft/wasm/ui"
)

// cell is an entry in a node's row.
type cell struct {
	view.Entry
	state     say.Text // see table.EntryState
	covered   bool     // the node's snapshot covers the entry
	conflicts bool
	selected  bool
	named     bool // the sentence names this entry of this node
	framed    bool // the card has compared or counted it
	skipped   bool // its session knew it already
}

func (r *row) addCell(c *canvas, e view.Entry) {
	n := r.node
	added := cell{
		Entry:     e,
		state:     table.EntryState(n, e),
		covered:   e.ID.Index <= n.Log.Snapshot.ID.Index,
		conflicts: conflictsWithLeader(n, e, c.leader),
		selected:  e.ID.Index == c.model.Panels.Selection.Index,
		named:     c.Look.Marks.HasEntry(n.ID, e.ID.Index),
		skipped:   c.model.Session.Checks().Skipped(n, e.ID.Index),
	}
	if added.covered {
		r.covered++
	}
	for _, framed := range c.framed {
		if framed.Node != n.ID || framed.Index != e.ID.Index {
			continue
		}
		added.framed, r.remark = true, framed.Caption
		if endSince := c.Look.Panels.LogEndSince; framed.IsEnd && endSince != nil && endSince(n.ID) > 0 {
			r.remark = ui.Commas(r.remark, say.Fill("since move {number}", endSince(n.ID)))
		}
	}
	r.cells = append(r.cells, added)
}

// conflictsWithLeader reports whether a leader, which may be nil, has another entry in the place of a node's entry or
// before it.
func conflictsWithLeader(n *view.Node, e view.Entry, leader *view.Node) bool {
	if leader == nil || e.ID.Term > leader.Term { // A later leader has come and gone.
		return false
	}
	index := min(e.ID.Index, leader.Log.Last().Index)
	own, theirs := table.TermAt(&n.Log, index), table.TermAt(&leader.Log, index)
	return own != 0 && theirs != 0 && own != theirs
}

// describeEntry returns an entry's place and all that it holds, in words.
func describeEntry(e view.Entry) say.Text {
	return say.Fill("index {index}, term {term}: {text}", e.ID.Index, e.ID.Term, say.Verbatim(table.EntryText(e)))
}

// entryBox returns the box of an entry in the first line of a row, or in the line of the disk.
func (c *canvas) entryBox(column table.Placed, onDisk bool) stage.Box {
	top := c.Rim
	if onDisk && c.DiskWidth > 0 {
		top += c.LineHeight()
	}
	return stage.Box{Left: column.Left, Top: top, Right: column.Right, Bottom: top + c.EntryHeight}
}

// drawCell draws an entry, and returns the key of its cell. With disks, it appears in each line that holds it.
func (r *row) drawCell(c *canvas, column table.Placed, e *cell) string {
	index := strconv.FormatUint(uint64(e.ID.Index), 10)
	about := ui.Dotted(describeEntry(e.Entry), ui.Commas(
		e.state,
		ui.When(e.skipped, "skipped"),
		ui.When(!e.OnDisk, "not on disk yet"),
		ui.When(e.covered, "in the snapshot"),
		ui.When(e.conflicts, "conflicts with the leader"),
	))
	class := "entry " + e.state + ui.When(!e.OnDisk, " unsaved") + ui.When(e.covered, " covered") + ui.When(e.conflicts, " conflict") +
		ui.When(e.named, " named") + ui.When(e.framed, " framed") + ui.When(e.selected, " selected")
	key := r.key + "." + index
	c.cell(r.key, key, "cell", about, "class", class, "data-act", string(action.SelectEntry), "data-arg", index, "data-testid", key)

	// The box's key has the term, so that an entry that overwrites another slides in.
	boxKey, box := key+"."+strconv.FormatUint(uint64(e.ID.Term), 10), c.entryBox(column, !r.node.Up)
	c.drawEntry(key, boxKey, box, e)
	around := box
	if c.DiskWidth > 0 && r.node.Up && e.OnDisk {
		saved := c.entryBox(column, true)
		around.Bottom = saved.Bottom
		c.drawEntry(key, boxKey+".saved", saved, e)
	}
	if e.named || e.framed || e.selected {
		c.RoundedBox(key, key+".frame", "frame", around.Grown(min(c.Rim, 3)), 9)
	}
	if e.skipped && c.Lines == 3 {
		c.Tag(key, key+".skipped", "skipped", stage.Pixel{X: box.Centre().X, Y: around.Bottom + 5}, 12, "light")
	}
	if e.conflicts {
		c.drawConflict(key, stage.Pixel{X: box.Right - 3, Y: box.Top + 3})
	}
	return key
}

// drawEntry draws the box of an entry, with as many lines as the layout has.
func (c *canvas) drawEntry(parent, key string, box stage.Box, e *cell) {
	shown := ui.Entry{Term: e.ID.Term, Class: ui.When(e.state != "uncommitted", "committed") + ui.When(!e.OnDisk, " unsaved")}
	if c.Lines == 0 {
		c.Add(parent, key, "svg:g", "class", "entry-box "+ui.TermClass(e.ID.Term)+" "+shown.Class)
		c.RoundedBox(key, key+".box", "", box, 2)
		return
	}
	room := box.Right - box.Left - 2*table.EntryInset
	if c.Lines > 1 {
		shown.Lines[0] = table.Fit(table.WriteOf(e.Entry), room, ui.EntrySize)
		shown.Class += ui.When(e.Kind == view.KindNoOp, " empty") + ui.When(e.skipped, " skipped")
	}
	if c.Lines > 2 {
		shown.Lines[1] = table.Fit(table.SessionOf(e.Entry), room, ui.EntrySize)
	}
	c.EntryBox(parent, key, box.Grown(-1), shown)
}

// drawConflict draws the sign ≠ on a disc.
func (c *canvas) drawConflict(parent string, at stage.Pixel) {
	key := c.Add(parent, parent+".conflict", "svg:g", "class", "differs", "transform", ui.MoveTo(at)+ui.ScaleBy(min(c.EntryHeight/30, 1)))
	c.Add(key, key+".disc", "svg:circle", "r", "8")
	c.Add(key, key+".sign", "svg:path", "d", "M-4 -1.7h8M-4 1.7h8M2 -4.5l-4 9")
}
