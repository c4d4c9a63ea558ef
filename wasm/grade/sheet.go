package grade

import (
	"iter"
	"path"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/internal/filekind"
)

// cellsMax limits a spreadsheet, not counting the empty cells at the end of a row.
const cellsMax = 1_000_000

func tooManyCellsError() error { return say.Error("it has more than {limit} cells", cellsMax) }

type sheet = []sheetRow

// sheetList collects the sheets of one file.
type sheetList struct {
	sheets       []sheet
	cells, bytes int
}

// add appends a sheet. It fails once all sheets together have more than cellsMax cells, or repeat too much text.
func (l *sheetList) add(rows sheet) error {
	l.sheets = append(l.sheets, rows)
	for _, row := range rows {
		l.cells += len(row.cells)
		l.bytes += len(strings.Join(row.cells, ""))
	}
	if l.cells > cellsMax || l.bytes > 2*FileBytesMax {
		return tooManyCellsError()
	}
	return nil
}

// sheetRow is a row that isn't empty.
type sheetRow struct {
	number int // as a spreadsheet program shows it
	cells  []string
	width  int // for CSV, the number of cells including trailing empty ones; otherwise 0

	formulas []int // the columns in which a workbook has a formula
	hasTotal bool  // a formula summarises its own column
}

func (r sheetRow) hasResult() bool { return slices.ContainsFunc(r.cells, isResultCell) }

// cell returns the text in a column, or "" if the column is out of range.
func (r sheetRow) cell(column int) string {
	if column < 0 || column >= len(r.cells) {
		return ""
	}
	return r.cells[column]
}

// filled returns the non-empty cells in the given columns.
func (r sheetRow) filled(columns []int) (cells []string) {
	for _, i := range columns {
		if r.cell(i) != "" {
			cells = append(cells, r.cell(i))
		}
	}
	return cells
}

// nameInResult returns the name in the row's first result, or "".
func (r sheetRow) nameInResult() string {
	cell := r.cell(slices.IndexFunc(r.cells, isResultCell))
	if filekind.IsScript(cell) {
		return foundScript{text: cell}.name()
	}
	if links := findLinks(cell[:min(len(cell), unpackedBytesMax/16)], resultPrefix); len(links) > 0 {
		return links[0].name()
	}
	return ""
}

func isResultCell(cell string) bool {
	return hasLink(cell, resultPrefix) || filekind.IsScript(cell) || pastedResults(cell) != nil
}

// sheetBuilder collects cells, and leaves out empty rows.
type sheetBuilder struct {
	rows  []sheetRow
	cells int
}

// set puts a text into a cell. Rows must come in order. It reports whether there was room.
func (b *sheetBuilder) set(row, column int, text string) bool {
	text = strings.TrimSpace(text)
	if text == "" {
		return b.cells <= cellsMax
	}
	if len(b.rows) == 0 || b.rows[len(b.rows)-1].number != row {
		b.rows = append(b.rows, sheetRow{number: row})
	}
	r := &b.rows[len(b.rows)-1]
	missing := max(column+1-len(r.cells), 0)
	b.cells += max(missing, 1)
	if b.cells > cellsMax {
		return false
	}
	r.cells = append(r.cells, make([]string, missing)...)
	r.cells[column] = text
	return true
}

// setRepeated is like set, for count cells in a row. OpenDocument stores equal neighbours once.
func (b *sheetBuilder) setRepeated(row, column, count int, text string) {
	for i := 0; i < count && text != "" && b.cells <= cellsMax; i++ {
		b.set(row, column+i, text)
		b.cells += min(i, 1) * len(text) // Each byte of a copy counts as a cell, so that a small file can't fill the memory.
	}
}

// repeatRow duplicates the given row, which must be the latest one, into the following rows, up to but excluding end.
// An empty row isn't copied.
func (b *sheetBuilder) repeatRow(row, end int) {
	last := len(b.rows) - 1
	isFilled := last >= 0 && b.rows[last].number == row
	for next := row + 1; isFilled && next < end && b.cells <= cellsMax; next++ {
		b.rows = append(b.rows, sheetRow{number: next, cells: b.rows[last].cells})
		b.cells += len(strings.Join(b.rows[last].cells, ","))
	}
}

// sheetsWithResults parses a text as CSV or HTML tables. It returns nil if the text has no results or isn't a table.
func sheetsWithResults(name, text string) ([]sheet, error) {
	if !hasLink(text, resultPrefix) && !strings.Contains(text, "glassraft 1") {
		return nil, nil
	}
	isNamedSo := !isMarkup(text) && slices.Contains([]string{".csv", ".tsv", ".tab"}, strings.ToLower(path.Ext(name)))
	sheets, err := textSheets(text)
	if err != nil || isNamedSo || slices.ContainsFunc(sheets, looksLikeSheet) {
		return sheets, err
	}
	return nil, nil
}

// textSheets reads a text as HTML or CSV.
func textSheets(text string) ([]sheet, error) {
	if isMarkup(text) {
		return htmlSheets(text)
	}
	rows, _, err := parseCSV(text)
	return []sheet{rows}, err
}

// looksLikeSheet distinguishes a table from prose with commas. A table has a header row, or several results in rows of
// equal width.
func looksLikeSheet(rows []sheetRow) bool {
	widths, most := map[int]int{}, 0
	for _, row := range rows {
		if len(row.cells) > 1 && row.hasResult() {
			widths[len(row.cells)]++
			most = max(most, widths[len(row.cells)])
		}
	}
	return most > 1 || most == 1 && findHeader(rows) >= 0
}

// separators are the candidates that parseCSV tries. The earlier one wins a tie, so the semicolon precedes the comma,
// which is more common in names.
const separators = "\t;,|"

// csvLayout says how a text is written as CSV.
type csvLayout struct {
	separator byte
	start     int // the offset of the first row
}

// parseCSV parses CSV with the separator that gives the most regular table, unless a first line like sep=; names one.
func parseCSV(text string) (best sheet, l csvLayout, err error) {
	first, rest, _ := strings.Cut(text, "\n")
	if named, is := strings.CutPrefix(strings.ToLower(strings.Trim(first, "\"\r ")), "sep="); is && named != "" {
		rows, _, err := splitRows(rest, named[0])
		return rows, csvLayout{named[0], len(text) - len(rest)}, err
	}
	var bestScore int
	for _, separator := range []byte(separators) {
		rows, score, err := splitRows(text, separator)
		if err != nil {
			return nil, l, err
		}
		if best == nil || score > bestScore {
			best, bestScore, l.separator = rows, score, separator
		}
	}
	return best, l, nil
}

// splitRows parses CSV with one separator. The score rises with the number of rows of the most common width, and falls
// with misplaced quotes.
func splitRows(text string, separator byte) (rows []sheetRow, score int, err error) {
	var b sheetBuilder
	widths, strays, pastedLines := map[int]int{}, 0, 0
	for cell := range cellsOf(text, separator) {
		if !cell.isQuoted && strings.Contains(cell.text, `"`) {
			strays++
		}
		if cell.isQuoted && filekind.IsScript(cell.text) {
			// With a wrong separator, a pasted script's lines would score as rows, so count them here too.
			pastedLines += strings.Count(cell.text, "\n")
		}
		if !b.set(cell.row, cell.column, cell.text) {
			return nil, 0, tooManyCellsError()
		}
		if last := len(b.rows) - 1; last >= 0 && b.rows[last].number == cell.row {
			b.rows[last].width = cell.column + 1
		}
		if cell.endsRow && cell.column > 0 {
			widths[cell.column]++
			score = max(score, 2*widths[cell.column])
		}
	}
	return b.rows, score + 2*pastedLines - min(strays, len(b.rows)), nil
}

// rawCell is a cell of CSV, and where it is in the text.
type rawCell struct {
	row, column       int
	start, end        int // with its quotes and spaces
	text              string
	isQuoted, endsRow bool
}

func cellsOf(text string, separator byte) iter.Seq[rawCell] {
	ends := string([]byte{separator, '\r', '\n'})
	return func(yield func(rawCell) bool) {
		for c := (rawCell{row: 1}); ; {
			var rest string
			c.text, rest, c.isQuoted = cutQuoted(text[c.start:], separator)
			if !c.isQuoted {
				c.text = text[c.start:]
				if end := strings.IndexAny(c.text, ends); end >= 0 {
					c.text, rest = c.text[:end], c.text[end:]
				}
			}
			c.end, c.endsRow = len(text)-len(rest), rest == "" || rest[0] != separator
			if !yield(c) || rest == "" {
				return
			}
			c.start, c.column = c.end+1, c.column+1
			if c.endsRow {
				c.row, c.column = c.row+1, 0
			}
			if c.endsRow && strings.HasPrefix(rest, "\r\n") {
				c.start++
			}
		}
	}
}

// cutQuoted cuts a cell in quotes from the start of a text. A quote that isn't closed at the end of a cell is an ordinary
// character, so that it can't swallow the rows of other students, as it would with encoding/csv.
func cutQuoted(text string, separator byte) (cell, rest string, found bool) {
	text, found = strings.CutPrefix(strings.TrimLeft(text, " "), `"`)
	for at := 0; found; at += 2 {
		i := strings.IndexByte(text[at:], '"')
		if i < 0 {
			break
		}
		at += i
		if strings.HasPrefix(text[at:], `""`) {
			continue
		}
		rest = strings.TrimLeft(text[at+1:], " ")
		if rest == "" || rest[0] == separator || rest[0] == '\r' || rest[0] == '\n' {
			return strings.ReplaceAll(text[:at], `""`, `"`), rest, true
		}
		break
	}
	return "", "", false
}
