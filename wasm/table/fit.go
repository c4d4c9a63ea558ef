package table

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/view"
)

// This file divides the table's width among the columns. Its work depends on that width, and not on the length of the logs.

const (
	sliverGap                      = 2
	sliverPitchMin, sliverPitchMax = 7, 12
	blockPitchMin, blockPitchMax   = 19, 90

	sliversKept   = 12 // after a block
	sliversAround = 2  // on each side of the selection, so that a pointer can go on from there

	valueWidthSure = 96  // A longer value gets only the room that no other column wants.
	valueWidthMax  = 132 // unless a lesson has set more aside
)

// widths are the least, the usual and the greatest width of some columns, with their gaps.
type widths struct{ least, usual, most float64 }

// slot is a column that has no place yet.
type slot struct {
	Column
	widths
	form Form
}

func total(slots []slot) (sum widths) {
	for _, s := range slots {
		sum = widths{sum.least + s.least, sum.usual + s.usual, sum.most + s.most}
	}
	return sum
}

// fitter chooses the forms of a frame's columns. It knows them by their numbers in all.
type fitter struct {
	layout   *Layout
	frame    *view.Frame
	all      Columns
	room     float64
	selected core.Index
	isSteady bool                // the widths don't depend on the values
	measured map[core.Index]slot // caches fullSlot
}

// fit returns the first arrangement that fits: only full columns, slivers, or blocks. full lists the columns that should be full,
// the most important first.
func (f *fitter) fit(full []core.Index) []slot {
	if slots := f.allFull(); slots != nil {
		return slots
	}
	for {
		count := int(f.all.Count)
		if f.all.Count <= core.Index(f.room/sliverPitchMin) && total(f.slots(full, count)).least <= f.room {
			return f.withNewest(full, count)
		}
		for slivers := sliversKept; slivers >= 0; slivers -= 2 {
			forBlocks := float64(slivers) * sliverPitchMin / 2 // They shrink along with the slivers.
			if total(f.slots(full, slivers)).least+forBlocks <= f.room {
				return f.withNewest(full, slivers)
			}
		}
		switch {
		case len(full) == 1:
			return f.slots(full, 0)
		case full[len(full)-1] == f.selected:
			full = full[1:]
		default:
			full = full[:len(full)-1]
		}
	}
}

// allFull returns a full column for each index, and for the next ones if there is room. It returns nil if they don't fit.
func (f *fitter) allFull() (slots []slot) {
	if f.all.Count > core.Index(f.room/cmp.Or(f.layout.need.narrow, slimWidthMin)) {
		return nil
	}
	for i := range f.all.Count {
		slots = append(slots, f.fullSlot(i+1))
	}
	if total(slots).least > f.room {
		return nil
	}
	end := f.all.Count + 1
	if !f.layout.need.open {
		end = f.layout.need.columns.Count
	}
	for number := f.all.Count + 1; number <= end && total(slots).most+f.fullSlot(number).most <= f.room; number++ {
		slots = append(slots, f.fullSlot(number))
	}
	return slots
}

// withNewest is like slots, but spends any spare room on more full columns, from the newest back.
func (f *fitter) withNewest(full []core.Index, slivers int) []slot {
	slots := f.slots(full, slivers)
	for number := f.all.Count; number > 0; number-- {
		if slices.Contains(full, number) {
			continue
		}
		full = append(full, number)
		wider := f.slots(full, slivers)
		needed := total(wider).usual
		if !f.layout.need.open { // A lesson's log is short, and all of it is worth reading.
			needed = total(wider).least
		}
		if needed > f.room {
			break
		}
		slots = wider
	}
	return slots
}

// slots returns the given columns as full ones, a number of the newest others as slivers, and the rest as blocks.
func (f *fitter) slots(full []core.Index, slivers int) []slot {
	slots := make([]slot, 0, 2*len(full)+slivers+1)
	for number := f.all.Count; number > 0; {
		first := number
		switch {
		case slices.Contains(full, number):
			slots = append(slots, f.fullSlot(number))
		case slivers > 0:
			slots = append(slots, narrowSlot(f.all.Column(number)))
			slivers--
		default:
			first = f.blockStart(full, number)
			slots = append(slots, narrowSlot(Column{f.all.Column(first).First, f.all.Column(number).Last}))
		}
		number = first - 1
	}
	slices.Reverse(slots)
	return slots
}

// blockStart returns the first column of the block that ends at last. It returns last if a block would save no room.
func (f *fitter) blockStart(full []core.Index, last core.Index) core.Index {
	var before core.Index
	for _, number := range full {
		if number < last {
			before = max(before, number)
		}
	}
	if f.selected > 0 && f.selected <= last+sliversAround {
		before = max(before, f.selected+sliversAround)
	}
	if last <= before+blockPitchMin/sliverPitchMin {
		return last
	}
	return before + 1
}

func narrowSlot(c Column) slot {
	if !c.IsFolded() {
		return slot{c, widths{sliverPitchMin, sliverPitchMax, sliverPitchMax}, Sliver}
	}
	usual := min(blockPitchMax, sliverPitchMax*float64(c.Last-c.First+1))
	return slot{c, widths{blockPitchMin, usual, blockPitchMax}, Block}
}

// fullSlot measures a column with the words of its entries, or of its snapshots.
func (f *fitter) fullSlot(number core.Index) slot {
	if s, has := f.measured[number]; has {
		return s
	}
	need, s := &f.layout.need, slot{Column: f.all.Column(number)}
	sure, whole := f.wordsWidth(s.First)
	least := cmp.Or(need.narrow, max(slimWidthMin, need.entryWidth(sure)))
	if s.IsFolded() {
		s.form, least = Block, blockPitchMax
	}
	usual := max(least, need.width(s.Column))
	s.widths = widths{least + ColumnGap, usual + ColumnGap, max(usual, need.entryWidth(whole)) + ColumnGap}
	f.measured[number] = s
	return s
}

// wordsWidth returns the width that the writes at an index get in any case, and the width that they would like.
func (f *fitter) wordsWidth(index core.Index) (sure, whole float64) {
	l, seen := f.layout, core.LogID{}
	if !l.ShowsWrites() {
		return 0, 0
	}
	if f.isSteady {
		return columnWidthMin, columnWidthMin
	}
	sure = l.need.widths[index]
	for i := range f.frame.Nodes {
		e, has := f.frame.Nodes[i].Log.At(index)
		if !has || e.ID == seen {
			continue
		}
		width := min(entryWidth(e, l.Lines == 3), valueWidthMax)
		whole, seen = max(whole, width), e.ID
		if width <= valueWidthSure || e.Kind == view.KindConfiguration {
			sure = max(sure, width)
		}
	}
	return sure, whole
}

// place gives each slot its least width, and shares out the rest of the room.
func (f *fitter) place(slots []slot) Grid {
	sum := total(slots)
	share := func(from, to float64) float64 { return min(max(f.room-from, 0)/max(to-from, 0.01), 1) }
	ofLeast, ofUsual, ofMost := share(0, sum.least), share(sum.least, sum.usual), share(sum.usual, sum.most)
	grid, x := make(Grid, len(slots)), f.layout.ColumnsLeft()+ColumnGap/2
	for i, s := range slots {
		width := s.least*ofLeast + (s.usual-s.least)*ofUsual + (s.most-s.usual)*ofMost
		gap := sliverGap * ofLeast
		if s.form == Full {
			gap = ColumnGap
		}
		grid[i] = Placed{s.Column, s.form, x + gap/2, x + width - gap/2}
		x += width
	}
	return grid
}
