package draw

import (
	"slices"
	"strconv"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/table"
	"glassraft/wasm/ui"
)

// trace is an entry that a node has just lost, or several in a block.
type trace struct {
	table.LostEntry
	indexes  table.Column
	hasWords bool
	isDigit  bool // its only word is its term
	box      stage.Box
	isBelow  bool // it hangs below the row, and is not in its old place
}

// Translators: stands before the entries that a node has just removed from its log.
const deletedWord say.Text = "deleted"

// words returns what has become of the entry: in one word, and as the trace's accessible name.
func (t trace) words() (word, name say.Text) {
	what := describeRange(t.indexes, t.Entry)
	if t.InCrash {
		return "lost", say.Fill("lost from memory: {entry}", what)
	}
	return deletedWord, say.Fill("deleted: {entry}", what)
}

// findTraces returns at most one trace for each column. They hang below the row, as thin strips if the layout has no line for them.
// Without that line, or with disks, they stay in their old places while those are free, except in the view Storage.
// What a crash has lost stays in the line of the memory, because it was never on the disk.
func (r *row) findTraces(c *canvas) (traces []trace) {
	for _, column := range c.grid {
		t := r.lostIn(column.Column)
		if t.ID.Index == 0 {
			continue
		}
		t.box = c.entryBox(column, t.OnDisk)
		t.box.Left, t.box.Right = column.Span(t.indexes.First, t.indexes.Last)
		t.hasWords, t.isDigit = c.showsTerms(column), column.Form == table.Digit
		switch isFree := t.indexes.First > r.node.Log.Last().Index; {
		case t.InCrash && c.DiskWidth > 0 && (isFree || !r.node.Up):
		case isFree && !c.Storage && (c.DiskWidth > 0 || c.Below == 0):
		case c.Below > 0:
			t.box.Top, t.isBelow = c.RowHeight()+c.TagRoom()+1, true
			t.box.Bottom = t.box.Top + c.Below - 1
		default:
			t.box.Top, t.box.Bottom, t.hasWords = c.RowHeight()-0.5, c.RowHeight()+2, false
		}
		traces = append(traces, t)
	}
	return traces
}

// lostIn returns the node's latest loss in a column, with the range of all its losses there.
func (r *row) lostIn(column table.Column) (t trace) {
	for _, e := range r.lost.Entries {
		index := e.ID.Index
		if !column.Has(index) {
			continue
		}
		held, _ := r.node.Log.At(index)
		isOnDisk := func(s table.Stale) bool { return s.ID.Term == e.ID.Term && s.First <= index && index <= s.ID.Index }
		if held.ID == e.ID || slices.ContainsFunc(r.replaced, isOnDisk) {
			continue // The node has got it back, or it isn't gone yet.
		}
		if t.ID.Index == 0 {
			t.LostEntry, t.indexes.First = e, index
		}
		t.indexes = table.Column{First: min(t.indexes.First, index), Last: max(t.indexes.Last, index)}
	}
	return t
}

func (r *row) hasTraceBelow() bool {
	return slices.ContainsFunc(r.traces, func(t trace) bool { return t.isBelow })
}

func (r *row) stampTraces(s *ui.StampBuffer) {
	for _, t := range r.traces {
		s.AddNumbers(uint64(t.indexes.First), uint64(t.indexes.Last), uint64(t.ID.Term))
		s.AddText(t.Label)
		s.AddBools(t.OnDisk, t.InCrash, t.isBelow)
	}
}

// drawTraces draws lost entries, struck through.
func (r *row) drawTraces(c *canvas, parent string) {
	for _, t := range r.traces {
		key, at := r.key+".lost."+indexText(t.indexes.First), t.box.Centre()
		_, name := t.words()
		class := "gone " + ui.TermClass(t.ID.Term) + ui.When(t.isBelow, " below") + ui.When(!t.hasWords, " sliver")
		c.cell(parent, key, "img", name, "class", class, "data-testid", key)
		if !t.hasWords {
			c.RoundedBox(key, key+".box", "", t.box, 1.5)
			c.Add(key, key+".strike", "svg:path", "d", ui.PathThrough(stage.Pixel{X: t.box.Left - 1, Y: at.Y}, stage.Pixel{X: t.box.Right + 1, Y: at.Y}))
			continue
		}
		c.RoundedBox(key, key+".box", "", t.box, 6)
		write := table.Fit(table.WriteOf(t.Entry), t.box.Right-t.box.Left, smallSize)
		words := ui.Either(t.isDigit, strconv.FormatUint(uint64(t.ID.Term), 10), ui.TermText(t.ID.Term))
		if t.box.Bottom-t.box.Top >= table.TwoLinesHeight && c.Lines > 1 && !t.isDigit {
			c.Label(key, key+".write", write, baseline(at.X, at.Y+8, smallSize), smallSize, "struck soft")
			at.Y -= 8
		} else if t.Kind == view.KindRequest && c.ShowsWrites() && !t.isDigit {
			words = write // The colour still tells the term.
		}
		c.Label(key, key+".term", words, baseline(at.X, at.Y, smallSize), smallSize, "struck coloured")
	}
	if len(r.traces) == 0 || !r.traces[0].isBelow {
		return
	}
	word, _ := r.traces[0].words()
	if box := r.traces[0].box; box.Left-table.ColumnGap-c.NameWidth >= smallWidth(word) {
		c.Label(parent, r.key+".deleted", word, baseline(box.Left-6, box.Centre().Y, smallSize), smallSize, "end soft")
	}
}
