package record

import (
	"bufio"
	"bytes"
	"errors"
	"io"
)

// Record is one record of etcd. Its slices are valid until the next call of Next.
type Record struct {
	Line   int    // number of its first line, from 1
	At     Time   // 0: unknown
	Zone   Time   // what the clock is ahead of UTC
	Zoned  bool   // the zone is known
	Coarse bool   // At has only whole seconds
	NoYear bool   // At lies in the year NoYear
	Writer string // host, pod or container from the prefix; empty: unknown

	Level   byte   // D, I, N, W, E, C, P or F; 0: unknown
	Message []byte // without the package's name
	Fields  Fields // of a JSON record
	JSON    bool
	// More is the text of the next lines, if they are no records. It may be the rest of a
	// message that a chat or a terminal has broken.
	More []byte
	// Stray is true for a line in no known form. It has no time and no writer.
	Stray bool

	text   []byte // all of it
	object []byte // with all its fields, if it has any
	marked bool   // its form or its prefix is etcd's
}

// Limits for files that are not logs.
const (
	lineBytes    = 1 << 20 // The rest of a longer line is skipped.
	moreLines    = 40      // lines that a broken record may have
	writersMax   = 1000    // different writers in a file
	writerLength = 100
)

// Reader reads the records of one file.
type Reader struct {
	Record  Record
	Lines   int // lines read so far
	Foreign int // lines without a record
	// Stray, unless it is nil, gets the lines without a record that etcd may have written, such as a panic.
	// Their order among the records is not exact.
	Stray func(*Record)

	from    *bufio.Reader
	err     error
	current *line // the record that Next returns
	next    *line // the record after it
	writers map[string]string

	strayRecord Record
	joined      []piece // lines that were added to the open record
}

// piece is a line within the text of a broken record.
type piece struct{ number, from, to int }

// line is a line with a record.
type line struct {
	number int
	text   []byte
	form   form
	start  int
	more   []byte
}

// NewReader returns a reader of a log, which may be packed with gzip or written in UTF-16.
func NewReader(from io.Reader) *Reader {
	return &Reader{
		from:    bufio.NewReaderSize(plain(from), bufferBytes),
		current: &line{},
		next:    &line{},
		writers: map[string]string{},
	}
}

// Next reads the next record into r.Record. It returns false at the end or after an error.
func (r *Reader) Next() bool {
	r.current, r.next = r.next, r.current
	if r.current.form == formNone && !r.find(r.current, nil) {
		return false
	}
	r.joined = r.joined[:0]
	r.find(r.next, r.current)
	if len(r.joined) > 0 && valueEnd(r.current.text[r.current.start:]) == 0 { // It was cut off, so the next lines were not its rest.
		for _, p := range r.joined {
			r.stray(p.number, r.current.text[p.from:p.to], r.current)
		}
	}
	r.parse(r.current)
	r.current.form = formNone
	return true
}

// Lines calls yield with each line of a log and its number, until yield returns false. The text
// is valid until yield returns.
func Lines(from io.Reader, yield func(number int, text []byte) bool) {
	r := NewReader(from)
	for r.read(r.next) && yield(r.next.number, r.next.text) {
	}
}

// Err returns the error that ended the reading, nil at the end of the file.
func (r *Reader) Err() error {
	if errors.Is(r.err, io.EOF) {
		return nil
	}
	return r.err
}

// find reads lines until one contains a record. It gives the lines before that one to the
// record that is still open.
func (r *Reader) find(l, open *line) bool {
	l.form = formNone
	for count := 0; ; {
		if !r.read(l) {
			return false
		}
		if l.form, l.start = locate(l.text); l.form != formJSON && bytes.Contains(l.text, []byte("{&quot;")) {
			l.text = append(l.text[:0], withoutEntities(l.text)...)
			l.form, l.start = locate(l.text)
		}
		if l.form == formBare && open != nil && open.broken() {
			l.form = formNone // the rest of a broken record can look like anything
		}
		if l.form != formNone {
			if hidden := l.hidden(); len(hidden) > 0 {
				r.stray(l.number, hidden, l)
			}
			return true
		}
		if open == nil || len(l.text) == 0 || count == moreLines {
			r.Foreign++
			r.stray(l.number, l.text, open)
			continue
		}
		count++
		if open.broken() {
			r.joined = append(r.joined, piece{l.number, len(open.text), len(open.text) + len(l.text)})
			open.text = append(open.text, l.text...)
			continue
		}
		r.Foreign++
		r.stray(l.number, l.text, open)
		open.more = append(open.more, l.text...)
	}
}

// hidden returns what follows a record in its line, if that is another line: their end was lost, or is a lone CR.
func (l *line) hidden() []byte {
	text := l.text[l.start:]
	if i := bytes.IndexByte(text, '\r'); i >= 0 {
		return text[i+1:]
	}
	if l.form != formJSON {
		return nil
	}
	if i := bytes.Index(text[1:], []byte(`{"level":`)); i >= 0 {
		return text[i+1:]
	}
	if l.broken() {
		if n := valueEnd(text); n > 0 {
			return text[n:]
		}
	}
	return nil
}

// broken reports whether a JSON record continues on the next line.
func (l *line) broken() bool {
	if l.form != formJSON && l.form != formWrapped {
		return false
	}
	text := bytes.TrimRight(l.text, " \t")
	return !bytes.HasSuffix(text, []byte("}"))
}

// read reads one line without its end. It skips the rest of a line that is too long.
func (r *Reader) read(l *line) bool {
	l.text, l.more = l.text[:0], l.more[:0]
	for length := 0; r.err == nil; {
		part, err := r.from.ReadSlice('\n')
		switch length += len(part); {
		case length > skippedBytesMax:
			r.err = errLineBytes
			return false
		case length > 0 && r.Lines == linesMax:
			r.err = errLines
			return false
		}
		if len(l.text) < lineBytes {
			l.text = append(l.text, part...)
		}
		if errors.Is(err, bufio.ErrBufferFull) {
			continue
		}
		if err != nil {
			r.err = err
			if len(l.text) == 0 {
				return false
			}
		}
		r.Lines++
		l.number = r.Lines
		l.text = bytes.TrimRight(l.text, "\r\n")
		return true
	}
	return false
}

// intern returns one string for all equal writers, so that a long log needs only a few.
func (r *Reader) intern(writer []byte) string {
	if len(writer) == 0 || len(writer) > writerLength {
		return ""
	}
	known, is := r.writers[string(writer)]
	if !is && len(r.writers) < writersMax {
		known = string(writer)
		r.writers[known] = known
	}
	return known
}

// withoutEntities replaces the entities that a web page's source has for special characters.
func withoutEntities(b []byte) []byte {
	for _, entity := range [][2]string{{"&quot;", `"`}, {"&gt;", ">"}, {"&lt;", "<"}, {"&#39;", "'"}, {"&amp;", "&"}} {
		b = bytes.ReplaceAll(b, []byte(entity[0]), []byte(entity[1]))
	}
	return b
}
