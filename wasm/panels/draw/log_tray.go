package draw

import (
	"slices"
	"sort"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/panels"
	"glassraft/wasm/ui"
)

// tray is a node's state machine in the table of logs: its values, and a frame around the entries that it has applied.
type tray struct {
	up     bool
	span   int  // the width of the visible applied entries, in columns
	open   bool // the applied entries go on after the last visible column
	values []trayValue
	more   int    // the number of values for which there is no room
	note   string // what the tray says if there are no values
	title  string
}

type trayValue struct {
	text    string
	freshAt int // the event that changed the value; 0 unless that has just happened
}

// newTray returns the tray of a node. apply is the latest change of its state machine.
func newTray(l *logLayout, n *view.Node, apply panels.Change) tray {
	t := tray{
		up: n.Up, span: l.span(0, l.columnsUpTo(n.Applied)), open: n.Applied > l.visible[len(l.visible)-1].Last,
		title: joinValues(n.Values, "\n"),
	}
	if !n.Up || len(n.Values) == 0 {
		t.note = emptyMachineText(n)
		t.title = t.note
		return t
	}
	if l.StateWidth == 0 {
		return t
	}
	const margins = 8
	letters, lines := (l.StateWidth-margins)/letterWidth, 2
	if l.Size == panels.EntriesStrips {
		lines = 1
	}
	// Begin with the first value, unless that leaves no room for the one that has just changed.
	t.fillValues(n, 0, apply, letters, lines)
	if apply.Before != nil {
		isNew := func(p view.Pair) bool { return !hasValue(apply.Before, p) }
		if fresh := slices.IndexFunc(n.Values, isNew); fresh >= len(t.values) {
			t.fillValues(n, fresh, apply, letters, lines)
		}
	}
	return t
}

// fillValues takes as many of a node's values as fit into the lines, beginning with values[from].
func (t *tray) fillValues(n *view.Node, from int, apply panels.Change, letters, lines int) {
	t.values = t.values[:0]
	used := 0 // letters, counted through all lines
	for _, p := range n.Values[from:] {
		room := letters * lines
		if rest := len(n.Values) - len(t.values) - 1; rest > 0 {
			room -= len(" +" + strconv.Itoa(rest))
		}
		v := trayValue{text: p.Key + "=" + p.Value}
		if used == 0 {
			v.text = ui.Clip(v.text, room)
		}
		length := ui.LetterCount(v.text)
		key, value, _ := strings.Cut(v.text, "=")
		if length > letters && ui.LetterCount(key) < letters && ui.LetterCount(value) <= room-letters {
			v.text, length = key+"=\n"+value, letters+ui.LetterCount(value) // It needs two lines, so break it where it reads best.
		}
		if column := used % letters; column > 0 && column+1+length > letters {
			used += letters - column
		} else if column > 0 {
			used++
		}
		used += length
		if used > room {
			break
		}
		if apply.Before != nil && !hasValue(apply.Before, p) {
			v.freshAt = apply.Event
		}
		t.values = append(t.values, v)
	}
	t.more = len(n.Values) - len(t.values)
}

// hasValue reports whether a node's state machine holds a key with a certain value.
func hasValue(n *view.Node, p view.Pair) bool {
	i := sort.Search(len(n.Values), func(i int) bool { return n.Values[i].Key >= p.Key })
	return i < len(n.Values) && n.Values[i].Key == p.Key && n.Values[i].Value == p.Value
}

func (t *tray) writeStamp(s *ui.StampBuffer) {
	s.AddBools(t.up, t.open)
	s.AddNumbers(uint64(t.span), uint64(t.more))
	s.AddText(t.title)
	for _, v := range t.values {
		s.AddNumbers(uint64(len(v.text)), uint64(v.freshAt))
		s.AddText(v.text)
	}
}

func (t *tray) draw(b *ui.Builder, row string) {
	key := row + ".values"
	b.Add(row, key, "td", "class", "values", "title", t.title, "data-testid", key)
	if t.up {
		b.Add(key, row+".tray", "span", "class", "tray "+spanClass(t.span)+ui.When(t.open, " open"))
	}
	list := b.Add(key, key+".list", "span", "class", "pairs")
	if t.note != "" {
		b.Text(list, key+".note", "span", t.note, "class", "nothing")
	}
	for i, v := range t.values {
		// A changed value is a new element, so that its animation starts again.
		b.Text(list, key+"."+strconv.Itoa(i)+"."+strconv.Itoa(v.freshAt), "span", v.text,
			"class", "pair"+ui.When(v.freshAt > 0, " fresh"),
			"translate", "no")
	}
	if t.more > 0 {
		b.Text(list, key+".more", "span", "+"+strconv.Itoa(t.more), "class", "nothing")
	}
}

// emptyMachineText says why a node has no values.
func emptyMachineText(n *view.Node) say.Text {
	switch {
	case n.Up:
		return "empty"
	case n.DurableMachine:
		return "on disk"
	}
	return "memory lost"
}

// joinValues lists the first keys and values. The inspector has all of them.
func joinValues(values []view.Pair, separator string) string {
	const valuesMax = 20
	var text strings.Builder
	for i, p := range values {
		text.WriteString(ui.When(i > 0, separator))
		if i == valuesMax {
			text.WriteString("…")
			break
		}
		text.WriteString(p.Key + "=" + p.Value)
	}
	return text.String()
}
