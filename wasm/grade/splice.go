package grade

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// originalCSV is a class list in CSV as the teacher gave it. It is zero for any other format.
type originalCSV struct {
	content  []byte
	encoding encoding.Encoding
	text     string // decoded
	csvLayout
}

// usualDecimalSign guesses the decimal sign of a file without fractions. Locales that separate cells with semicolons
// use a decimal comma.
func (o originalCSV) usualDecimalSign() string {
	if o.separator == ';' {
		return ","
	}
	return "."
}

// rewrite sets the name and the content of the class list with some cells of the given columns changed. It converts any
// list other than ordinary CSV.
func (k *classList) rewrite(filled *table.Filled, columns []int, edits []edit) (err error) {
	slices.SortFunc(edits, func(a, b edit) int { return cmp.Or(a.row-b.row, a.column-b.column) })
	extension := path.Ext(k.source)
	stem := strings.TrimSuffix(path.Base(k.source), extension) + "-graded"
	if k.original.content == nil || strings.IndexByte(separators, k.original.separator) < 0 {
		rows, omissions := k.withoutFormulas(withEdits(k.sheet, edits), columns)
		filled.Name, filled.Content = stem+".csv", []byte(convert(rows))
		converted := say.Text("Your class list comes back as CSV in UTF-8, with the values of its cells, but no formats or formulas.")
		filled.Warnings = slices.Concat(filled.Warnings, []string{converted}, omissions)
		return nil
	}
	filled.Name = stem + cmp.Or(extension, ".csv")
	if !isUnicode(k.original.content) && strings.ContainsRune(k.original.text, utf8.RuneError) {
		if k.original.separator == '|' { // Only this separator can be lost as the second byte of a character.
			return errUndecodable
		}
		filled.Warnings = append(filled.Warnings, say.Text("Some characters in your class list can't be read in the chosen encoding. They stay as they are."))
	}
	filled.Content, err = k.original.splice(edits)
	return err
}

// splice returns the file with edits applied, which must be sorted. It copies all other bytes instead of encoding the
// text again, because an encoding can have two codes for one character.
func (o originalCSV) splice(edits []edit) ([]byte, error) {
	decoder, encoder := o.encoding.NewDecoder(), o.encoding.NewEncoder()
	rest, textOffset := withoutByteOrderMarks(o.content), 0
	spliced := slices.Clone(o.content[:len(o.content)-len(rest)])
	// takeUpTo removes the bytes from rest that encode the text before an offset, and returns them.
	takeUpTo := func(end int) (taken []byte, ok bool) {
		decoded := make([]byte, end-textOffset)
		written, count, _ := decoder.Transform(decoded, rest, true) // It stops when decoded is full.
		ok = string(decoded[:written]) == o.text[textOffset:end]
		taken, rest, textOffset = rest[:count], rest[count:], end
		return taken, ok
	}
	for cell := range cellsOf(o.text[o.start:], o.separator) {
		text, count := o.textFor(cell, edits)
		if count == 0 {
			continue
		}
		keptEnd := cell.end
		if edits[0].column == cell.column {
			keptEnd = cell.start
		}
		kept, hasStart := takeUpTo(o.start + keptEnd)
		_, hasEnd := takeUpTo(o.start + cell.end)
		encoded, err := encoder.Bytes([]byte(text))
		if !hasStart || !hasEnd || err != nil {
			return nil, errUndecodable
		}
		spliced, edits = append(append(spliced, kept...), encoded...), edits[count:]
	}
	return append(spliced, rest...), nil
}

var errUndecodable = say.Error("the class list has characters that its encoding lacks; choose another encoding, or save it as CSV UTF-8")

// textFor returns the text to write at a cell, and how many of the leading edits it covers. At the end of a short row,
// the text includes edits to the missing cells, with their separators.
func (o originalCSV) textFor(cell rawCell, edits []edit) (text string, count int) {
	column := cell.column
	for _, e := range edits {
		if e.row != cell.row || e.column != cell.column && !cell.endsRow {
			break
		}
		if cell.isQuoted && e.column == cell.column || strings.IndexByte(e.text, o.separator) >= 0 {
			e.text = `"` + e.text + `"`
		}
		text += strings.Repeat(string(rune(o.separator)), e.column-column) + e.text
		column, count = e.column, count+1
	}
	return text, count
}

// withEdits returns a copy of a sheet with edits applied. The edits must be sorted.
func withEdits(rows sheet, edits []edit) (edited sheet) {
	for _, row := range rows {
		row.cells = slices.Clone(row.cells)
		for ; len(edits) > 0 && edits[0].row == row.number; edits = edits[1:] {
			row.cells = padded(row.cells, edits[0].column+1)
			row.cells[edits[0].column] = edits[0].text
		}
		edited = append(edited, row)
	}
	return edited
}

// convert returns a sheet as CSV. It preserves empty rows and pads short ones, unless that would exceed cellsMax.
func convert(rows sheet) string {
	width := 0
	for _, row := range rows {
		width = max(width, len(row.cells))
	}
	keepsPlaces := rows[len(rows)-1].number <= cellsMax/width
	var lines [][]string
	for _, row := range rows {
		var cells []string
		for _, cell := range row.cells {
			cells = append(cells, asCell(cell))
		}
		for keepsPlaces && len(lines)+1 < row.number {
			lines = append(lines, padded(nil, width))
		}
		if keepsPlaces {
			cells = padded(cells, width)
		}
		lines = append(lines, cells)
	}
	return formatCSV(lines)
}

func padded(cells []string, width int) []string {
	return append(cells, make([]string, max(width-len(cells), 0))...)
}

var negativeValue = regexp.MustCompile(`^-[\d.,:]+([eE][+-]?\d+)?%?$`)

// asCell escapes a workbook's cell for CSV, where text could be mistaken for a formula.
func asCell(cell string) string {
	if negativeValue.MatchString(cell) || isPlaceholder(cell) {
		return cell
	}
	return asID(cell)
}
