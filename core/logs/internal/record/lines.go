package record

import (
	"bufio"
	"bytes"
	"errors"
	"io"
)

// item is a line of a log, or an entry of an export. Its slices are valid until the next item is read.
type item struct {
	number int       // what a report cites: the line in the file, from 1
	text   []byte    // what the program wrote; an entry may have several lines
	writer []byte    // the pod or host, if an export names it
	at     timestamp // the entry's time in an export; zero for a plain line
}

// splitter cuts the text of a file into items, in the order of the file.
type splitter struct {
	from  *bufio.Reader
	err   error
	lines int // the number of complete lines read so far
	last  int // the number of the last item
	// countsEntries is true if several entries share a line. Items are then numbered consecutively.
	countsEntries bool

	text     []byte
	document document
	table    *table // nil unless the file is CSV
	entry    entry
	probeTo  int // the last line in which to look for a CSV header or a single-line JSON export
}

// titleLinesMax is how many lines may come before an export, such as the command that printed it.
const titleLinesMax = 8

func newSplitter(from io.Reader) *splitter {
	text := bufio.NewReaderSize(decode(from), bufferBytes)
	if all, err := text.Peek(bufferBytes); errors.Is(err, io.EOF) { // A paste is short.
		text.Reset(bytes.NewReader(reflow(all)))
	}
	return &splitter{from: text, probeTo: titleLinesMax}
}

// next reads the next item. It returns false at the end or after an error.
func (s *splitter) next(it *item) bool {
	for s.err == nil {
		*it = item{}
		if !s.read(it) {
			continue
		}
		if it.number <= s.last {
			it.number, s.countsEntries = s.last+1, true
		}
		if s.last = it.number; s.last > linesMax {
			s.err = errLines
			return false
		}
		return true
	}
	return false
}

// read consumes a line, a CSV row or a part of a JSON document, and reports whether that produced an item.
func (s *splitter) read(it *item) bool {
	if s.document.isOpen() || s.table == nil && s.atDocument() {
		return s.readDocument(it)
	}
	if s.text = s.text[:0]; !s.appendLine() {
		return false
	}
	if s.table != nil {
		return s.readRow(it)
	}
	it.number, it.text = s.lines, s.text
	if s.lines <= s.probeTo {
		if hasPrefix(s.text, "insertId: ") { // the first key of an entry in gcloud's default output
			s.err = errYAML
			return false
		}
		if s.table = parseHeader(s.text); s.table != nil || isExportTitle(s.text) {
			return false
		}
	}
	s.entry.readLabelledLine(it)
	return true
}

// appendLine appends a line to s.text, without its line ending. It truncates a line that is too long.
func (s *splitter) appendLine() bool {
	for length := 0; s.err == nil; {
		part, err := s.from.ReadSlice('\n')
		switch length += len(part); {
		case length > skippedBytesMax:
			s.err = errLineBytes
			return false
		case length > 0 && s.lines >= linesMax:
			s.err = errLines
			return false
		}
		if len(s.text) < lineBytesMax {
			s.text = append(s.text, part...)
		}
		if errors.Is(err, bufio.ErrBufferFull) {
			continue
		}
		if s.err = err; length == 0 {
			return false
		}
		s.lines++
		s.text = bytes.TrimRight(s.text, "\r\n")
		return true
	}
	return false
}

// isExportTitle reports whether a line is one of those that Grafana, logcli or a spreadsheet put above the entries.
func isExportTitle(text []byte) bool {
	return hasAnyPrefix(text, "Common labels: ", "Line limit: ", "Total bytes processed: ", "sep=")
}

// Lines calls yield with each line of a log and the number by which a report cites it, until yield returns false. For
// an export, it yields the message of each entry. The text is valid until yield returns.
func Lines(from io.Reader, yield func(number int, text []byte) bool) {
	s := newSplitter(from)
	for it := (item{}); s.next(&it) && yield(it.number, it.text); {
	}
}
