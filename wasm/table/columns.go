package table

import (
	"slices"

	"glassraft/core"
	"glassraft/core/view"
)

// Column is a column of the table. It shows one index, or folds a range of indexes that no log holds any more because of
// compaction.
type Column struct{ First, Last core.Index }

// IsFolded reports whether the column stands for several indexes.
func (c Column) IsFolded() bool { return c.First < c.Last }

// Columns holds the columns of all logs. They are numbered from 1 and continue after the last entry.
type Columns struct {
	Count core.Index // the number of the last entry's column
	folds []Column   // the folded columns, in order
}

// NewColumns returns the columns for the logs of a frame.
func NewColumns(f *view.Frame) Columns {
	t := Columns{Count: LastIndex(f)}
	end := t.Count
	for from := core.Index(1); from <= end; {
		// next is the next stretch of entries that a log still holds.
		next := Column{end + 1, end + 1}
		for i := range f.Nodes {
			log := &f.Nodes[i].Log
			first, last := max(log.Compacted.Index+1, from), log.Last().Index
			if first <= last && first < next.First {
				next = Column{first, last}
			}
		}
		t.fold(Column{from, next.First - 1})
		from = next.Last + 1
	}
	return t
}

// fold makes one column of a range of indexes, if it has several. The range must come after those that are already folded.
func (t *Columns) fold(gone Column) {
	if gone.IsFolded() {
		t.folds = append(t.folds, gone)
		t.Count -= gone.Last - gone.First
	}
}

// Column returns the column with a number.
func (t Columns) Column(number core.Index) Column {
	for _, f := range t.folds {
		if number == f.First {
			return f
		}
		if number > f.First {
			number += f.Last - f.First
		}
	}
	return Column{number, number}
}

// Number returns the number of the column that shows an index.
func (t Columns) Number(index core.Index) core.Index {
	number := index
	for _, f := range t.folds {
		if index > f.First {
			number -= min(index, f.Last) - f.First
		}
	}
	return number
}

// LastIndex returns the highest index in any log.
func LastIndex(f *view.Frame) (last core.Index) {
	for i := range f.Nodes {
		last = max(last, f.Nodes[i].Log.Last().Index)
	}
	return last
}

// FirstConflict returns the lowest index at which two logs have entries of different terms. It returns 0 if the logs agree.
func FirstConflict(f *view.Frame) (first core.Index) {
	for i := range f.Nodes {
		for _, e := range f.Nodes[i].Log.Entries {
			differs := func(n view.Node) bool {
				other, has := n.Log.At(e.ID.Index)
				return has && other.ID != e.ID
			}
			if (first == 0 || e.ID.Index < first) && slices.ContainsFunc(f.Nodes[i+1:], differs) {
				first = e.ID.Index
			}
		}
	}
	return first
}
