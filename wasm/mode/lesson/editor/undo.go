package editor

import (
	"strings"
	"unicode/utf8"
)

// The editor has an undo history of its own. The browser's ends whenever the program sets the text, or the text field
// leaves the page.

// undoHistory is the history of one text. It is immutable.
type undoHistory struct {
	text         string // the text that the latest edit, undo or redo has left; the history applies to no other
	done, undone *change
}

// change replaces a part of a text. It is an element of a stack.
type change struct {
	at                int // the part's offset, in bytes
	removed, inserted string
	below             *change
}

// diff returns the change from one text to another. It may begin or end inside a character.
func diff(before, after string) change {
	start, end, shorter := 0, 0, min(len(before), len(after))
	for start < shorter && before[start] == after[start] {
		start++
	}
	for start+end < shorter && before[len(before)-1-end] == after[len(after)-1-end] {
		end++
	}
	// Substrings would keep both whole texts alive.
	return change{at: start, removed: strings.Clone(before[start : len(before)-end]), inserted: strings.Clone(after[start : len(after)-end])}
}

// revert returns the text before the change, given the text after it.
func (c *change) revert(text string) string {
	return text[:c.at] + c.removed + text[c.at+len(c.inserted):]
}

// continues reports whether the change goes on typing or deleting where the previous one has ended.
func (c *change) continues(previous *change) bool {
	types := c.removed == "" && previous.inserted != "" && c.at == previous.at+len(previous.inserted)
	deletes := c.inserted == "" && previous.inserted == "" && (c.at == previous.at || c.at+len(c.removed) == previous.at)
	return types || deletes
}

// record adds the edit from before to the editor's text. If mayJoin is set, it may become one step with the previous edit.
func (m *Model) record(before string, mayJoin bool) {
	if m.history.text != before {
		m.history = undoHistory{text: before}
	}
	if before == m.Text {
		return
	}
	c, below := diff(before, m.Text), m.history.done
	if mayJoin && below != nil && c.continues(below) {
		c, below = diff(below.revert(before), m.Text), below.below
	}
	c.below = below
	m.history = undoHistory{text: m.Text, done: &c}
}

// Undo takes back the latest step of editing. It does nothing if there is none.
func (m *Model) Undo() { m.revertTop(&m.history.done, &m.history.undone) }

// Redo takes back the latest Undo. It does nothing if there is none.
func (m *Model) Redo() { m.revertTop(&m.history.undone, &m.history.done) }

// revertTop reverts the change on top of one stack, and pushes the opposite change onto the other.
func (m *Model) revertTop(from, to **change) {
	c := *from
	if !m.Open || c == nil || m.history.text != m.Text {
		return
	}
	text, caret := c.revert(m.Text), c.at+len(c.removed)
	for caret < len(text) && !utf8.RuneStart(text[caret]) {
		caret++
	}
	*from, *to = c.below, &change{c.at, c.inserted, c.removed, *to}
	m.history.text, m.CaretTarget = text, utf16Len(text[:caret])
	m.Type(text, m.CaretTarget)
	m.Pause()
}
