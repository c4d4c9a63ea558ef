package draw

import (
	"fmt"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/panels"
	"glassraft/wasm/ui"
)

// logRow holds everything that a node's row of the table of logs shows.
type logRow struct {
	node       *view.Node
	named      bool
	status     status   // the zero value unless the logs are rows of a phone
	caption    say.Text // about the entry that the card has framed; "" if there is no room for it
	since      int      // the move of a challenge since which the caption is true; 0 if there is none
	cutOffFrom string   // the name of the node in the row above, if a wall runs between the two

	// Numbers of visible columns. The slab comes first, then the cells, of which the lid covers the first ones.
	compacted, covered int
	cells              []logCell

	tray     tray
	contents string        // what the snapshot holds; "" if that is unknown, or if there is no room for it
	loss     panels.Change // the latest change in which entries left the log
}

// fill sets the row to that of a node. It reuses the array of cells.
func (r *logRow) fill(k ui.Marks, m *app.Model, l *logLayout, n *view.Node) {
	changes := m.Panels.LogMotion.Row(n.ID)
	*r = logRow{
		node:      n,
		named:     k.HasNode(n.ID),
		compacted: l.columnsUpTo(n.Log.Compacted.Index),
		cells:     r.cells[:0],
		loss:      changes.Loss,
	}
	for _, column := range l.visible[r.compacted:] {
		e, ok := n.Log.At(column.First)
		if !ok {
			break
		}
		c := logCell{Entry: e, columns: 1, look: look{
			state:     entryState(n, e),
			covered:   e.ID.Index <= n.Log.Snapshot.ID.Index,
			conflicts: conflictsWithLeader(n, e, l.leader),
			selected:  e.ID.Index == l.selected,
			named:     k.HasEntry(n.ID, e.ID.Index),
		}}
		if c.covered {
			r.covered++
		}
		for _, framed := range l.framed {
			if framed.Node == n.ID && framed.Index == e.ID.Index {
				c.framed = true
				r.caption = ui.When(l.hasRoomFor(framed.Caption), framed.Caption)
				if framed.IsEnd && r.caption != "" && l.endSince != nil {
					r.since = l.endSince(n.ID)
				}
			}
		}
		if last := len(r.cells) - 1; l.Size == panels.EntriesStrips && last >= 0 && r.cells[last].looksLike(c) {
			r.cells[last].columns++
			continue
		}
		r.cells = append(r.cells, c)
	}
	if l.trays {
		r.tray = newTray(l, n, changes.Apply)
	}
	if r.compacted > 0 && l.Size == panels.EntriesLarge {
		r.contents = joinValues(m.Panels.SnapshotValues(n), " ")
	}
}

// hasRoomFor reports whether a caption fits to the right of the table.
func (l *logLayout) hasRoomFor(caption say.Text) bool {
	width := l.NameWidth + l.StateWidth + l.span(0, len(l.visible))*l.Width
	return l.Size != panels.EntriesStrips && width+ui.ShownLength(caption)*letterWidth <= l.room
}

// role returns the word below a node's name. Followers and candidates have none.
func (r *logRow) role() say.Text {
	switch n := r.node; {
	case !n.Up:
		return "down"
	case n.Role == "leader":
		return n.Role
	}
	return ui.When(r.node.Standing == view.StandingLearner, view.StandingLearner)
}

// writeStamp writes everything that the row is drawn from.
func (r *logRow) writeStamp(s *ui.StampBuffer, l *logLayout) {
	n := r.node
	s.Reset()
	s.AddText(string(l.Size), n.Name, r.role(), r.cutOffFrom, r.contents, r.caption, r.status.role, r.status.detail)
	s.AddNumbers(uint64(r.status.term), uint64(r.since))
	s.AddBools(r.named, l.trays)
	s.AddNumbers(uint64(l.Width), uint64(l.NameWidth), uint64(l.StateWidth), uint64(l.Count))
	s.AddNumbers(uint64(r.compacted), uint64(r.loss.Event), uint64(n.Log.Compacted.Index))
	s.AddNumbers(uint64(n.Log.Snapshot.ID.Index), uint64(n.Log.Snapshot.ID.Term), uint64(n.Log.Last().Index))
	if n.Role == "leader" {
		s.AddNumbers(uint64(n.Term))
	}
	for _, c := range l.visible {
		s.AddNumbers(uint64(c.First), uint64(c.Last))
	}
	for i := range r.cells {
		c := &r.cells[i]
		s.AddNumbers(uint64(c.ID.Term), uint64(c.columns), uint64(len(c.Text)))
		s.AddText(c.Text, c.Kind, c.state)
		s.AddBools(c.OnDisk, c.conflicts, c.selected, c.named, c.framed)
	}
	r.tray.writeStamp(s)
}

// draw draws the row: the node's name, its state machine, its snapshot and its entries.
func (r *logRow) draw(b *ui.Builder, l *logLayout) {
	n := r.node
	key := "log." + strconv.FormatUint(uint64(n.ID), 10)
	r.writeStamp(&b.Stamp, l)
	b.AddGroupWithTextStamp(key, func() {
		leads := n.Role == "leader"
		b.Add(ui.RootLogBody, key, "tr",
			"class", strings.TrimSpace(ui.When(!n.Up, "down")+ui.When(leads, "leads")+ui.When(r.cutOffFrom != "", " walled")),
			"data-testid", key)
		head := b.Add(key, key+".node", "th", "scope", "row", "class", ui.When(leads, ui.TermClass(n.Term)))
		b.Text(head, key+".name", "strong", n.Name, "class", ui.When(r.named, "named"))
		if l.rows {
			r.status.draw(b, head)
		} else if role := r.role(); role != "" {
			b.Text(head, key+".role", "span", role, "class", "standing"+ui.When(l.Size == panels.EntriesStrips, " aside"))
		}
		if r.cutOffFrom != "" {
			drawRowWall(b, l, head, r.cutOffFrom)
		}
		if r.caption != "" {
			b.Text(head, key+".caption", "span", r.caption, "class", "remark "+spanClass(l.span(0, len(l.visible))))
		}
		if r.since > 0 {
			b.Text(head, key+".since", "span", say.Fill("since move {number}", r.since), "class", "remark since "+spanClass(l.span(0, len(l.visible))))
		}
		drawLostEntries(b, l, head, r.loss, &n.Log)
		if l.trays {
			r.tray.draw(b, key)
		}
		if r.compacted > 0 {
			drawSlab(b, l, key, r)
		}
		used := r.compacted
		for i := range r.cells {
			cell := drawLogCell(b, l, key, &r.cells[i], i == 0 || r.cells[i-1].ID.Term != r.cells[i].ID.Term)
			if i == 0 && r.covered > 0 {
				drawLid(b, l, cell, r)
			}
			used += r.cells[i].columns
		}
		if rest := len(l.visible) - used; rest > 0 {
			// A log that has scrolled out of sight must not look empty.
			last := n.Log.Last().Index
			b.Text(key, key+".rest", "td", ui.When(used == 0 && last > 0, say.Fill("← ends at index {index}", last)), "class", "none", "colspan", strconv.Itoa(rest))
		}
	})
}

// drawRowWall draws the wall above a row, as two courses of bricks.
func drawRowWall(b *ui.Builder, l *logLayout, head, above string) {
	const columnsMin = 5 // Short logs leave room for more entries, and the wall runs through that room.
	width := l.NameWidth + l.StateWidth + max(l.span(0, len(l.visible)), min(int(l.Count), columnsMin))*l.Width
	wall := b.Add(head, head+".wall", "svg:svg", "class", "bricks", "width", strconv.Itoa(width), "height", "7", "role", "img", "aria-label", say.Fill("cut off from {node}", above))
	b.Add(wall, wall+".path", "svg:path", "d", fmt.Sprintf("M0 1.5H%dM0 5.5h5.5M7 5.5H%[1]d", width))
}
