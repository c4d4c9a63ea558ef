package grade

import (
	"cmp"
	"encoding/binary"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"glassraft/wasm/internal/filekind"
)

// originalCSV is a class list in CSV as the teacher gave it. It is zero for any other format.
type originalCSV struct {
	content []byte
	text    string // decoded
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

// rewrite returns the class list with some cells changed, and a name for it. If it can't keep all other bytes, it converts the list to CSV.
func (k *classList) rewrite(edits []edit) (name string, content []byte, isConverted bool) {
	slices.SortFunc(edits, func(a, b edit) int { return cmp.Or(a.row-b.row, a.column-b.column) })
	extension := path.Ext(k.source)
	stem := strings.TrimSuffix(path.Base(k.source), extension) + "-graded"
	if content, ok := k.original.splice(edits); ok {
		return stem + cmp.Or(extension, ".csv"), content, false
	}
	return stem + ".csv", []byte(convert(k.sheet, edits)), true
}

// splice applies edits directly to the file's bytes, which preserves its encoding. It locates cells by counting
// separators and line ends, which are ASCII in every encoding, and reports whether that worked. The edits must be
// sorted, and not in the first row.
func (o originalCSV) splice(edits []edit) (content []byte, ok bool) {
	if o.content == nil || strings.IndexByte(separators, o.separator) < 0 {
		return nil, false
	}
	units := unitsOf(o.content)
	inText := codeUnits{content: []byte(o.text), size: 1}.delimiters(o.separator)
	inFile := units.delimiters(o.separator)
	if len(inText) != len(inFile) { // In some East Asian encodings, the byte | can be half of a character.
		return nil, false
	}
	copied := 0
	for cell := range cellsOf(o.text[o.start:], o.separator) {
		text, count := o.textFor(cell, edits)
		if count == 0 {
			continue
		}
		after, _ := slices.BinarySearch(inText, o.start+cell.end)
		start := inFile[after]
		if edits[0].column == cell.column {
			before, _ := slices.BinarySearch(inText, o.start+cell.start-1)
			start = inFile[before] + units.size
		}
		content = append(content, o.content[copied:start]...)
		content = units.appendASCII(content, text)
		copied, edits = inFile[after], edits[count:]
	}
	return append(content, o.content[copied:]...), true
}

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

// codeUnits is a file as a sequence of bytes, or of pairs of them for UTF-16.
type codeUnits struct {
	content []byte
	size    int
	low     int // the offset of the low byte in a unit
}

func unitsOf(content []byte) codeUnits {
	whole, isUTF16 := filekind.FromUTF16(content)
	if !isUTF16 || len(content) < 2 {
		return codeUnits{content: content, size: 1}
	}
	units := codeUnits{content: content, size: 2}
	if first, _ := utf8.DecodeRuneInString(whole); first != rune(binary.LittleEndian.Uint16(content)) {
		units.low = 1
	}
	return units
}

// is reports whether the unit at an offset is one of the given ASCII characters.
func (u codeUnits) is(offset int, characters string) bool {
	hasHighByte := u.size == 2 && u.content[offset+1-u.low] != 0
	return !hasHighByte && strings.IndexByte(characters, u.content[offset+u.low]) >= 0
}

// delimiters returns the offsets of all separators and line ends, and that of the end of the text.
func (u codeUnits) delimiters(separator byte) (offsets []int) {
	end := len(u.content) - len(u.content)%u.size
	for end > 0 && u.is(end-u.size, padding) {
		end -= u.size
	}
	characters := string([]byte{separator, '\r', '\n'})
	for offset := 0; offset < end; offset += u.size {
		if u.is(offset, characters) {
			offsets = append(offsets, offset)
		}
	}
	return append(offsets, end)
}

func (u codeUnits) appendASCII(content []byte, text string) []byte {
	for _, c := range []byte(text) {
		var unit [2]byte
		unit[u.low] = c
		content = append(content, unit[:u.size]...)
	}
	return content
}

// convert returns a sheet as CSV, with edits applied. It preserves empty rows and pads short ones, unless that would
// exceed cellsMax.
func convert(rows sheet, edits []edit) string {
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
		for ; len(edits) > 0 && edits[0].row == row.number; edits = edits[1:] {
			cells = padded(cells, edits[0].column+1)
			cells[edits[0].column] = edits[0].text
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
