package grade

import (
	"path"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/filekind"
)

// cellsMax limits a spreadsheet, not counting the empty cells at the end of a row.
const cellsMax = 1_000_000

func tooManyCellsError() error { return say.Error("it has more than {limit} cells", cellsMax) }

// sheet holds the rows of a table.
type sheet = []sheetRow

// sheetList collects the sheets of one file.
type sheetList struct {
	sheets []sheet
	cells  int
}

// add appends a sheet. It fails once all sheets together have more than cellsMax cells.
func (l *sheetList) add(rows sheet) error {
	l.sheets = append(l.sheets, rows)
	for _, row := range rows {
		l.cells += len(row.cells)
	}
	if l.cells > cellsMax {
		return tooManyCellsError()
	}
	return nil
}

// sheetRow is a row that isn't empty.
type sheetRow struct {
	number int // as a spreadsheet program shows it
	cells  []string
}

func (r sheetRow) hasResult() bool { return slices.ContainsFunc(r.cells, isResultCell) }

// cell returns the text in a column, which may be missing.
func (r sheetRow) cell(column int) string {
	if column < 0 || column >= len(r.cells) {
		return ""
	}
	return r.cells[column]
}

func (r sheetRow) join(columns []int) (text string) {
	for _, i := range columns {
		text += r.cell(i) + " "
	}
	return text
}

// nameInResult returns the name in the row's first result, or "".
func (r sheetRow) nameInResult() string {
	cell := r.cell(slices.IndexFunc(r.cells, isResultCell))
	if filekind.IsScript(cell) {
		return unpacked{text: cell}.name()
	}
	if links := findLinks(cell[:min(len(cell), unpackedBytesMax/16)], resultWord); len(links) > 0 {
		return links[0].name()
	}
	return ""
}

func isResultCell(cell string) bool {
	return hasLink(cell, resultWord) || filekind.IsScript(cell) || pastedResults(cell) != nil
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

// sheetsWithResults returns the tables of a text that has results in them, and nil for any other.
func sheetsWithResults(name, text string) ([]sheet, error) {
	if !hasLink(text, resultWord) && !strings.Contains(text, "glassraft 1") {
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
	rows, err := delimitedRows(text)
	return []sheet{rows}, err
}

// looksLikeSheet tells a table from a letter with commas in it: it has a header, or several links in rows of one width.
func looksLikeSheet(rows []sheetRow) bool {
	widths := map[int]int{}
	for _, row := range rows {
		if len(row.cells) > 1 && row.hasResult() {
			widths[len(row.cells)]++
		}
	}
	for _, count := range widths {
		if count > 1 || findHeader(rows) >= 0 {
			return true
		}
	}
	return false
}

// delimitedRows parses CSV. Unless a first line like sep=; names the separator, it is the one that gives the most regular table.
func delimitedRows(text string) ([]sheetRow, error) {
	first, rest, _ := strings.Cut(text, "\n")
	if named, is := strings.CutPrefix(strings.ToLower(strings.Trim(first, "\"\r ")), "sep="); is && named != "" {
		rows, _, err := splitRows(rest, named[0])
		return rows, err
	}
	var best []sheetRow
	var bestScore int
	for _, separator := range []byte("\t;,|") { // Names have commas more often than semicolons, so the earlier one wins a tie.
		rows, score, err := splitRows(text, separator)
		if err != nil {
			return nil, err
		}
		if best == nil || score > bestScore {
			best, bestScore = rows, score
		}
	}
	return best, nil
}

// splitRows parses CSV with one separator. Its score counts the rows of the most common width, less the misplaced quotes.
func splitRows(text string, separator byte) (rows []sheetRow, score int, err error) {
	var b sheetBuilder
	widths, strays := map[int]int{}, 0
	ends := string([]byte{separator, '\r', '\n'})
	for row, column := 1, 0; ; {
		cell, rest, quoted := cutQuoted(text, separator)
		if !quoted {
			end := strings.IndexAny(text, ends)
			if end < 0 {
				end = len(text)
			}
			cell, rest = text[:end], text[end:]
			if strings.Contains(cell, `"`) {
				strays++
			}
		}
		if !b.set(row, column, cell) {
			return nil, 0, tooManyCellsError()
		}
		if rest != "" && rest[0] == separator {
			text, column = rest[1:], column+1
			continue
		}
		if column > 0 {
			widths[column]++
			score = max(score, 2*widths[column])
		}
		if rest == "" {
			return b.rows, score - min(strays, len(b.rows)), nil
		}
		text, row, column = rest[1:], row+1, 0
		if rest[0] == '\r' {
			text = strings.TrimPrefix(text, "\n")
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
