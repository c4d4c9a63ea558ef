package panels

import "glassraft/core"

// LogScrollField is the name of the slider that scrolls the logs.
const LogScrollField = "pan-logs"

// Columns is the layout of the logs: how many columns of a LogTable are visible, and how
// much room each entry has. It depends on the length of the longest log.
type Columns struct {
	Count core.Index
	// Tight columns have room for an entry's label, but little for the state machine.
	// Narrow ones have room only for the entry's term and three letters.
	Tight, Narrow    bool
	HideStateMachine bool // there is no room for the state machine
}

// The widths of a column and of everything next to the columns (the margin), in CSS pixels, as in
// style.css. The header of a narrow column is a button, and has the smallest width that a
// button may have.
const (
	columnWide, marginWide     = 57, 174
	columnTight, marginTight   = 47, 144
	columnNarrow, marginNarrow = 26, 80
	// On a phone there is no room for the state machine. In the strip next to a lesson,
	// the column headers are not buttons, so they can be narrower.
	phoneWidth, marginOnPhone = 400, 84
	columnOnStrip             = 22
	columnsMin                = 4
	labelledMin               = 3  // columns have labels only if at least this many fit
	foldWidthMin              = 64 // the smallest width of a folded column (see Column)
	// The number of narrow columns is rounded up to a multiple of columnsStep, so that
	// their width does not change with each entry.
	columnsStep = 4
	// columnsDefault is the number of columns until the page has reported its size.
	columnsDefault = 10
)

// LogColumns returns the widest layout that shows the longest log completely, or the
// narrow one if none does.
func (m *Model) LogColumns() Columns {
	size, ok := m.Sizes["logs"]
	if !ok {
		return Columns{Count: columnsDefault}
	}
	table := NewLogTable(m.session.Frame)
	fit := func(margin, column int) core.Index {
		margin += len(table.folds) * max(foldWidthMin-column, 0)
		return core.Index(max((int(size.Width)-margin)/column, 0))
	}
	longest := table.Count
	if n := fit(marginWide, columnWide); max(longest, labelledMin) <= n {
		return Columns{Count: n}
	}
	if n := fit(marginTight, columnTight); max(longest, labelledMin) <= n {
		return Columns{Count: n, Tight: true}
	}
	rounded := (longest + columnsStep - 1) / columnsStep * columnsStep
	if n := fit(marginTight, columnNarrow); max(longest, columnsMin) <= n && m.session.Mode().HasLesson() { // Keep the state machine's values, which a lesson's texts refer to.
		return Columns{Count: max(min(rounded, n), columnsMin), Tight: true, Narrow: true}
	}
	margin, column := marginNarrow, columnNarrow
	if size.Width < phoneWidth {
		margin = marginOnPhone
		if m.Tab == TabLesson {
			column = columnOnStrip
		}
	}
	return Columns{Count: max(min(rounded, fit(margin, column)), columnsMin), Tight: true, Narrow: true, HideStateMachine: true}
}

// ScrollLogTable scrolls the logs by a number of columns.
func (m *Model) ScrollLogTable(by int) {
	table := NewLogTable(m.session.Frame)
	at := table.Count
	if m.LastIndex > 0 {
		at = table.Number(m.LastIndex)
	}
	m.ScrollLogTableTo(core.Index(max(int(at)+by, int(m.LogColumns().Count)))) // Don't scroll past the first column.
}

// ScrollLogTableTo scrolls the logs so that a column is the last visible one. At the end, they
// follow the newest entry.
func (m *Model) ScrollLogTableTo(number core.Index) {
	table := NewLogTable(m.session.Frame)
	m.LastIndex = 0
	if number < table.Count {
		m.LastIndex = table.Column(number).Last
	}
}
