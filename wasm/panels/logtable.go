package panels

import (
	"glassraft/core"
	"glassraft/core/view"
)

// Column is a column of the log table. It shows one index, or folds a range of indexes that no log holds any more because of
// compaction.
type Column struct{ First, Last core.Index }

// IsFolded reports whether the column stands for several indexes.
func (c Column) IsFolded() bool { return c.First < c.Last }

// LogTable holds the columns of all logs. They are numbered from 1 and continue after the last entry.
type LogTable struct {
	Count core.Index // the number of the last entry's column
	folds []Column   // the folded columns, in order
}

// NewLogTable returns the columns for the logs of a frame.
func NewLogTable(f *view.Frame) LogTable {
	t := LogTable{Count: LastIndex(f)}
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
		if gone := (Column{from, next.First - 1}); gone.IsFolded() {
			t.folds = append(t.folds, gone)
			t.Count -= gone.Last - gone.First
		}
		from = next.Last + 1
	}
	return t
}

// Column returns the column with a number.
func (t LogTable) Column(number core.Index) Column {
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
func (t LogTable) Number(index core.Index) core.Index {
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
