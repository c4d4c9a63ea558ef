package table

import (
	"math"
	"slices"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/stage"
)

// Window is the visible part of the columns.
type Window struct {
	Columns []Placed // never empty
	All     Columns  // Its Count is that of the newest entry's column.
	// First and Last are the numbers of the outermost visible columns.
	First, Last core.Index
}

// Placed is a visible column.
type Placed struct {
	Column
	Left, Right float64
}

// HidesOlder reports whether columns have scrolled away to the left.
func (w *Window) HidesOlder() bool { return w.First > 1 }

// HidesNewer reports whether there are entries to the right of the visible columns.
func (w *Window) HidesNewer() bool { return w.Last < w.All.Count }

// UpTo returns the number of visible columns that begin at or before an index.
func (w *Window) UpTo(index core.Index) (count int) {
	for count < len(w.Columns) && w.Columns[count].First <= index {
		count++
	}
	return count
}

// openColumnWidthMax limits a column for which no room was set aside.
const openColumnWidthMax = 132

// Window returns the columns that the user has scrolled to, or else the newest ones that include the wanted indexes. If those
// don't all fit, the first ones win. There must be a Layout.
func (m *Model) Window(wanted ...core.Index) Window {
	l, f := m.Layout(), m.session.Frame
	w := Window{All: NewColumns(f)}
	if !l.need.open {
		w.All = l.need.columns
		w.All.Count = w.All.Number(LastIndex(f))
	}
	room := l.Width - l.ColumnsLeft() - l.Rim + 0.5
	var widths []float64
	// add makes a column visible, and reports whether it fits.
	add := func(number core.Index, place int) bool {
		width := l.columnWidth(w.All.Column(number), f)
		if len(widths) == 0 {
			width = min(width, room-ColumnGap)
		}
		if room < ColumnGap+width {
			return false
		}
		room, widths = room-ColumnGap-width, slices.Insert(widths, place, width)
		return true
	}
	anchor := max(w.All.Count, 1)
	if m.LastIndex > 0 {
		wanted = []core.Index{m.LastIndex}
	}
	if len(wanted) > 0 {
		anchor = max(min(w.All.Number(wanted[0]), anchor), 1)
	}
	w.First, w.Last = anchor+1, anchor
	addOlder := func() bool { return w.First > 1 && add(w.First-1, 0) }
	if addOlder() {
		w.First--
	}
	for _, index := range wanted {
		number := min(w.All.Number(index), w.All.Count)
		for w.First > number && addOlder() {
			w.First--
		}
		for w.Last < number && add(w.Last+1, len(widths)) {
			w.Last++
		}
	}
	for m.LastIndex == 0 && w.Last < w.All.Count && add(w.Last+1, len(widths)) {
		w.Last++
	}
	for addOlder() {
		w.First--
	}
	for (w.First == 1 || w.Last < w.All.Count) && add(w.Last+1, len(widths)) {
		w.Last++
	}
	x := l.ColumnsLeft()
	for i, width := range widths {
		w.Columns = append(w.Columns, Placed{w.All.Column(w.First + core.Index(i)), x + ColumnGap, x + ColumnGap + width})
		x += ColumnGap + width
	}
	return w
}

// columnWidth returns the room that was set aside for a column, or more if an entry of the frame needs it.
func (l *Layout) columnWidth(c Column, f *view.Frame) float64 {
	width, seen := l.need.width(c), core.LogID{}
	for i := 0; l.Lines > 1 && i < len(f.Nodes); i++ {
		if e, has := f.Nodes[i].Log.At(c.First); has && e.ID != seen {
			width, seen = max(width, min(entryWidth(e, l.Lines == 3), openColumnWidthMax)), e.ID
		}
	}
	return width
}

// Scroll scrolls the table by a number of columns.
func (m *Model) Scroll(by int) {
	if m.Layout() != nil {
		w := m.Window()
		m.scrollTo(w, int(w.Last)+by)
	}
}

// SlideTo moves the slider to a point of the visible part of the stage.
func (m *Model) SlideTo(at stage.Point) {
	if m.Layout() == nil {
		return
	}
	w, plan, track := m.Window(), m.stage.Plan(), m.Layout().SliderBox()
	fraction := (plan.View.At(m.stage.Zoom.ToStage(at)).X - plan.Table.X - track.Left) / (track.Right - track.Left)
	m.scrollTo(w, int(math.Round(fraction*float64(w.All.Count)+float64(len(w.Columns))/2)))
}

// scrollTo makes a column the last visible one. At the end, the table follows the newest entry.
func (m *Model) scrollTo(w Window, number int) {
	m.LastIndex = 0
	if last := core.Index(max(number, 1)); last < w.All.Count && (w.HidesOlder() || w.HidesNewer()) {
		m.LastIndex = w.All.Column(last).Last
	} else if !m.Layout().need.open {
		m.LastIndex = math.MaxUint64 // With 0, the table would return to the wanted indexes.
	}
}
