package draw

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/stage"
	"glassraft/wasm/subject"
	"glassraft/wasm/table"
	"glassraft/wasm/ui"
)

// smallSize is the size of the type for heads and remarks.
const smallSize = 13

// canvas is the builder of the table, with what all of its rows have in common.
type canvas struct {
	*ui.Builder
	*table.Layout
	window table.Window
	model  *app.Model
	plan   *stage.Plan

	columnsStamp string
	framed       []subject.Cell // the entries that the stop or the card is about
	framedTrays  []core.NodeID
	leader       *view.Node // the leader of the highest term, or nil if no node leads
}

// Table draws a table with a row for each node and a column for each visible index.
func Table(b *ui.Builder, m *app.Model) {
	if m.Table.Layout() == nil {
		return
	}
	frame := m.Session.Frame
	c := &canvas{Builder: b, Layout: m.Table.Layout(), model: m, plan: m.Stage.Plan()}
	if b.Look.Parts.Has(ui.PartCard) {
		c.chooseFrames()
	}
	c.leader, _ = frame.Leader()
	c.window = m.Table.Window(c.wantedIndexes()...)
	c.Builder.Stamp.Reset()
	for _, column := range c.window.Columns {
		c.Builder.Stamp.AddNumbers(uint64(column.First), uint64(column.Last), uint64(column.Right))
	}
	c.columnsStamp = c.Layout.Stamp + string(c.Builder.Stamp)

	place := ui.MoveTo(c.plan.Table)
	moving := m.Table.Motion.Animated && m.Table.LastIndex == 0
	b.SetRoot(ui.RootLogs, "transform", place, "class", "log"+ui.When(moving, " moving"), "role", "table",
		"aria-label", "Logs: a row for each node, a column for each index")
	b.SetRoot(ui.RootLogPan, "transform", place, "class", "below-log")
	c.drawHeads()
	if c.ClientHeight > 0 {
		c.drawClient()
	}
	r := row{cells: make([]cell, 0, len(c.window.Columns))}
	var unsaved bool
	for i := range frame.Nodes {
		r.fill(c, &frame.Nodes[i])
		r.draw(c)
		// With asynchronous writes, every entry is unsaved for a moment. The legend should not blink.
		unsaved = unsaved || r.node.Async || r.hasUnsaved()
	}
	c.drawSlider()
	c.drawLegend(unsaved)
}

// chooseFrames chooses the cells and trays of the stop at which the picture stands, or else the cells of the card.
func (c *canvas) chooseFrames() {
	ofCard := subject.Cells(c.model.Cards.Shown(), c.model.Session.Frame)
	for i := range ofCard {
		if c.Look.Stage.Bands == ui.CountedBands && !ofCard[i].IsEnd { // The band has the count.
			ofCard[i].Caption = ""
		}
	}
	marks := c.model.Cards.Marks()
	if marks == nil {
		c.framed = ofCard
		return
	}
	c.framedTrays = marks.Trays
	for _, cell := range marks.Cells {
		isSame := func(other subject.Cell) bool { return other.Node == cell.Node && other.Index == cell.Index }
		if i := slices.IndexFunc(ofCard, isSame); i >= 0 {
			cell = ofCard[i] // It has the caption.
		}
		c.framed = append(c.framed, cell)
	}
}

// wantedIndexes returns the indexes that should be in sight, the most important first: the card's highest, the sentence's, the card's
// others and, in a lesson, the first conflict. None of them depends on the answer to a question.
func (c *canvas) wantedIndexes() (wanted []core.Index) {
	for _, cell := range c.framed {
		wanted = append(wanted, cell.Index)
	}
	slices.Sort(wanted)
	slices.Reverse(wanted)
	if c.Look.Column {
		var named []core.Index
		for _, e := range c.Look.Marks.Entries {
			named = append(named, e.Index)
		}
		wanted = slices.Insert(wanted, min(len(wanted), 1), named...)
	}
	if !c.Look.Stage.FollowsText {
		return wanted
	}
	if index := table.FirstConflict(c.model.Session.Frame); index > 0 {
		wanted = append(wanted, index)
	}
	return wanted
}

// beginStamp starts the stamp of a group that depends on the layout and the visible columns.
func (c *canvas) beginStamp() *ui.StampBuffer {
	s := &c.Builder.Stamp
	s.Reset()
	s.AddText(c.columnsStamp)
	return s
}

// cell adds a cell to a row. The label is its name for screen readers, and its tooltip.
func (c *canvas) cell(row, key, role string, label say.Text, pairs ...string) string {
	c.Add(row, key, "svg:g", append(pairs, "role", role, "aria-label", label)...)
	if label != "" {
		c.Text(key, key+".title", "svg:title", label)
	}
	return key
}

// baseline returns the place of a line of text whose middle is at a height.
func baseline(x, middle, size float64) stage.Pixel { return stage.Pixel{X: x, Y: middle + size*0.35} }

// drawHeads draws the heads of the columns.
func (c *canvas) drawHeads() {
	const key = "log.indexes"
	s, selected := c.beginStamp(), c.model.Panels.Selection.Index
	s.AddNumbers(uint64(selected))
	s.AddBools(c.window.HidesNewer())
	for _, column := range c.window.Columns {
		s.AddBools(c.Look.Marks.HasColumn(column.Last))
	}
	c.AddGroupWithTextStamp(key, func() {
		middle := c.HeadTop() + c.HeadHeight/2
		c.Add(ui.RootLogs, key, "svg:g", "role", "row", "class", "heads")
		corner := c.cell(key, "log.corner", "columnheader", "node")
		if c.HasNarrowColumns() {
			c.Label(corner, "log.corner.text", "index", baseline(-2, middle, smallSize), smallSize, "end soft")
		}
		if c.DiskWidth > 0 {
			c.cell(key, "log.ballot", "columnheader", "term and vote")
		}
		if c.StateWidth > 0 {
			c.Add(key, "log.state", "svg:g", "role", "columnheader")
			c.Label("log.state", "log.state.text", "state machine", baseline(c.StateLeft()+table.StateInset/2, middle, smallSize), smallSize, "start soft")
		}
		for _, column := range c.window.Columns {
			c.drawHead(key, column, column.First <= selected && selected <= column.Last)
		}
		columns := c.window.Columns
		if c.window.HidesOlder() {
			c.drawHiddenMark("log.older", stage.Pixel{X: columns[0].Left - 4, Y: middle}, -1, "Older indexes are hidden")
		}
		if c.window.HidesNewer() {
			c.drawHiddenMark("log.newer", stage.Pixel{X: columns[len(columns)-1].Right + 3, Y: middle}, 1, "Newer indexes are hidden")
		}
	})
}

// drawHead draws the head of a column, which selects its entries.
func (c *canvas) drawHead(row string, column table.Placed, selected bool) {
	key, number := fmt.Sprintf("log.index.%d", column.Last), fmt.Sprint(column.Last)
	about := say.Fill("index {index} on every node", number)
	if column.IsFolded() {
		number = fmt.Sprintf("%d–%d", column.First, column.Last)
		about = say.Fill("index {range}, in snapshots only", number)
	}
	words := say.Fill("index {index}", number)
	if c.HasNarrowColumns() || stage.TextWidth(say.Shown(words), smallSize) > column.Right-column.Left+table.ColumnGap {
		words = number
	}
	box := stage.Box{Left: column.Left, Top: c.HeadTop(), Right: column.Right, Bottom: c.HeadTop() + c.HeadHeight}
	c.Add(row, key, "svg:g", "role", "columnheader")
	button := c.Add(key, key+".button", "svg:g", "role", "button", "tabindex", "0", "aria-label", about, "aria-pressed", strconv.FormatBool(selected),
		"class", "index"+ui.When(c.Look.Marks.HasColumn(column.Last), " named"),
		"data-act", string(action.SelectEntry), "data-arg", fmt.Sprint(column.Last), "data-testid", key)
	c.RoundedBox(button, key+".hit", "hit", box, 6)
	c.Label(button, key+".text", words, baseline(box.Centre().X, box.Centre().Y, smallSize), smallSize, "soft")
}

// drawHiddenMark draws the arrowhead that points at hidden columns. Screen readers get the same from the slider.
func (c *canvas) drawHiddenMark(key string, at stage.Pixel, direction float64, title say.Text) {
	tip, back := at.Plus(stage.Pixel{X: 2.5}, direction), at.Plus(stage.Pixel{X: -2.5}, direction)
	path := ui.PathThrough(back.Plus(stage.Pixel{Y: 5}, -1), tip, back.Plus(stage.Pixel{Y: 5}, 1))
	c.Add("log.indexes", key, "svg:path", "d", path, "class", "hidden-mark", "aria-hidden", "true", "data-testid", key)
	c.Text(key, key+".title", "svg:title", title)
}
