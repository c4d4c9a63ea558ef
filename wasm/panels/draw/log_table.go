package draw

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/card"
	"glassraft/wasm/panels"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// logLayout holds what all rows of the table of logs have in common.
type logLayout struct {
	panels.Columns
	visible  []panels.Column
	trays    bool
	rows     bool                  // each log has its node beside it; see stage.RowPlan
	room     int                   // the width of the region
	framed   []card.Cell           // the entries that the card is about
	endSince func(core.NodeID) int // see ui.PanelsLook.LogEndSince
	selected core.Index
	leader   *view.Node // the leader of the highest term; nil if there is none
}

// span returns the width of some visible columns, in multiples of Width.
func (l *logLayout) span(from, to int) (span int) {
	for _, c := range l.visible[from:to] {
		span += l.Span(c)
	}
	return span
}

// columnsUpTo returns the number of visible columns that begin at or before an index.
func (l *logLayout) columnsUpTo(index core.Index) (count int) {
	for count < len(l.visible) && l.visible[count].First <= index {
		count++
	}
	return count
}

// spanClass returns the class that gives logs.css a number of columns, as the variable --n.
func spanClass(span int) string { return "n" + strconv.Itoa(span) }

// LogTable draws a table with a row for each node and a column for each visible index.
// Consecutive indexes that exist only in snapshots share a column.
func LogTable(b *ui.Builder, m *app.Model) {
	shown, frame := b.Look.Topics, m.Session.Frame
	if !shown.Logs {
		b.SetRoot(ui.RootLogs, "class", "log absent")
		return
	}
	table := panels.NewLogTable(frame)
	l := &logLayout{
		Columns:  m.Panels.LogColumns(shown.StateMachines),
		trays:    shown.StateMachines,
		selected: m.Panels.Selection.Index,
	}
	if b.Look.Stage.Rows {
		l.Columns, l.trays, l.rows = m.Panels.RowColumns(), false, true
	}
	if b.Look.Parts.Has(ui.PartCard) {
		l.framed, l.endSince = card.Cells(m.Cards.Shown(), frame), b.Look.Panels.LogEndSince
	}
	l.room = m.Panels.LogsWidth()
	l.leader, _ = frame.Leader()
	first, last := visibleColumns(m, table, l)
	for number := first; number <= last; number++ {
		l.visible = append(l.visible, table.Column(number))
	}
	// An empty place gets a column only if the sentence names it.
	for end := last; end > max(table.Count, first) && !b.Look.Marks.HasColumn(table.Column(end).First); end-- {
		l.visible = l.visible[:len(l.visible)-1]
	}

	drawIndexes(b, l)
	if l.Size == panels.EntriesStrips {
		drawTermRuns(b, l, frame)
	}
	var groupOf [core.NodesMax + 1]int
	if len(frame.Links) > 0 {
		for i, group := range stage.Groups(frame) {
			for _, id := range group {
				groupOf[id] = i
			}
		}
	}
	var unsaved, conflicts, snapshots bool // what the legend must explain
	row := logRow{cells: make([]logCell, 0, len(l.visible))}
	for i := range frame.Nodes {
		n := &frame.Nodes[i]
		row.fill(b.Look.Marks, m, l, n)
		if l.rows {
			row.status = describeStatus(frame, n, groupOf[:], shown.StateMachines)
		}
		if i > 0 && groupOf[n.ID] != groupOf[n.ID-1] {
			row.cutOffFrom = frame.Nodes[i-1].Name
		}
		row.draw(b, l)
		// With asynchronous writes, every entry is unsaved for a moment. The legend should not blink.
		unsaved = unsaved || n.Async || slices.ContainsFunc(row.cells, func(c logCell) bool { return !c.OnDisk })
		conflicts = conflicts || slices.ContainsFunc(row.cells, func(c logCell) bool { return c.conflicts })
		snapshots = snapshots || row.compacted > 0 || row.covered > 0
	}
	class := "log " + string(l.Size) +
		ui.When(l.Width < tightBelow, " tight") +
		ui.When(l.Cramped, " cramped") +
		ui.When(l.trays, " trays") +
		ui.When(l.StateWidth == 0, " stateless") +
		ui.When(first > 1, " scrolled") +
		ui.When(m.Panels.LogMotion.Animated && m.Panels.LastIndex == 0, " moving") +
		ui.When(table.Count == 0, " blank") +
		ui.When(unsaved, " has-unsaved") +
		ui.When(conflicts, " has-conflict") +
		ui.When(snapshots, " has-snapshot")
	b.SetRoot(ui.RootLogs, "class", class, "data-column", strconv.Itoa(l.Width))
	drawLogScrollbar(b, table, first, last)
}

// tightBelow is the width below which columns have smaller gaps and letters.
const tightBelow = 70

// drawIndexes draws the heads of the columns, and the band behind each column that the sentence names.
func drawIndexes(b *ui.Builder, l *logLayout) {
	b.Stamp.Reset()
	b.Stamp.AddNumbers(uint64(l.selected), uint64(l.Width), uint64(l.StateWidth))
	b.Stamp.AddBools(l.trays, l.Cramped)
	for _, c := range l.visible {
		b.Stamp.AddNumbers(uint64(c.First), uint64(c.Last))
		b.Stamp.AddBools(b.Look.Marks.HasColumn(c.Last))
	}
	b.AddGroupWithTextStamp("log.indexes", func() {
		row := b.Add(ui.RootLogHead, "log.indexes", "tr")
		b.Text(b.Add(row, "log.corner", "th", "scope", "col", "class", "corner"), "log.corner.text", "span", "node", "class", "aside")
		if l.trays {
			title := say.Text("state machine")
			if l.Cramped {
				title = "state"
			}
			head := b.Add(row, "log.state", "th", "scope", "col", "class", "state", "title", "What the state machine holds")
			b.Text(head, "log.state.text", "span", title, "class", ui.When(l.StateWidth == 0, "aside"))
		}
		for i, c := range l.visible {
			drawIndex(b, l, c, i == 0 || !l.trays && l.Width >= tightBelow)
		}
	})
}

// drawIndex draws the head of a column. With spelled, it says "index 3" if there is room.
func drawIndex(b *ui.Builder, l *logLayout, c panels.Column, spelled bool) {
	const digitWidth = 7
	key, marked := fmt.Sprintf("log.index.%d", c.Last), b.Look.Marks.HasColumn(c.Last)
	number, about := fmt.Sprint(c.Last), say.Fill("index {index} on every node", c.Last)
	room := l.Span(c) * l.Width
	switch {
	case c.IsFolded():
		number = fmt.Sprintf("%d–%d", c.First, c.Last)
		about = say.Fill("indexes {range}, in snapshots only", number)
	case (spelled || marked) && ui.ShownLength(say.Fill("index {index}", number))*digitWidth <= room:
		number = say.Shown(say.Fill("index {index}", number))
	case len(number)*digitWidth >= room && c.Last%2 == 1:
		number = "" // Its neighbours need the room.
	}
	head := b.Add("log.indexes", key, "th",
		"scope", "col",
		"class", "index "+spanClass(l.Span(c))+ui.When(marked, " named")+ui.When(c.First <= l.selected && l.selected <= c.Last, " selected"),
		"data-index", number)
	if marked {
		b.Add(head, key+".band", "span", "class", "band")
	}
	b.Text(head, key+".button", "button", number, "type", "button",
		"data-act", string(action.SelectEntry), "data-arg", fmt.Sprint(c.Last), "data-testid", key, "aria-label", about)
}

// drawTermRuns names the terms of the most up-to-date log above the strips, which have no room for numbers.
func drawTermRuns(b *ui.Builder, l *logLayout, frame *view.Frame) {
	newest := &frame.Nodes[0].Log
	for i := range frame.Nodes {
		log := &frame.Nodes[i].Log
		if a, b := log.Last(), newest.Last(); a.Term > b.Term || a.Term == b.Term && a.Index > b.Index {
			newest = log
		}
	}
	var runs []view.TermRun
	b.Stamp.Reset()
	b.Stamp.AddNumbers(uint64(l.Width), uint64(l.visible[0].First))
	b.Stamp.AddBools(l.trays)
	for _, c := range l.visible {
		e, _ := newest.At(c.First)
		if len(runs) == 0 || runs[len(runs)-1].Term != e.ID.Term {
			runs = append(runs, view.TermRun{Term: e.ID.Term})
		}
		runs[len(runs)-1].Count++
		b.Stamp.AddNumbers(uint64(e.ID.Term))
	}
	b.AddGroupWithTextStamp("log.terms", func() {
		const roomForWord = 50
		row := b.Add(ui.RootLogHead, "log.terms", "tr", "class", "terms")
		b.Add(row, "log.terms.corner", "td", "colspan", ui.When(l.trays, "2"))
		for i, run := range runs {
			term := ui.Either(run.Count*l.Width >= roomForWord, ui.TermText(run.Term), fmt.Sprint(run.Term))
			b.Text(row, "log.terms."+strconv.Itoa(i), "td", ui.When(run.Term > 0, term),
				"class", ui.When(run.Term > 0, ui.TermClass(run.Term)),
				"colspan", strconv.Itoa(run.Count))
		}
	})
}

// visibleColumns returns the range of visible columns: those that the user has scrolled to, or else the newest that still
// include the card's entries.
func visibleColumns(m *app.Model, table panels.LogTable, l *logLayout) (first, last core.Index) {
	shown := l.Count
	last = max(table.Count, shown)
	if m.Panels.LastIndex > 0 {
		last = min(max(table.Number(m.Panels.LastIndex), shown), last)
		return last - shown + 1, last
	}
	for _, c := range l.framed {
		last = min(last, table.Number(c.Index)+shown-1)
	}
	return last - shown + 1, last
}

// drawLogScrollbar draws the slider that scrolls the log table, if not all columns are visible.
func drawLogScrollbar(b *ui.Builder, table panels.LogTable, first, last core.Index) {
	shown := last - first + 1
	if table.Count <= shown {
		return
	}
	b.AddGroup("log.pan", nil, func() {
		b.Control(ui.RootLogPan, "log.pan", "input", fmt.Sprint(last), "type", "range",
			"min", fmt.Sprint(shown), "max", fmt.Sprint(table.Count), "step", "1",
			"data-input", "pan-logs", "data-testid", "log-pan", "aria-label", "Visible indexes",
			"aria-valuetext", say.Fill("indexes {first} to {last} of {total}", table.Column(first).First, table.Column(last).Last, table.Column(table.Count).Last))
	})
}
