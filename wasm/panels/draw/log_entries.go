package draw

import (
	"fmt"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/panels"
	"glassraft/wasm/ui"
)

// logCell is an entry in the table of logs, or a strip that begins with that entry.
type logCell struct {
	view.Entry
	look
	columns int
}

// look holds what a cell shows apart from its entry.
type look struct {
	state     string // see entryState
	covered   bool   // the node's snapshot covers the entry
	conflicts bool
	selected  bool
	named     bool // the sentence names this entry of this node
	framed    bool // the card has compared or counted it
}

// looksLike reports whether two cells can be one strip.
func (c *logCell) looksLike(other logCell) bool {
	return c.look == other.look && c.ID.Term == other.ID.Term && c.OnDisk == other.OnDisk
}

// conflictsWithLeader reports whether a leader, which may be nil, has another entry in the place of a node's entry or
// before it.
func conflictsWithLeader(n *view.Node, e view.Entry, leader *view.Node) bool {
	if leader == nil || e.ID.Term > leader.Term { // A later leader has come and gone.
		return false
	}
	index := min(e.ID.Index, leader.Log.Last().Index)
	own, theirs := termAt(&n.Log, index), termAt(&leader.Log, index)
	return own != 0 && theirs != 0 && own != theirs
}

// termAt returns the term at an index of a log, or 0 if the log doesn't know it.
func termAt(log *view.Log, index core.Index) core.Term {
	if index == log.Compacted.Index {
		return log.Compacted.Term
	}
	e, _ := log.At(index)
	return e.ID.Term
}

// drawLogCell draws an entry or a strip, and returns the key of its cell. What doesn't fit is in its tooltip. The
// first entry of each term says that its number is a term, which people otherwise take for an index or a value.
func drawLogCell(b *ui.Builder, l *logLayout, row string, c *logCell, firstOfTerm bool) string {
	index := strconv.FormatUint(uint64(c.ID.Index), 10)
	key := row + "." + index
	about := say.Fill("{name}: {value}", c.ID, say.Verbatim(entryText(c.Entry)))
	if c.columns > 1 {
		about = say.Fill("entries {first} to {last}, term {term}", c.ID.Index, int(c.ID.Index)+c.columns-1, c.ID.Term)
	}
	about = ui.Dotted(about, ui.Commas(
		c.state,
		ui.When(!c.OnDisk, "not on disk yet"),
		ui.When(c.covered, "in the snapshot"),
		ui.When(c.conflicts, "conflicts with the leader"),
	))
	class := "entry " + c.state + ui.When(!c.OnDisk, " unsaved") + ui.When(c.covered, " covered") + ui.When(c.conflicts, " conflict") +
		ui.When(c.named, " named") + ui.When(c.framed, " framed") + ui.When(c.selected, " selected")
	b.Add(row, key, "td", "class", class, "colspan", ui.When(c.columns > 1, strconv.Itoa(c.columns)),
		"title", about, "aria-label", about, "data-act", string(action.SelectEntry), "data-arg", index, "data-testid", key)
	// The box's key has the term, so that an entry that overwrites another slides in.
	box := key + "." + strconv.FormatUint(uint64(c.ID.Term), 10)
	drawEntryBox(b, l, key, box, key, c.Entry)
	if firstOfTerm && l.Size == panels.EntriesLarge && l.Width >= termWordFrom && c.ID.Term < 10 {
		b.Text(box, key+".unit", "span", "term", "class", "unit")
	}
	if c.conflicts {
		b.Text(key, key+".conflict", "span", "≠", "class", "differs")
	}
	return key
}

// termWordFrom is the width from which a column has room for the word "term" beside one digit.
const termWordFrom = 94

// drawEntryBox draws the box with an entry's term and write. The keys of these two begin with prefix.
func drawEntryBox(b *ui.Builder, l *logLayout, parent, key, prefix string, e view.Entry) {
	term, write, class := strconv.FormatUint(uint64(e.ID.Term), 10), "", "box "+ui.TermClass(e.ID.Term)
	if l.Size == panels.EntriesLarge {
		write = fitWrite(e, l.Width)
		class += ui.When(write != "", " writes")
	}
	b.Add(parent, key, "span", "class", class+ui.When(len(term) == 2, " tens")+ui.When(len(term) > 2, " hundreds"))
	if l.Size == panels.EntriesStrips {
		return
	}
	b.Text(key, prefix+".term", "span", term, "class", "term")
	if write != "" {
		change := e.Kind == view.KindConfiguration
		b.Text(key, prefix+".label", "span", write, "class", "label"+ui.When(change, " change"), "translate", ui.When(!change, "no"))
	}
}

// fitWrite shortens an entry's write for a column.
func fitWrite(e view.Entry, width int) string {
	letters := (width - 14) / letterWidth // The rest is the gap and the borders.
	if width < tightBelow {
		letters = max((width-8)/(letterWidth-1), 3)
	}
	if e.Kind == view.KindConfiguration {
		return fitChange(e, letters)
	}
	text := e.Words()
	fits := func(s string) bool { return ui.LetterCount(s) <= letters }
	if i := strings.IndexAny(text, "=+"); i > 0 && !fits(text) { // The value tells writes apart better than the key does.
		for _, end := range []string{text[i:], text[i+1:]} {
			if fits(end) {
				return end
			}
		}
	}
	return ui.Clip(text, letters)
}

// fitChange returns a membership change in as many letters as a column has room for: "+S4", "−S4 −S5", or only "±".
func fitChange(e view.Entry, letters int) string {
	signs := e.ChangeSigns()
	if signs == "" {
		signs = say.Shown(e.Words())
		if ui.LetterCount(signs) > letters {
			signs = say.Shown(e.Label)
		}
		return ui.Clip(signs, letters)
	}
	for _, text := range []string{signs, strings.ReplaceAll(signs, "S", "")} {
		if ui.LetterCount(text) <= letters {
			return text
		}
	}
	return "±"
}

// drawLostEntries draws the entries that have just left a log in their old places, from which they fade. Those that were
// not compacted also drop.
func drawLostEntries(b *ui.Builder, l *logLayout, head string, loss panels.Change, log *view.Log) {
	if loss.Before == nil {
		return
	}
	for i, c := range l.visible {
		e, ok := loss.Before.Log.At(c.First)
		if kept, _ := log.At(c.First); !ok || kept.ID == e.ID {
			continue
		}
		compacted := e.ID.Index <= log.Compacted.Index && !isReplaced(&loss.Before.Log, log)
		key := fmt.Sprintf("%s.lost.%d.%d", head, loss.Event, e.ID.Index)
		b.Add(head, key, "span", "aria-hidden", "true",
			"class", "gone "+entryState(loss.Before, e)+" "+spanClass(l.span(0, i))+ui.When(!e.OnDisk, " unsaved")+ui.When(compacted, " covered"))
		drawEntryBox(b, l, key, key+".box", key, e)
	}
}

// entryState returns "applied", "committed" or "uncommitted" for an entry of a node's log.
func entryState(n *view.Node, e view.Entry) say.Text {
	switch {
	case e.ID.Index <= n.Applied:
		return "applied"
	case e.ID.Index <= n.Commit:
		return "committed"
	}
	return "uncommitted"
}

// entryText returns all that an entry holds, in words.
func entryText(e view.Entry) string {
	switch e.Kind {
	case view.KindNoOp:
		return say.Shown(say.Text("empty"))
	case view.KindConfiguration:
		return say.Shown(view.ChangeWords(e.Text))
	}
	return e.Text
}
