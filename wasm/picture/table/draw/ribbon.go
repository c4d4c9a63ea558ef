package draw

import (
	"math"
	"slices"
	"sort"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/picture/table"
	"glassraft/wasm/ui"
)

// fewPieces is the number of pieces in a stretch that are always drawn, however few entries they have.
const fewPieces = 12

// tickPitchMin is the width that an entry needs for its ticks to be told apart.
const tickPitchMin = 3.5

// resemblesEntry reports whether a column is a stretch that could be mistaken for one entry: it is no wider than a tile,
// and its entries are too narrow for ticks that can be counted.
func resemblesEntry(column table.Placed) bool {
	const widthMax = 64
	return column.Form == table.Ribbon && column.Pitch() < tickPitchMin && column.Right-column.Left <= widthMax
}

// piece is a range of entries in the ribbon that look alike.
type piece struct {
	table.Column
	term              core.Term
	committed, onDisk bool
	committedOnDisk   bool // set only if disks are shown
	hidden            bool
}

// committedUpTo returns the last index that the row shows as committed. As in a tile, an applied entry counts even if the
// commit index is behind it.
func (r *row) committedUpTo() core.Index { return max(r.node.Commit, r.node.Applied) }

// piecesIn divides the row's entries in a stretch of the ribbon into pieces. After the first few, a piece that is too narrow
// to see is extended over the entries after it, so the width limits the number of pieces.
func (r *row) piecesIn(c *canvas, column table.Placed) (pieces []piece) {
	const widthMin = 1
	n, last := r.node, min(column.Last, r.lastDrawn)
	countMin := core.Index(widthMin / column.Pitch())
	lookAt := func(index core.Index) piece {
		e, _ := n.Log.At(index)
		return piece{
			term:            e.ID.Term,
			committed:       index <= r.committedUpTo(),
			onDisk:          e.OnDisk,
			committedOnDisk: c.DiskWidth > 0 && index <= n.Saved.Commit,
			hidden:          index <= r.hiddenUpTo,
		}
	}
	for first := max(column.First, n.Log.Compacted.Index+1); first <= last; {
		next := lookAt(first)
		count := core.Index(sort.Search(int(last-first+1), func(i int) bool { return lookAt(first+core.Index(i)) != next }))
		if count < countMin && len(pieces) >= fewPieces {
			count = countMin
		}
		next.Column = table.Column{First: first, Last: min(first+count-1, last)}
		pieces, first = append(pieces, next), next.Last+1
	}
	return pieces
}

// pieceEdges returns the left edge of the first piece, and the right edge of each. A piece that would be too narrow to
// see takes room from its neighbours, but no edge moves further than table.PieceWidthMin from its place on the scale.
func pieceEdges(column table.Placed, pieces []piece) []float64 {
	const crowdedWidth = 3
	onScale := func(p piece) float64 { return column.Left + column.Pitch()*float64(p.Last+1-column.First) }
	edges := []float64{column.Part(pieces[0].Column).Left}
	for i, p := range pieces {
		right := max(column.Part(p.Column).Right, edges[i]+table.PieceWidthMin)
		edges = append(edges, min(right, onScale(p)+table.PieceWidthMin, column.Right))
	}
	for i := len(pieces) - 1; i > 0; i-- {
		edges[i] = max(min(edges[i], edges[i+1]-crowdedWidth), onScale(pieces[i-1])-table.PieceWidthMin, edges[0])
	}
	return edges
}

// drawRibbon draws a stretch of the ribbon as one cell, and returns its key. A click selects the index under the pointer.
func (r *row) drawRibbon(c *canvas, e *cell) string {
	held := table.Column{First: e.pieces[0].First, Last: e.pieces[len(e.pieces)-1].Last}
	key := r.key + ".ribbon." + strconv.Itoa(slices.Index(c.grid, e.column))
	c.cell(r.key, key, "cell", r.describeRibbon(e, held), "class", "stretch", "data-testid", key)
	inner := c.Add(key, key+".pieces", "svg:g", "data-first", indexText(held.First), "data-last", indexText(held.Last))
	whole := e.column.Part(held)
	whole.Form = table.Tile // for a tile's height
	c.RoundedBox(inner, inner+".hit", "hit", c.entryBox(whole, !r.node.Up), 0)
	edges := pieceEdges(e.column, e.pieces)
	for i, each := range e.pieces {
		draw := func(suffix string, onDisk, committed bool) {
			name, box := inner+"."+strconv.Itoa(i)+suffix, c.entryBox(e.column, onDisk)
			box.Left, box.Right = edges[i], edges[i+1]
			c.drawPiece(inner, name, box, ui.Entry{Term: each.term, Class: ui.When(committed, "committed") + ui.When(!each.onDisk, " unsaved")})
			c.drawScale(name, box, e.column, each)
		}
		if !each.hidden {
			draw("", !r.node.Up, each.committed)
		}
		if c.DiskWidth > 0 && r.node.Up && each.onDisk {
			draw(".saved", true, each.committedOnDisk)
		}
	}
	for i, framed := range e.framed {
		box := c.entryBox(e.column.Part(framed), !r.node.Up || framed.Last <= r.hiddenUpTo)
		c.RoundedBox(key, key+".frame."+strconv.Itoa(i), "frame", box.Grown(1.5), 3)
	}
	if held.Has(r.conflict) {
		c.drawConflict(key, c.grid.Left(r.conflict), c.entryBox(e.column, !r.node.Up).Top)
	}
	return key
}

// framedIn returns the ranges of a row's entries in a stretch that are being explained, but have no room for a tile.
func (r *row) framedIn(c *canvas, column table.Placed) (ranges []table.Column) {
	for _, index := range c.explained {
		_, isHeld := r.node.Log.At(index)
		if !isHeld || !column.Has(index) || !r.noteOutline(c, index) && !r.isMentioned(c, column, index) {
			continue
		}
		if last := len(ranges) - 1; last >= 0 && ranges[last].Last+1 >= index {
			ranges[last].Last = index
		} else {
			ranges = append(ranges, table.Column{First: index, Last: index})
		}
	}
	return ranges
}

// drawPiece draws the shape of a piece of the ribbon, or of a digit.
func (c *canvas) drawPiece(parent, key string, box stage.Box, e ui.Entry) {
	c.Add(parent, key, "svg:g", "class", "entry-box piece "+ui.TermClass(e.Term)+" "+e.Class)
	c.RoundedBox(key, key+".box", "", box, 2)
}

// drawDigit draws an entry that shows only its term, if that fits.
func (c *canvas) drawDigit(parent, key string, box stage.Box, e ui.Entry) {
	c.drawPiece(parent, key, box, e)
	term := strconv.FormatUint(uint64(e.Term), 10)
	size := min(17, max(c.EntryHeight*0.7, 12), (box.Right-box.Left+1)/stage.TextWidth(term, 1))
	if c.Lines > 0 && size >= 12 {
		c.Label(key, key+".digit", term, baseline(box.Centre().X, box.Centre().Y, size), size, "term")
	}
}

// drawScale names a piece's term if there is room for the word, because a bare number would look like one entry or like
// a count. It also draws the ticks between the entries, if they can be told apart. They leave the words free.
// A stretch that resembles an entry always gets ticks, as many as fit.
func (c *canvas) drawScale(key string, box stage.Box, column table.Placed, p piece) {
	const densePitchMin = 2.5
	words, middle, half := ui.TermText(p.term), box.Centre(), 0.0
	if width := c.textWidth(words); c.Lines > 0 && width+4 <= box.Right-box.Left {
		half = width/2 + 1
		c.Text(key, key+".label", "svg:text", words, "transform", ui.MoveTo(baseline(middle.X, middle.Y, smallSize)),
			"font-size", ui.Coord(smallSize), "class", "term")
	}
	if column.Pitch() < tickPitchMin && !resemblesEntry(column) || !p.IsRange() {
		return
	}
	var path strings.Builder
	stub := max((box.Bottom-box.Top)/2-8, 1)
	stride := core.Index(math.Ceil(densePitchMin / column.Pitch()))
	for index := p.First + stride - 1; index < p.Last; index += stride {
		x := column.Left + column.Pitch()*float64(index+1-column.First)
		path.WriteString("M" + ui.Coord(x) + " " + ui.Coord(box.Top))
		if math.Abs(x-middle.X) < half {
			path.WriteString("v" + ui.Coord(stub) + "M" + ui.Coord(x) + " " + ui.Coord(box.Bottom-stub))
		}
		path.WriteString("V" + ui.Coord(box.Bottom))
	}
	c.Add(key, key+".ticks", "svg:path", "class", "ticks", "d", path.String())
}

// drawMerged draws the last entries of a stretch of the ribbon once more, but invisibly. They have the keys that they had as
// tiles, so the browser slides a tile into the ribbon instead of just removing it.
func (r *row) drawMerged(c *canvas, e *cell) {
	const count = 2
	for index := max(e.column.Last, e.column.First+count-1) - count + 1; index <= e.column.Last; index++ {
		if entry, has := r.node.Log.At(index); has && index > r.hiddenUpTo {
			part, key := e.column.Part(table.Column{First: index, Last: index}), r.key+"."+indexText(index)
			c.Add(r.key, key, "svg:g", "class", "entry merged", "aria-hidden", "true", "transform", ui.MoveTo(stage.Pixel{X: part.Left}))
			part.Left, part.Right = 0, part.Right-part.Left
			shown := ui.Entry{Term: entry.ID.Term, Class: ui.When(index <= r.committedUpTo(), "committed")}
			c.drawPiece(key, boxKey(key, entry), c.entryBox(part, !r.node.Up), shown)
		}
	}
}

// describeRibbon says which terms a stretch of the ribbon holds, and how far it is committed and applied.
func (r *row) describeRibbon(e *cell, held table.Column) say.Text {
	first, last := e.pieces[0].term, table.TermAt(&r.node.Log, held.Last)
	terms := ui.TermText(first)
	if first != last {
		terms = say.Fill("terms {first} to {last}", first, last)
	}
	commit, applied, state := min(r.committedUpTo(), held.Last), min(r.node.Applied, held.Last), say.Text("uncommitted")
	switch {
	case applied == held.Last:
		state = say.Text("applied")
	case commit >= held.First:
		state = say.Fill("committed to index {commit}, applied to index {applied}", commit, applied)
	}
	return ui.Commas(
		say.Fill("index {index}", rangeText(held)),
		terms,
		state,
		describeSkipped(r.missed, held),
		r.describeUnsaved(held),
		ui.When(r.conflict > 0 && held.Last >= r.conflict, "conflicts with the leader"),
	)
}

// describeUnsaved names the entries at the end of a range that aren't on disk yet. It returns "" if all are saved.
func (r *row) describeUnsaved(held table.Column) say.Text {
	unsaved := held
	unsaved.First += core.Index(sort.Search(int(held.Last-held.First+1), func(i int) bool {
		e, _ := r.node.Log.At(held.First + core.Index(i))
		return !e.OnDisk
	}))
	if unsaved.First > held.Last {
		return ""
	}
	return ui.Labelled(say.Fill("index {index}", rangeText(unsaved)), say.Text("not on disk yet"))
}

// describeSkipped lists the skipped indexes within a range. It returns "" if the range has no such index.
func describeSkipped(skipped []core.Index, within table.Column) say.Text {
	var list []string
	for _, index := range skipped {
		if within.Has(index) {
			list = append(list, indexText(index))
		}
	}
	return ui.When(list != nil, say.Fill("skipped {indexes}", say.Fill("index {index}", say.Commas(list))))
}
