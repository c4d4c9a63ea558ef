package record

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"slices"
	"sort"
)

// document is the state of parsing JSON other than one record per line: indented records, or an export whose entries
// are in an array at any depth. Each entry is removed from the buffer once it is complete, so the document may be of
// any size.
type document struct {
	text    []byte // the JSON read so far, without white space and finished entries
	open    []container
	strings []stringPosition // the offset and the line of each string in text
	nested  bool             // the last entry was in an array
	damaged bool             // an array was not closed
}

// container is an object or array whose end has not been read.
type container struct {
	start  int // its offset in document.text
	member int // the offset of its current field or element
	// writer is the pod or host of an array's entries, if a field before the array names it, as in Loki's exports.
	writer      []byte
	knowsWriter bool
}

type stringPosition struct{ offset, line int }

const (
	depthMax         = 32
	documentBytesMax = 4 << 20 // Members that would make document.text longer are dropped.
	whiteSpace       = " \t\r\n"
)

var errCutJSON = errors.New("the JSON is damaged or truncated (export it again)")

func (d *document) isOpen() bool { return len(d.open) > 0 }

func (d *document) isArray(c container) bool { return d.text[c.start] == '[' }

func (d *document) truncate(length int) {
	d.text = d.text[:length]
	for len(d.strings) > 0 && d.strings[len(d.strings)-1].offset >= length {
		d.strings = d.strings[:len(d.strings)-1]
	}
}

// atDocument reports whether a document begins in the next line.
func (s *splitter) atDocument() bool {
	head := skipBlanks(s.peek(128))
	if len(head) < 2 || head[0] != '{' && head[0] != '[' {
		return false
	}
	if rest := bytes.TrimLeft(head[1:], " \t\r"); len(rest) > 0 && rest[0] == '\n' {
		rest = bytes.TrimLeft(rest, whiteSpace)
		return len(rest) > 0 && (rest[0] == '"' || head[0] == '[' && (rest[0] == '{' || rest[0] == '['))
	}
	if s.lines >= s.probeTo {
		return false
	}
	head = s.peek(bufferBytes)
	if line, _, _ := bytes.Cut(head, []byte("\n")); !bytes.Contains(line, []byte("[")) {
		return false
	}
	probe := splitter{from: bufio.NewReader(bytes.NewReader(head))}
	return probe.readDocument(&item{}) && probe.document.nested
}

// peek returns up to n of the next bytes. It can ignore errors, because limitedReader repeats them on a later read.
func (s *splitter) peek(n int) []byte {
	head, _ := s.from.Peek(n)
	return head
}

// readDocument reads up to the end of the next entry, and reports whether there was one before the document's end.
func (s *splitter) readDocument(it *item) bool {
	d := &s.document
	for {
		c, err := s.from.ReadByte()
		if err != nil {
			return s.abandonDocument(it, err)
		}
		found := false
		switch c {
		case '\n':
			s.lines++
			continue
		case ' ', '\t', '\r':
			continue
		case '{', '[':
			if len(d.open) == depthMax {
				return s.abandonDocument(it, nil)
			}
			d.open = append(d.open, container{start: len(d.text), member: len(d.text) + 1})
			d.text = append(d.text, c)
		case '}', ']':
			start := d.open[len(d.open)-1].start
			d.open, d.text = d.open[:len(d.open)-1], append(d.text, c)
			found = s.takeEntry(start, it)
		case '"':
			start := len(d.text)
			if closed, err := s.appendString(); !closed {
				return s.abandonDocument(it, err)
			}
			found = len(d.open) == 1 && s.takeEntry(start, it)
		case ',':
			top := &d.open[len(d.open)-1]
			if len(d.text) > documentBytesMax {
				d.truncate(top.member)
			}
			if len(d.text) > top.member {
				d.text = append(d.text, c)
			}
			top.member = len(d.text)
		default:
			if !d.mayContinue(c) {
				_ = s.from.UnreadByte()
				return s.abandonDocument(it, nil)
			}
			d.text = append(d.text, c)
		}
		if len(d.text) > 2*documentBytesMax {
			return s.abandonDocument(it, nil)
		}
		if !d.isOpen() {
			s.endDocument()
		}
		if found || !d.isOpen() {
			return found
		}
	}
}

// mayContinue reports whether c, which is outside any string, can be valid JSON here: a colon, or a part of a number,
// true, false or null.
func (d *document) mayContinue(c byte) bool {
	top := d.open[len(d.open)-1]
	if !d.isArray(top) && len(d.text) == top.member {
		return false
	}
	if d.text[len(d.text)-1] == '"' {
		return c == ':'
	}
	return bytes.IndexByte([]byte("0123456789+-.Eaeflnrstu"), c) >= 0
}

// appendString appends the string whose opening quote has been read. It truncates one that is too long, and
// joins one that a chat has wrapped.
func (s *splitter) appendString() (closed bool, err error) {
	d := &s.document
	start := len(d.text)
	d.strings, d.text = append(d.strings, stringPosition{start, s.lines + 1}), append(d.text, '"')
	for escaped, breaks := false, 0; !closed && err == nil && breaks <= wrappedLinesMax; {
		var c byte
		switch c, err = s.from.ReadByte(); {
		case err != nil, c == '\r':
		case c == '\n':
			s.lines, breaks = s.lines+1, breaks+1
		case escaped:
			if escaped = false; len(d.text)-start < lineBytesMax {
				d.text = append(d.text, '\\', c)
			}
		case c == '\\':
			escaped = true
		case c == '"':
			closed = true
		case len(d.text)-start < lineBytesMax:
			d.text = append(d.text, c)
		}
	}
	d.text = append(d.text, '"')
	return closed, err
}

// takeEntry reports whether the value d.text[start:] is an entry. If so, it fills in the item and removes the value
// from the buffer.
func (s *splitter) takeEntry(start int, it *item) bool {
	d := &s.document
	var writer []byte
	if n := len(d.open); n > 0 {
		array := &d.open[n-1]
		if !d.isArray(*array) {
			return false
		}
		if n > 1 && !array.knowsWriter && !d.isArray(d.open[n-2]) {
			s.entry.reset()
			s.entry.addJSON(nil, nil, d.text[d.open[n-2].start:array.start], 0)
			array.writer, array.knowsWriter = bytes.Clone(s.entry.writer()), true
		}
		writer = array.writer
	}
	s.entry.reset()
	s.entry.addValue(d.text[start:])
	it.writer = writer
	message := s.entry.fill(it)
	if message == nil {
		return false
	}
	offset := cap(d.text) - cap(message) // message is a part of d.text
	i := sort.Search(len(d.strings), func(i int) bool { return d.strings[i].offset > offset })
	it.number, d.nested = d.strings[max(i-1, 0)].line, d.isOpen()
	d.truncate(start)
	return true
}

// endDocument skips the white space and commas after a document, up to and including the end of the line.
func (s *splitter) endDocument() {
	s.document.truncate(0)
	head := s.peek(128)
	rest := bytes.TrimLeft(head, " \t\r,")
	if len(rest) > 0 && rest[0] == '\n' {
		rest = rest[1:]
		s.lines++
	}
	_, _ = s.from.Discard(len(head) - len(rest))
	if s.document.nested { // The next page of the export may follow.
		s.probeTo = s.lines + 2
	}
}

// abandonDocument ends a document at an error or at text that is not JSON. It still tries to make an item from an
// unfinished record, because pasted records are often cut short.
func (s *splitter) abandonDocument(it *item, err error) bool {
	d := &s.document
	d.damaged = d.damaged || d.nested && slices.ContainsFunc(d.open, d.isArray)
	d.open, s.err = d.open[:0], err
	d.text = append(d.text, '}')
	found := s.takeEntry(0, it)
	d.truncate(0)
	return found
}

// failure returns the error that ended the reading, or nil if the whole file has been read.
func (s *splitter) failure() error {
	switch {
	case !errors.Is(s.err, io.EOF):
		return s.err
	case s.document.damaged:
		return errCutJSON
	}
	return nil
}
