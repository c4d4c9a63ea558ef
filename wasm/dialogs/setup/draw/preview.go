package draw

import (
	"fmt"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/given"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/ui"
)

// The preview's dimensions, in SVG units. The preview scales with the font size, and its rows are as high as the lines
// of the text box next to it.
const (
	fontSize    = 14.0
	namesWidth  = 24.0
	inset       = 3.0 // room for drawObjection in the first column
	headHeight  = 26.0
	columnWidth = 28.0
	rowHeight   = 35.0
	margin      = 7.0 // room for drawObjection in the last row and column
)

// shortColumnsMax is how many columns fit beside the text box on a phone.
const shortColumnsMax = 6

// corner returns the top left corner of a cell. Rows and columns count from 0.
func corner(row, column int) stage.Pixel {
	return stage.Pixel{X: inset + float64(column)*columnWidth, Y: headHeight + float64(row)*rowHeight}
}

func centre(row, column int) stage.Pixel {
	return corner(row, column).Plus(stage.Pixel{X: columnWidth, Y: rowHeight}, 0.5)
}

// drawPreview draws the parsed logs as a grid. If the answers are shown, it also outlines the safe entries, or marks
// the entries that make the logs impossible.
func (f form) drawPreview(parent string) {
	logs, answer := f.state.Question.Logs, f.state.Answer
	columns := 0
	var spoken []string
	for row, log := range logs {
		columns = max(columns, len(log))
		spoken = append(spoken, ui.Labelled(core.NodeID(row+1).String(), setup.FormatLog(log, " ")))
	}
	end := corner(len(logs), max(columns, 1))
	frame := f.Add(parent, "setup.preview", "div", "class", "sideways"+ui.When(columns > shortColumnsMax, " long-logs"),
		"tabindex", "0", "role", "img", "aria-label", ui.Semicolons(spoken...), "data-testid", "given-preview")
	addPart := func(key string, width float64) string {
		return f.Add(frame, frame+key, "svg:svg", "viewBox", fmt.Sprint("0 0 ", width, end.Y+margin), "width", ui.Coord(width/fontSize)+"em")
	}
	names := addPart(".names", namesWidth) // a separate SVG, which stays in view while the logs scroll
	svg := addPart(".svg", end.X+margin)
	if answer != nil && len(answer.Safe) > 0 {
		f.Add(svg, svg+".safe", "svg:path", "d", outline(logs, answer.Safe), "class", "safe-frame", "data-testid", "given-frame")
	}
	for column := range columns {
		index := strconv.Itoa(column + 1)
		f.Label(svg, svg+"."+index, index, stage.Pixel{X: centre(0, column).X, Y: 9}, 12, "index")
	}
	for row, log := range logs {
		f.drawLog(names, svg, row, log)
	}
	if answer != nil {
		for i, cell := range answer.Cells {
			f.drawObjection(svg, i, cell)
		}
	}
}

func (f form) drawLog(names, svg string, row int, log given.Log) {
	name := core.NodeID(row + 1).String()
	key := f.Label(names, svg+"."+name, name, stage.Pixel{X: 9, Y: centre(row, 0).Y}, fontSize, "")
	if len(log) == 0 {
		f.Label(svg, key+".empty", "–", centre(row, 0), fontSize, "index")
	}
	for column, term := range log {
		at := centre(row, column)
		cell := f.Add(svg, key+"."+strconv.Itoa(column), "svg:g", "class", "typed "+ui.TermClass(term))
		f.RoundedBox(cell, cell+".box", "", stage.BoxAround(at, 21, 24), 4)
		if term != given.Gap {
			f.Label(cell, cell+".term", fmt.Sprint(term), at, fontSize, "")
		}
	}
}

// drawObjection marks the i-th of the entries that make the logs impossible. The first mark is scrolled into view.
func (f form) drawObjection(svg string, i int, cell given.Cell) {
	key := f.Add(svg, svg+".objection."+strconv.Itoa(i), "svg:g", "class", "objection", "data-testid", "given-objection",
		"transform", ui.MoveTo(centre(int(cell.Node)-1, int(cell.Index)-1)), "data-reveal", ui.When(i == 0, "first"))
	f.RoundedBox(key, key+".box", "", stage.BoxAround(stage.Pixel{}, columnWidth, 31), 7)
	f.Add(key, key+".disc", "svg:circle", "cx", "14", "cy", "-12", "r", "6.5")
	f.Add(key, key+".cross", "svg:path", "d", "M11.5 -14.5l5 5m0 -5l-5 5")
}

// outline returns an SVG path around the safe entries. A log without safe entries splits the outline into separate
// shapes.
func outline(logs []given.Log, safe given.Log) (path string) {
	var corners []stage.Pixel
	for row, log := range append(slices.Clone(logs), nil) {
		switch count := log.Shared(safe); {
		case count > 0 && corners == nil:
			corners = []stage.Pixel{corner(row, 0), corner(row, count), corner(row+1, count)}
		case count > 0:
			corners = append(corners, corner(row, count), corner(row+1, count))
		case corners != nil:
			path += ui.PathThrough(append(corners, corner(row, 0))...) + "Z"
			corners = nil
		}
	}
	return path
}
