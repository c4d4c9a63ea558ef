package scene

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode/utf8"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/panels"
)

// compactRowsAbove is the number of nodes above which the log table has compact rows.
const compactRowsAbove = 5

// drawLogTable draws a table with a row for each node and a column for each visible index.
// Consecutive indexes that exist only in snapshots share a column.
func drawLogTable(b *builder, m *app.Model) {
	columns, table := m.Panels.LogColumns(), panels.NewLogTable(m.Session.Frame)
	first, last := visibleColumns(m, table, columns.Count)
	visible := make([]panels.Column, 0, columns.Count)
	for number := first; number <= last; number++ {
		visible = append(visible, table.Column(number))
	}
	b.setRoot(RootLogs, "class", "log"+when(columns.Tight, " tight")+when(columns.Narrow, " narrow")+when(columns.HideStateMachine, " stateless")+when(len(m.Session.Frame.Nodes) > compactRowsAbove, " many"))
	step := core.Index(1) // the distance between two numbered columns
	if columns.Narrow && visible[len(visible)-1].Last >= 1000 {
		step = 2
	}
	b.stamp.reset()
	b.stamp.addNumbers(uint64(m.Panels.Selection.Index), uint64(step))
	for _, c := range visible {
		b.stamp.addNumbers(uint64(c.First), uint64(c.Last))
	}
	b.addGroupWithTextStamp("log.indexes", func() {
		b.add(RootLogHead, "log.indexes", "tr")
		b.text("log.indexes", "log.corner", "th", "node", "scope", "col", "class", "corner")
		for _, c := range visible {
			drawColumnHeader(b, m, c, step)
		}
		b.text("log.indexes", "log.state", "th", "state", "scope", "col", "class", "state", "title", "What the state machine holds")
	})
	leader, _ := m.Session.Frame.Leader()
	for i := range m.Session.Frame.Nodes {
		drawLogRow(b, m, &m.Session.Frame.Nodes[i], leader, visible, columns)
	}
	drawLogScrollbar(b, table, first, last)
}

// drawColumnHeader draws the index above a column of the log table.
func drawColumnHeader(b *builder, m *app.Model, c panels.Column, step core.Index) {
	key := fmt.Sprintf("log.index.%d", c.Last)
	number, about := when(c.Last%step == 0, fmt.Sprint(c.Last)), fmt.Sprintf("index %d on every node", c.Last)
	if c.IsFolded() {
		number = fmt.Sprintf("%d–%d", c.First, c.Last)
		about = "indexes " + number + ", in snapshots only"
	}
	head := b.add("log.indexes", key, "th", "scope", "col", "class", "index"+when(c.IsFolded(), " fold")+when(c.First <= m.Panels.Selection.Index && m.Panels.Selection.Index <= c.Last, " selected"), "data-index", number)
	b.text(head, key+".button", "button", number, "type", "button",
		"data-act", string(action.SelectEntry), "data-arg", fmt.Sprint(c.Last), "data-testid", key, "aria-label", about)
}

// visibleColumns returns the range of visible columns: the newest, or those that the user has
// scrolled to.
func visibleColumns(m *app.Model, table panels.LogTable, shown core.Index) (first, last core.Index) {
	last = max(table.Count, shown)
	if m.Panels.LastIndex > 0 {
		last = min(max(table.Number(m.Panels.LastIndex), shown), last)
	}
	return last - shown + 1, last
}

// drawLogScrollbar draws the slider that scrolls the log table, if not all columns are visible.
func drawLogScrollbar(b *builder, table panels.LogTable, first, last core.Index) {
	shown := last - first + 1
	if table.Count <= shown {
		return
	}
	b.addGroup("log.pan", nil, func() {
		b.control(RootLogPan, "log.pan", "input", fmt.Sprint(last), "type", "range",
			"min", fmt.Sprint(shown), "max", fmt.Sprint(table.Count), "step", "1",
			"data-input", "pan-logs", "data-testid", "log-pan", "aria-label", "Visible indexes",
			"aria-valuetext", fmt.Sprintf("indexes %d to %d of %d", table.Column(first).First, table.Column(last).Last, table.Column(table.Count).Last))
	})
}

// cellState holds everything that a cell of the log table shows.
type cellState struct {
	id                core.LogID
	label, text       string
	state             string
	onDisk, conflicts bool
	selected          bool
	highlighted       bool // the lesson's text refers to this entry; see highlightsOn
}

// drawLogRow draws a node's row of the log table: its name, its entries in the visible columns, and its state machine.
func drawLogRow(b *builder, m *app.Model, n, leader *view.Node, visible []panels.Column, columns panels.Columns) {
	narrow := columns.Narrow
	key := "log." + strconv.FormatUint(uint64(n.ID), 10)
	cells := make([]cellState, 0, len(visible))
	about := when(leader != nil && leader.ID == n.ID, "leader")
	// The stamp holds all text of the row, so that the row is redrawn if any of them differs.
	b.stamp.reset()
	b.stamp.addText(about)
	compacted := 0 // the number of visible columns that the node has compacted
	for compacted < len(visible) && visible[compacted].First <= n.Log.Compacted.Index {
		compacted++
	}
	folded := compacted > 0 && visible[0].IsFolded()
	for _, c := range visible {
		b.stamp.addNumbers(uint64(c.Last))
	}
	b.stamp.addNumbers(uint64(compacted), uint64(n.Log.Compacted.Index), uint64(n.Log.Snapshot.ID.Index), uint64(n.Log.Snapshot.ID.Term))
	before, _ := m.Session.Before.Node(n.ID)
	discards := before != nil && before.Log.Compacted.Index < n.Log.Compacted.Index // the current event compacted the log
	b.stamp.addBools(n.Up, n.Role == "leader", narrow, folded, discards)
	firstConflict := core.Index(math.MaxUint64)
	highlighted, _ := b.layout.highlightsOn(n)
	for _, column := range visible[compacted:] {
		i := column.First
		e, ok := n.Log.At(i)
		if !ok {
			break
		}
		if other, has := entryAt(leader, i); has && leader.ID != n.ID && other.ID != e.ID && i < firstConflict {
			firstConflict = i
		}
		c := cellState{id: e.ID, label: e.Label, text: e.Text, state: entryState(n, e), onDisk: e.OnDisk, conflicts: i >= firstConflict, selected: m.Panels.Selection.Index == i, highlighted: highlighted == i}
		if narrow && len(m.Session.Frame.Nodes) > compactRowsAbove {
			c.label = "" // Show only terms, as in Figure 7 of the Raft paper
		}
		cells = append(cells, c)
		b.stamp.addNumbers(uint64(c.id.Index), uint64(c.id.Term), uint64(len(c.text)), uint64(len(c.label)))
		b.stamp.addText(c.text, c.label, c.state)
		b.stamp.addBools(c.onDisk, c.conflicts, c.selected, c.highlighted)
	}
	values := valuesText(n, columns.Tight && m.Lessons.HasLesson()) // A lesson's rows are high enough for a second line.
	b.stamp.addText(values)
	b.addGroupWithTextStamp(key, func() {
		b.add(RootLogBody, key, "tr", "class", strings.TrimSpace(when(!n.Up, "down")+when(n.Role == "leader", " leads")), "data-testid", key)
		head := b.add(key, key+".node", "th", "scope", "row")
		b.text(head, key+".name", "strong", n.Name)
		b.text(head, key+".known", "span", about, "class", "known")
		if compacted > 0 {
			drawSnapshotCell(b, key, &n.Log, compacted, narrow && compacted == 1 && !folded, discards)
		}
		for _, c := range cells {
			drawLogCell(b, key, fmt.Sprintf("%s.%d", key, c.id.Index), c, narrow)
		}
		for _, c := range visible[compacted+len(cells):] {
			b.add(key, fmt.Sprintf("%s.%d", key, c.Last), "td", "class", "none")
		}
		b.text(key, key+".values", "td", firstLines(values), "class", "values", "title", values, "data-testid", key+".values")
	})
}

// drawSnapshotCell draws one cell for all entries that a node has compacted. Usually its snapshot covers them, but a
// driver may discard more. A narrow cell shows only a symbol. The cell is animated in the event that compacts the log.
func drawSnapshotCell(b *builder, row string, log *view.Log, columns int, narrow, animate bool) {
	const termColumnsMin = 4
	key := row + ".snapshot"
	last, discarded := log.Snapshot.ID, log.Compacted.Index
	what, term := fmt.Sprintf("snapshot up to %d", last.Index), fmt.Sprintf(" · term %d", last.Term)
	switch {
	case last.Index == 0:
		what, term = fmt.Sprintf("discarded up to %d", discarded), ""
	case discarded > last.Index:
		what = fmt.Sprintf("discarded up to %d; %s", discarded, what)
	}
	b.add(row, key, "td", "class", "snapshot"+when(narrow, " sliver")+when(animate, " folds"), "title", what+term, "colspan", strconv.Itoa(columns), "data-testid", key)
	b.text(key, key+".what", "span", what, "class", when(narrow, "aside"))
	b.text(key, key+".term", "span", term, "class", when(columns < termColumnsMin, "aside"))
}

// entryAt returns the entry at an index of a node's log. The node may be nil.
func entryAt(n *view.Node, i core.Index) (view.Entry, bool) {
	if n == nil {
		return view.Entry{}, false
	}
	return n.Log.At(i)
}

// drawLogCell draws an entry. A narrow cell shows only the term and a short value; the rest is in its tooltip.
func drawLogCell(b *builder, row, key string, c cellState, narrow bool) {
	class := "entry " + termClass(c.id.Term) + " " + c.state
	note := c.state
	if !c.onDisk {
		class += " unsaved"
		note += ", not on disk yet"
	}
	if c.conflicts {
		class += " conflict"
		note += ", contradicts the leader"
	}
	about := fmt.Sprintf("%s: %s · %s", c.id, c.text, note)
	cell := b.add(row, key, "td", "class", class+when(c.highlighted, " named")+when(c.selected, " selected"),
		"title", about, "aria-label", about, "data-act", string(action.SelectEntry), "data-arg", fmt.Sprint(uint64(c.id.Index)), "data-testid", key)
	b.text(cell, key+".term", "span", fmt.Sprint(c.id.Term), "class", "term")
	name, value := "", c.label
	if i := strings.IndexAny(c.label, "=+"); i > 0 { // x=5, or cart+tea for an append
		name, value = c.label[:i+1], c.label[i+1:]
	}
	const narrowMax = 3 // the most letters that fit into a narrow cell
	if narrow && utf8.RuneCountInString(c.label) <= narrowMax {
		value = c.label
	}
	if name != "" && !narrow {
		b.text(cell, key+".key", "span", name, "class", "key")
	}
	if !narrow || name != "" && utf8.RuneCountInString(value) <= narrowMax {
		b.text(cell, key+".label", "span", value, "class", "label", "translate", when(name != "", "no"))
	}
}

// entryState returns "applied", "committed" or "uncommitted" for an entry of a node's log.
func entryState(n *view.Node, e view.Entry) string {
	switch {
	case e.ID.Index <= n.Applied:
		return "applied"
	case e.ID.Index <= n.Commit:
		return "committed"
	}
	return "uncommitted"
}

// valuesText returns the contents of a node's state machine, one key per line. If tight is set, a long value gets a
// line of its own.
func valuesText(n *view.Node, tight bool) string {
	switch {
	case !n.Up && n.DurableMachine:
		return "on disk"
	case !n.Up:
		return "lost"
	}
	if len(n.Values) == 0 {
		return "empty"
	}
	var text strings.Builder
	for i, p := range n.Values {
		if i > 0 {
			text.WriteString("\n")
		}
		const tightMax = 7 // the longest key and value, in letters, that share a line
		text.WriteString(p.Key + "=" + when(tight && len(p.Key)+len(p.Value) > tightMax, "\n") + p.Value)
	}
	return text.String()
}

// firstLines shortens the values of a state machine, so that they don't push the other nodes' rows out of sight.
func firstLines(values string) string {
	const linesMax = 3
	lines := strings.SplitN(values, "\n", linesMax+1)
	if len(lines) <= linesMax {
		return values
	}
	return strings.Join(lines[:linesMax], "\n") + " …"
}

// entryText returns all that an entry holds, in words.
func entryText(e view.Entry) string {
	switch e.Kind {
	case view.KindNoOp:
		return "empty"
	case view.KindConfiguration:
		return view.ChangeWords(e.Text)
	}
	return e.Text
}
