package table

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/english"
	"glassraft/wasm/picture/stage"
)

// TextSize is the size of the type for writes and values.
const TextSize = 14

// WriteOf returns what an entry holds, in a few characters and in the reader's language.
func WriteOf(e view.Entry) string {
	switch e.Kind {
	case view.KindNoOp:
		return say.Shown(say.Text("empty"))
	case view.KindConfiguration:
		hasLearner := e.AddsLearner() // Its sign would be that of a voter, even for a demotion.
		if _, operations := e.ChangeSign(); operations > 1 && e.ChangeSigns() != "" && !hasLearner {
			return e.ChangeSigns()
		}
		return say.Shown(e.Words())
	}
	return e.Label
}

// entryWidth returns the width of the box that shows all of an entry, with or without its session.
func entryWidth(e view.Entry, withSession bool) float64 {
	width := stage.TextWidth(WriteOf(e), TextSize)
	if withSession {
		width = max(width, stage.TextWidth(SessionOf(e), TextSize))
	}
	return math.Ceil(width) + 2*EntryInset
}

// Fit shortens a text to a width, if it is wider. It does not translate.
func Fit(text string, width, size float64) string {
	const narrowest = 0.25 // of a letter, as a fraction of the size
	fitted := text
	for letters := min(len(text), int(width/size/narrowest)); letters > 1 && stage.TextWidth(fitted, size) > width; letters-- {
		fitted = english.Clip(text, letters)
	}
	return fitted
}

// ValueLines breaks a state machine's values into lines of a width, and reports whether they are all there. Otherwise the last line
// counts those that are left out.
func ValueLines(values []view.Pair, width float64, linesMax int) (lines []string, whole bool) {
	fits := func(text string) bool { return stage.TextWidth(text, TextSize) <= width }
	whole = true
	for i, p := range values {
		item, last := p.Key+"="+p.Value, len(lines)-1
		more := ""
		if rest := len(values) - i - 1; rest > 0 && len(lines) == linesMax {
			more = " +" + strconv.Itoa(rest)
		}
		switch {
		case last >= 0 && fits(lines[last]+", "+item+more):
			lines[last] += ", " + item
		case len(lines) < linesMax:
			lines, whole = append(lines, Fit(item, width, TextSize)), whole && fits(item)
		default:
			more = " +" + strconv.Itoa(len(values)-i)
			lines[last] = Fit(lines[last], width-stage.TextWidth(more, TextSize), TextSize) + more
			return lines, false
		}
	}
	return lines, whole
}

// JoinValues lists the first keys and values. The inspector has all of them.
func JoinValues(values []view.Pair) string {
	const valuesMax, lengthMax = 20, 60
	var items []string
	for _, p := range values[:min(len(values), valuesMax)] {
		items = append(items, english.Clip(p.Key+"="+p.Value, lengthMax))
	}
	if len(values) > valuesMax {
		items = append(items, "…")
	}
	return strings.Join(items, ", ")
}

// EmptyMachineText says why a node has no values.
func EmptyMachineText(n *view.Node) say.Text {
	switch {
	case n.Up:
		return "no data"
	case n.DurableMachine:
		return "on disk"
	}
	return "memory lost"
}

// leastStateWidth returns the width of a node's state machine without values. A durable one has room to say "on disk".
func leastStateWidth(n *view.Node) float64 {
	if n.DurableMachine {
		return stateWidthSlim
	}
	return stateWidthMin
}

// EntryState returns "applied", "committed" or "uncommitted" for an entry of a node's log. missed has the indexes
// that its state machine lacks.
func EntryState(n *view.Node, e view.Entry, missed []core.Index) say.Text {
	switch {
	case e.ID.Index <= n.Applied && !slices.Contains(missed, e.ID.Index):
		return "applied"
	case e.ID.Index <= n.Commit:
		return "committed"
	}
	return "uncommitted"
}

// EntryText returns all that an entry holds, in the reader's language.
func EntryText(e view.Entry) string {
	switch e.Kind {
	case view.KindNoOp:
		return WriteOf(e)
	case view.KindConfiguration:
		return say.Shown(view.ChangeWords(e.Text))
	}
	return e.Text
}
