package app

import "glassraft/core"

// Columns is the layout of the logs: how many columns of a LogTable are visible, and how
// much room each entry has. The longest log decides.
type Columns struct {
	Count core.Index
	// Tight columns have room for an entry's label, but little for the state machine.
	// Narrow ones have room only for the entry's term and three letters.
	Tight, Narrow bool
	Stateless     bool // there is no room for the state machine
}

// The widths of a column and of everything next to the columns, in CSS pixels, as in
// style.css. The head of a narrow column is a button, and has the smallest width that a
// button may have.
const (
	columnWide, besideWide     = 57, 174
	columnTight, besideTight   = 47, 144
	columnNarrow, besideNarrow = 26, 80
	// On a phone there is no room for the state machine. In the strip next to a lesson,
	// the heads of the columns are not buttons, so they can be narrower.
	phoneWidth, besideOnPhone = 400, 84
	columnOnStrip             = 22
	columnsMin                = 4
	labelledMin               = 3  // columns have labels only if at least this many fit
	foldWide                  = 64 // the smallest width of a folded column (see Column)
	// The number of narrow columns is rounded up to a multiple of columnsStep, so that
	// their width does not change with each entry.
	columnsStep = 4
	// columnsUsual is the number of columns until the page has reported its size.
	columnsUsual = 10
)

// LogColumns returns the widest layout that shows the longest log completely, or the
// narrow one if none does.
func (m *Model) LogColumns() Columns {
	size, ok := m.Sizes["logs"]
	if !ok {
		return Columns{Count: columnsUsual}
	}
	table := NewLogTable(m.Frame)
	fit := func(beside, column int) core.Index {
		beside += len(table.folds) * max(foldWide-column, 0)
		return core.Index(max((int(size.Width)-beside)/column, 0))
	}
	longest := table.Count
	if n := fit(besideWide, columnWide); max(longest, labelledMin) <= n {
		return Columns{Count: n}
	}
	if n := fit(besideTight, columnTight); max(longest, labelledMin) <= n {
		return Columns{Count: n, Tight: true}
	}
	some := (longest + columnsStep - 1) / columnsStep * columnsStep
	if n := fit(besideTight, columnNarrow); max(longest, columnsMin) <= n && m.Player.HasLesson() { // Its texts speak of values.
		return Columns{Count: max(min(some, n), columnsMin), Tight: true, Narrow: true}
	}
	beside, column := besideNarrow, columnNarrow
	if size.Width < phoneWidth {
		beside = besideOnPhone
		if m.Tab == TabLesson {
			column = columnOnStrip
		}
	}
	return Columns{Count: max(min(some, fit(beside, column)), columnsMin), Tight: true, Narrow: true, Stateless: true}
}
