package mention

import (
	"slices"

	"glassraft/core"
	"glassraft/core/view"
)

// indexesMax is the largest number of indexes that a text can mark. Marking most of a log would not help the reader.
const indexesMax = 4

// searchedMax is the length of the longest log that onlyEntry searches. If any log is longer, it finds nothing, so that
// the cost of a sentence does not grow with the run.
const searchedMax = 200

// entries returns the entries that the words refer to by index, by content (such as "x = 5") or by term.
func (w words) entries(kind Kind, f *view.Frame) []Entry {
	var found []Entry
	named := false
	mark := func(entries []Entry) {
		named = true
		for _, e := range entries {
			found = appendUnique(found, e)
		}
	}
	for i := range w {
		if indexes := w.indexes(i); len(indexes) > 0 {
			mark(columns(indexes, f))
		} else if label, is := w.writeLabel(i); is && !w.is(i-1, "(") { // In "entry 3 (x=5)", the index is enough.
			mark(onlyEntry(f, func(e *view.Entry) bool { return e.Kind == view.KindRequest && e.Label == label }))
		} else if term, is := w.termOfEntry(i); is {
			mark(onlyEntry(f, func(e *view.Entry) bool { return e.ID.Term == term }))
		}
	}
	if !named && kind != Explanation && w.hasTheEntry() {
		found = onlyEntry(f, func(e *view.Entry) bool { return e.Kind != view.KindNoOp })
	}
	var indexes []core.Index
	for _, e := range found {
		indexes = appendUnique(indexes, e.Index)
	}
	if len(indexes) > indexesMax {
		return nil
	}
	return found
}

// indexes returns the numbers of a phrase that starts at the i-th word: "index 2", "entry 2", "indexes 2, 3 and 4" or
// "entries 2 to 5". A long range is cut short after it has exceeded indexesMax.
func (w words) indexes(i int) []core.Index {
	plural := w.is(i, "indexes", "indices", "entries")
	if !plural && !w.is(i, "index", "entry") {
		return nil
	}
	n, is := w.number(i + 1)
	if !is {
		return nil
	}
	list := []core.Index{core.Index(n)}
	for i += 2; plural && w.is(i, ",", "and", "to"); i += 2 {
		next, is := w.number(i + 1)
		if !is {
			break
		}
		for n++; w.is(i, "to") && n < next && len(list) <= indexesMax; n++ {
			list = append(list, core.Index(n))
		}
		list, n = append(list, core.Index(next)), next
	}
	return list
}

// writeLabel returns an entry's label, such as "x=5", for a phrase that starts at the i-th word: "x = 5", "set x to 5"
// or "set x 5".
func (w words) writeLabel(i int) (label string, is bool) {
	switch {
	case w.is(i+1, "="):
		return w.at(i) + "=" + w.at(i+2), true
	case w.is(i, "set", "sets") && w.is(i+2, "to"):
		return w.at(i+1) + "=" + w.at(i+3), true
	case w.is(i, "set"):
		_, is := w.number(i + 2)
		return w.at(i+1) + "=" + w.at(i+2), is
	}
	return "", false
}

// termOfEntry returns the term in a phrase that starts at the i-th word: "entry from term 2" or "entry, from term 2".
func (w words) termOfEntry(i int) (core.Term, bool) {
	if !w.is(i, "entry") {
		return 0, false
	}
	if w.is(i+1, ",") {
		i++
	}
	n, is := w.number(i + 3)
	return core.Term(n), is && w.is(i+1, "from", "of") && w.is(i+2, "term")
}

// hasTheEntry reports whether the words speak of "the entry" without saying which, unlike "the entry before it".
func (w words) hasTheEntry() bool {
	for i := range w {
		if w.is(i, "the") && w.is(i+1, "entry") && !w.is(i+2, "before", "after", "just", "that", "of", "for") {
			return true
		}
	}
	return false
}

// columns returns an Entry with Node 0 for each of the indexes that at least one log has reached.
func columns(indexes []core.Index, f *view.Frame) []Entry {
	var last core.Index
	for i := range f.Nodes {
		last = max(last, f.Nodes[i].Log.Last().Index)
	}
	var found []Entry
	for _, index := range indexes {
		if index > 0 && index <= last {
			found = append(found, Entry{Index: index})
		}
	}
	return found
}

// onlyEntry finds the one entry that matches, and returns nil if none or several do. It normally marks the entry's
// index in all logs. If some log has a different entry there and the match is not on a majority, it marks only the logs
// that have the match.
func onlyEntry(f *view.Frame, matches func(*view.Entry) bool) []Entry {
	var id core.LogID
	var copies []Entry
	for i := range f.Nodes {
		n := &f.Nodes[i]
		if len(n.Log.Entries) > searchedMax {
			return nil
		}
		for j := range n.Log.Entries {
			if e := &n.Log.Entries[j]; matches(e) {
				if len(copies) > 0 && e.ID != id {
					return nil
				}
				id, copies = e.ID, append(copies, Entry{n.ID, e.ID.Index})
			}
		}
	}
	if len(copies) == 0 {
		return nil
	}
	contested := slices.ContainsFunc(f.Nodes, func(n view.Node) bool {
		e, has := n.Log.At(id.Index)
		return has && e.ID != id
	})
	if contested && 2*len(copies) <= len(f.Nodes) {
		return copies
	}
	return []Entry{{Index: id.Index}}
}
