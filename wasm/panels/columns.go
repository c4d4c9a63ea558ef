package panels

import "glassraft/core"

// LogScrollField is the name of the slider that scrolls the logs.
const LogScrollField = "pan-logs"

// EntrySize says how much the table of logs shows of an entry. The values are classes in logs.css.
type EntrySize string

const (
	EntriesLarge  EntrySize = "large"  // the term and the write
	EntriesSmall  EntrySize = "small"  // only the term
	EntriesStrips EntrySize = "strips" // one strip for each run of similar entries
)

// Columns is the layout of the logs. Widths are in CSS pixels.
type Columns struct {
	Size       EntrySize
	Cramped    bool       // room is short, so NameWidth and StateWidth are smaller
	Count      core.Index // how many columns of a LogTable fit
	Width      int        // of a column, with the gap between two entries
	NameWidth  int        // of a row's head
	StateWidth int        // of the state machine's values; 0 if they are not shown
}

// columnWidths lists the widths that logs.css has rules for. The head of a column is a button, so it cannot be narrower.
var columnWidths = [...]int{124, 112, 100, 94, 82, 76, 70, 64, 56, 52, 44, 38, 32, 26}

const (
	// These widths are also in logs.css.
	nameWidth, nameWidthCramped   = 56, 44
	stateWidth, stateWidthCramped = 104, 72

	largeWidthMin, largeWidthMax = 44, 94
	smallWidthMax                = 52
	largeNodesMax, smallNodesMax = 5, 9
	columnsMin, columnsMax       = 3, 32 // logs.css can measure up to columnsMax columns
	// regionWidthDefault is the width of the logs until the page has reported it.
	regionWidthDefault = 640
	crampedBelow       = 370
)

// Span returns how many times Width a column is wide. A folded one has room for the words on a snapshot.
func (c Columns) Span(column Column) int {
	switch {
	case !column.IsFolded():
		return 1
	case c.Width < smallWidthMax:
		return 3
	}
	return 2
}

// LogColumns returns the layout with the widest columns that shows the longest log completely. If there is none, the logs
// scroll. trays says whether the state machines are drawn.
func (m *Model) LogColumns(trays bool) Columns {
	region := m.LogsWidth()
	c := Columns{Size: EntriesLarge, NameWidth: nameWidth, StateWidth: stateWidth}
	if region < crampedBelow {
		c = c.cramp()
	}
	switch nodes := len(m.session.Frame.Nodes); {
	case nodes > smallNodesMax:
		c.Size = EntriesStrips
	case nodes > largeNodesMax, m.window.Narrow:
		c.Size = EntriesSmall
	}

	// Short logs get room for a few more entries, so that the columns don't change with each one. A lesson or challenge
	// is about single entries, so it keeps their writes, and squeezes them harder before it scrolls.
	reserved, widest, narrowest := 5, largeWidthMax, 32
	aboutEntries := m.session.Traits().AboutEntries
	if aboutEntries {
		reserved = 4
	}
	if aboutEntries || c.Cramped {
		narrowest = 26
	}
	if !trays {
		c.StateWidth, reserved, widest = 0, columnsMin, columnWidths[0]
	}
	if c.Size != EntriesLarge {
		widest = smallWidthMax
	}

	table := NewLogTable(m.session.Frame)
	fitted := c.fit(table, region, reserved, widest, narrowest)
	if aboutEntries && trays && fitted.Width == narrowest {
		fitted = c.cramp().fit(table, region, reserved, widest, narrowest)
	}
	if aboutEntries && fitted.Count < table.Count { // The whole log matters more than the values.
		c.StateWidth = 0
		if bare := c.fit(table, region, reserved, widest, narrowest); bare.Count >= table.Count {
			fitted = bare
		}
	}
	if fitted.Size == EntriesLarge && fitted.Width < largeWidthMin && !aboutEntries {
		fitted.Size = EntriesSmall
	}
	return fitted
}

// RowColumns returns the layout of the logs on a phone, where each has its node beside it, and a line above it for the node's state.
func (m *Model) RowColumns() Columns {
	c, widest, narrowest := Columns{Size: EntriesLarge}, 64, largeWidthMin
	if len(m.session.Frame.Nodes) > largeNodesMax {
		c.Size, widest, narrowest = EntriesSmall, smallWidthMax, 26
	}
	return c.fit(NewLogTable(m.session.Frame), m.LogsWidth(), columnsMin, widest, narrowest)
}

// LogsWidth returns the width of the room for the logs.
func (m *Model) LogsWidth() int {
	if size, ok := m.Sizes["logs"]; ok {
		return int(size.Width)
	}
	return regionWidthDefault
}

func (c Columns) cramp() Columns {
	c.Cramped, c.NameWidth, c.StateWidth = true, nameWidthCramped, stateWidthCramped
	return c
}

// fit sets Width to the largest of a range at which both the table and a reserved number of columns fit into the
// region, or else to the smallest.
func (c Columns) fit(table LogTable, region, reserved, widest, narrowest int) Columns {
	for _, width := range columnWidths {
		if width > widest || width < narrowest {
			continue
		}
		c.Width = width
		room := min((region-c.NameWidth-c.StateWidth)/width, columnsMax)
		count := room
		for _, fold := range table.folds {
			count -= c.Span(fold) - 1
		}
		c.Count = core.Index(max(count, columnsMin))
		if count >= int(table.Count) && room >= reserved {
			break
		}
	}
	return c
}

// ScrollLogTable scrolls the logs by a number of columns.
func (m *Model) ScrollLogTable(by int) {
	table := NewLogTable(m.session.Frame)
	at := table.Count
	if m.LastIndex > 0 {
		at = table.Number(m.LastIndex)
	}
	m.ScrollLogTableTo(core.Index(max(int(at)+by, int(m.LogColumns(true).Count)))) // Don't scroll past the first column.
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
