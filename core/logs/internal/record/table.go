package record

import "bytes"

// table parses a CSV file. Unlike encoding/csv, it bounds the memory used for a row whose quote is never closed.
type table struct {
	separator byte
	columns   []entryField
	cells     [][]byte // of the current row
}

const (
	columnsMax         = 2000
	columnNameBytesMax = 200
)

// parseHeader parses a line as a CSV header. It returns nil if the line is not a header or has no column for the
// message.
func parseHeader(text []byte) *table {
	if ContainsAny(text, `":`, "&quot;", "{", "}", "=") { // A JSON record whose start is cut off has commas and quotes too.
		return nil
	}
	for _, separator := range []byte(",;\t") {
		t := &table{separator: separator}
		t.split(bytes.Clone(text))
		hasMessage, named := false, true
		for _, name := range t.cells {
			f := newField(nil, bytes.TrimSpace(name))
			t.columns = append(t.columns, f)
			hasMessage = hasMessage || f.role == roleMessage
			isShort := len(name) <= columnNameBytesMax && bytes.Count(name, []byte(" ")) <= 3
			named = named && isShort && bytes.Count(name, []byte(":")) < 2
		}
		if hasMessage && named && (len(t.cells) > 1 || separator == '\t' && len(t.columns[0].parent) == 0) {
			return t
		}
	}
	return nil
}

// split cuts a row into cells, and removes their quotes in place.
func (t *table) split(row []byte) {
	t.cells = t.cells[:0]
	for more := true; more && len(t.cells) < columnsMax; {
		var cell []byte
		if len(row) == 0 || row[0] != '"' {
			cell, row, more = bytes.Cut(row, []byte{t.separator})
		} else {
			i := 1
			for cell = row[:0]; i < len(row); i++ {
				if row[i] == '"' {
					if i++; i == len(row) || row[i] != '"' {
						break
					}
				}
				cell = append(cell, row[i])
			}
			_, row, more = bytes.Cut(row[i:], []byte{t.separator})
		}
		t.cells = append(t.cells, cell)
	}
}

// endsInQuotes reports whether a line ends within a quoted cell. quoted says whether it begins within one.
func (t *table) endsInQuotes(text []byte, quoted bool) bool {
	mayOpen := !quoted
	for _, c := range text {
		if c == '"' && (quoted || mayOpen) {
			quoted, mayOpen = !quoted, true
		} else {
			mayOpen = c == t.separator
		}
	}
	return quoted
}

// readRow reads the row whose first line is in s.text, and reports whether it has a message.
func (s *splitter) readRow(it *item) bool {
	t := s.table
	it.number = s.lines
	for quoted := t.endsInQuotes(s.text, false); quoted && len(s.text) < lineBytesMax; {
		s.text = append(s.text, '\n')
		from := len(s.text)
		if !s.appendLine() {
			break
		}
		quoted = t.endsInQuotes(s.text[min(from, len(s.text)):], true)
	}
	if bytes.IndexByte(s.text, t.separator) < 0 && !hasPrefix(s.text, `"`) || hasPrefix(s.text, `{"`) { // not a row
		it.text = s.text
		return true
	}
	if last := len(t.columns) - 1; t.columns[last].role == roleMessage && !bytes.HasPrefix(s.text, []byte(`"`)) {
		// A script may have left the last cell unquoted even though it contains separators.
		cells := bytes.SplitN(s.text, []byte{t.separator}, last+1)
		lastCellStart := len(s.text) - len(cells[len(cells)-1])
		upToLastCell := s.text[:min(len(s.text), lastCellStart+1)]
		if len(cells) > last && !bytes.Contains(upToLastCell, []byte(`"`)) {
			t.cells = cells
			return s.fillFromCells(it)
		}
	}
	t.split(s.text)
	return s.fillFromCells(it)
}

func (s *splitter) fillFromCells(it *item) bool {
	t, e := s.table, &s.entry
	e.reset()
	for i, cell := range t.cells[:min(len(t.cells), len(t.columns))] {
		f := t.columns[i]
		switch f.value = cell; {
		case len(cell) == 0, string(cell) == "-": // Kibana's sign for a missing value
		case f.role == roleMessage && string(cell) == string(f.name): // the header of a second export
			return false
		case f.role != roleMessage && bytes.HasPrefix(cell, []byte(`{"`)):
			e.addJSON(f.parent, f.name, cell, 0)
		case string(f.name) == "labels" && cell[0] == '{':
			e.addLabels(cell)
		default:
			e.fields = append(e.fields, f)
		}
	}
	return e.fill(it) != nil
}
