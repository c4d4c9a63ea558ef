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

// rowsMany is the number of nodes above which the rows of the logs are lower.
const rowsMany = 5

// logs draws a table with a row for each node and a column for each visible index.
// Consecutive indexes that exist only in snapshots share a column.
func (b *builder) logs(m *app.Model) {
	columns, table := m.Panels.LogColumns(), panels.NewLogTable(m.Session.Frame)
	first, last := window(m, table, columns.Count)
	seen := make([]panels.Column, 0, columns.Count)
	for number := first; number <= last; number++ {
		seen = append(seen, table.Column(number))
	}
	b.root(RootLogs, "class", "log"+when(columns.Tight, " tight")+when(columns.Narrow, " narrow")+when(columns.Stateless, " stateless")+when(len(m.Session.Frame.Nodes) > rowsMany, " many"))
	step := core.Index(1) // the distance between two numbered columns
	if columns.Narrow && seen[len(seen)-1].Last >= 1000 {
		step = 2
	}
	b.stamp = b.stamp[:0]
	b.note(uint64(m.Panels.Selection.Index), uint64(step))
	for _, c := range seen {
		b.note(uint64(c.First), uint64(c.Last))
	}
	b.written("log.indexes", func() {
		b.add(RootLogHead, "log.indexes", "tr")
		b.text("log.indexes", "log.corner", "th", "node", "scope", "col", "class", "corner")
		for _, c := range seen {
			b.logHead(m, c, step)
		}
		b.text("log.indexes", "log.state", "th", "state", "scope", "col", "class", "state", "title", "What the state machine holds")
	})
	leader, _ := m.Session.Frame.Leader()
	for i := range m.Session.Frame.Nodes {
		b.logRow(m, &m.Session.Frame.Nodes[i], leader, seen, columns)
	}
	b.logPan(table, first, last)
}

// logHead draws the head of a column.
func (b *builder) logHead(m *app.Model, c panels.Column, step core.Index) {
	key := fmt.Sprintf("log.index.%d", c.Last)
	number, about := when(c.Last%step == 0, fmt.Sprint(c.Last)), fmt.Sprintf("index %d on every node", c.Last)
	if c.Folds() {
		number = fmt.Sprintf("%d–%d", c.First, c.Last)
		about = "indexes " + number + ", in snapshots only"
	}
	head := b.add("log.indexes", key, "th", "scope", "col", "class", "index"+when(c.Folds(), " fold")+when(c.First <= m.Panels.Selection.Index && m.Panels.Selection.Index <= c.Last, " selected"), "data-index", number)
	b.text(head, key+".button", "button", number, "type", "button",
		"data-act", string(action.SelectEntry), "data-arg", fmt.Sprint(c.Last), "data-testid", key, "aria-label", about)
}

// window returns the range of visible columns: the newest, or those that the user has
// scrolled to.
func window(m *app.Model, table panels.LogTable, shown core.Index) (first, last core.Index) {
	last = max(table.Count, shown)
	if m.Panels.LastIndex > 0 {
		last = min(max(table.Number(m.Panels.LastIndex), shown), last)
	}
	return last - shown + 1, last
}

// logPan draws the slider that scrolls the logs, if there are more columns than are visible.
func (b *builder) logPan(table panels.LogTable, first, last core.Index) {
	shown := last - first + 1
	if table.Count <= shown {
		return
	}
	b.in("log.pan", nil, func() {
		b.control(RootLogPan, "log.pan", "input", fmt.Sprint(last), "type", "range",
			"min", fmt.Sprint(shown), "max", fmt.Sprint(table.Count), "step", "1",
			"data-input", "pan-logs", "data-testid", "log-pan", "aria-label", "Visible indexes",
			"aria-valuetext", fmt.Sprintf("indexes %d to %d of %d", table.Column(first).First, table.Column(last).Last, table.Column(table.Count).Last))
	})
}

// seenCell is everything that a cell of the logs shows.
type seenCell struct {
	id            core.LogID
	label, text   string
	state         string
	onDisk, clash bool
	selected      bool
	named         bool // see saidOf
}

func (b *builder) logRow(m *app.Model, n, leader *view.Node, seen []panels.Column, columns panels.Columns) {
	narrow := columns.Narrow
	key := "log." + strconv.FormatUint(uint64(n.ID), 10)
	cells := make([]seenCell, 0, len(seen))
	about := when(leader != nil && leader.ID == n.ID, "leader")
	// The stamp has every word of the row, so that the row is redrawn if any of them differs.
	b.stamp = append(b.stamp[:0], about...)
	covered := 0 // columns
	for covered < len(seen) && seen[covered].First <= n.Log.Compacted.Index {
		covered++
	}
	whole := covered > 0 && seen[0].Folds()
	for _, c := range seen {
		b.note(uint64(c.Last))
	}
	b.note(uint64(covered), uint64(n.Log.Compacted.Index), uint64(n.Log.Snapshot.ID.Index), uint64(n.Log.Snapshot.ID.Term))
	before, _ := m.Session.Before.Node(n.ID)
	discards := before != nil && before.Log.Compacted.Index < n.Log.Compacted.Index // in this event
	b.noteBools(n.Up, n.Role == "leader", narrow, whole, discards)
	clash := core.Index(math.MaxUint64)
	named, _ := b.layout.saidOf(n)
	for _, column := range seen[covered:] {
		i := column.First
		e, ok := n.Log.At(i)
		if !ok {
			break
		}
		if other, has := logAt(leader, i); has && leader.ID != n.ID && other.ID != e.ID && i < clash {
			clash = i
		}
		c := seenCell{id: e.ID, label: e.Label, text: e.Text, state: entryState(n, e), onDisk: e.OnDisk, clash: i >= clash, selected: m.Panels.Selection.Index == i, named: named == i}
		if narrow && len(m.Session.Frame.Nodes) > rowsMany {
			c.label = "" // only terms, as in Figure 7 of the Raft paper
		}
		cells = append(cells, c)
		b.note(uint64(c.id.Index), uint64(c.id.Term), uint64(len(c.text)), uint64(len(c.label)))
		b.stamp = append(append(append(b.stamp, c.text...), c.label...), c.state...)
		b.noteBools(c.onDisk, c.clash, c.selected, c.named)
	}
	values := valuesText(n, columns.Tight && m.Lessons.HasLesson()) // A lesson's rows are high enough for a second line.
	b.stamp = append(b.stamp, values...)
	b.written(key, func() {
		b.add(RootLogBody, key, "tr", "class", strings.TrimSpace(when(!n.Up, "down")+when(n.Role == "leader", " leads")), "data-testid", key)
		head := b.add(key, key+".node", "th", "scope", "row")
		b.text(head, key+".name", "strong", n.Name)
		b.text(head, key+".known", "span", about, "class", "known")
		if covered > 0 {
			b.logSnapshot(key, &n.Log, covered, narrow && covered == 1 && !whole, discards)
		}
		for _, c := range cells {
			b.logCell(key, fmt.Sprintf("%s.%d", key, c.id.Index), c, narrow)
		}
		for _, c := range seen[covered+len(cells):] {
			b.add(key, fmt.Sprintf("%s.%d", key, c.Last), "td", "class", "none")
		}
		b.text(key, key+".values", "td", firstLines(values), "class", "values", "title", values, "data-testid", key+".values")
	})
}

// logSnapshot draws one cell for all entries that a node has discarded. Usually its snapshot replaces them, but a driver may
// discard more. The cell shows the snapshot's term if there is room; a sliver has room only for a sign. It folds in the event
// that discards entries.
func (b *builder) logSnapshot(row string, log *view.Log, columns int, sliver, folds bool) {
	const roomy = 4
	key := row + ".snapshot"
	last, discarded := log.Snapshot.ID, log.Compacted.Index
	what, term := fmt.Sprintf("snapshot up to %d", last.Index), fmt.Sprintf(" · term %d", last.Term)
	switch {
	case last.Index == 0:
		what, term = fmt.Sprintf("discarded up to %d", discarded), ""
	case discarded > last.Index:
		what = fmt.Sprintf("discarded up to %d; %s", discarded, what)
	}
	b.add(row, key, "td", "class", "snapshot"+when(sliver, " sliver")+when(folds, " folds"), "title", what+term, "colspan", strconv.Itoa(columns), "data-testid", key)
	b.text(key, key+".what", "span", what, "class", when(sliver, "aside"))
	b.text(key, key+".term", "span", term, "class", when(columns < roomy, "aside"))
}

// note appends numbers to the stamp.
func (b *builder) note(numbers ...uint64) {
	for _, n := range numbers {
		b.stamp = append(strconv.AppendUint(b.stamp, n, 36), ' ')
	}
}

func (b *builder) noteBools(flags ...bool) {
	for _, on := range flags {
		b.stamp = append(b.stamp, when(on, "+")...)
		b.stamp = append(b.stamp, '.')
	}
}

func logAt(n *view.Node, i core.Index) (view.Entry, bool) {
	if n == nil {
		return view.Entry{}, false
	}
	return n.Log.At(i)
}

// logCell draws an entry. A narrow one shows only its term and a short value; the rest is in its title.
func (b *builder) logCell(row, key string, c seenCell, narrow bool) {
	class := "entry " + termClass(c.id.Term) + " " + c.state
	note := c.state
	if !c.onDisk {
		class += " unsaved"
		note += ", not on disk yet"
	}
	if c.clash {
		class += " conflict"
		note += ", contradicts the leader"
	}
	about := fmt.Sprintf("%s: %s · %s", c.id, c.text, note)
	cell := b.add(row, key, "td", "class", class+when(c.named, " named")+when(c.selected, " selected"),
		"title", about, "aria-label", about, "data-act", string(action.SelectEntry), "data-arg", fmt.Sprint(uint64(c.id.Index)), "data-testid", key)
	b.text(cell, key+".term", "span", fmt.Sprint(c.id.Term), "class", "term")
	name, value := "", c.label
	if i := strings.IndexAny(c.label, "=+"); i > 0 { // x=5, or cart+tea for an append
		name, value = c.label[:i+1], c.label[i+1:]
	}
	const narrowMax = 3 // letters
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

// entryState returns the state of an entry on a node.
func entryState(n *view.Node, e view.Entry) string {
	switch {
	case e.ID.Index <= n.Applied:
		return "applied"
	case e.ID.Index <= n.Commit:
		return "committed"
	}
	return "uncommitted"
}

// valuesText returns what the state machine holds. If tight is set, a long value is on the line below its key.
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
		const tightMax = 7 // letters of key and value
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
