package record

import "io"

// Record is one log record of etcd. Its slices are valid until the next call of Next.
type Record struct {
	Line   int    // the position of the record's first line, from 1; see Numbering
	At     Time   // the record's timestamp; 0 if it has none
	Zone   Time   // the offset from UTC
	Zoned  bool   // Zone is known
	Coarse bool   // At has only whole seconds
	NoYear bool   // the timestamp has no year, so At uses the placeholder year NoYear
	Writer string // the host, pod or container named in the line's prefix; empty if unknown

	Program Program
	Group   []byte // identifies the raft group: a Fabric channel, a CockroachDB range or a Dgraph process

	Level   byte   // the first letter of the log level: D, I, N, W, E, C, P or F; 0 if unknown
	Message []byte // the message, without the package name that text logs put before it
	Fields  Fields // the fields of a JSON record
	JSON    bool   // the details are in Fields, not in Message
	// More is the text of the following lines that are not records. It may be the rest of a message
	// that a chat or a terminal has wrapped.
	More []byte
	// Stray is true for a line in no known format. Its time and writer, if any, come from its prefix.
	Stray bool
	// Foreign is true for a line of another component in the same log, such as the API server in k3s. Such a line is
	// ignored unless its message is a known one.
	Foreign bool
	// Bracketed is true for a Foreign line that may be etcd's own, because log viewers also put the level in brackets.
	Bracketed bool

	text       []byte       // the whole line
	object     []byte       // the whole JSON object, if there is one
	caller     []byte       // the source file and line that logged the record
	wrappedBy  Distribution // the distribution whose wrapper was removed; see unwrap
	etcdFormat bool         // the record's format or prefix shows that etcd wrote it
}

// These limits bound the memory that is used for a file that is not a log.
const (
	lineBytesMax    = 1 << 20 // The rest of a longer line is skipped.
	wrappedLinesMax = 40      // the maximum number of lines of a wrapped record
	writersMax      = 1000    // the maximum number of distinct writers in a file
	writerBytesMax  = 100
)

// Reader reads the records of one file.
type Reader struct {
	Record     Record
	Lines      int // the number of lines read so far
	StrayLines int // the number of lines that were neither blank nor part of a record
	Endings    []Ending
	// Stray is an optional callback for lines that are not records but may come from etcd, such as the text
	// of a panic. It may be called before Next has returned the preceding record.
	Stray func(*Record)
	// IsEtcdPhrase optionally recognises etcd's messages in lines that have another program's header.
	IsEtcdPhrase func(message []byte) bool

	from    orderedLines
	current *line // the record that Next returns
	next    *line // the following record, which has been read ahead
	writers map[string]string

	lastEnding  int // the index in Endings that was updated last
	strayRecord Record
	paste       paste
	prefixClock prefixClock
	fields      []byte // the current record's fields converted to JSON, if they had another syntax
	isDgraph    bool   // the file is Dgraph's, so a klog header does not indicate a Kubernetes component
	hostProgram []byte // the program that runs etcd, according to the latest envelope that named one
}

// line holds the text of an input line, and the format and offset of the record in it.
type line struct {
	number int
	text   []byte
	format format
	start  int
	more   []byte

	isGlued   bool         // the record begins after another one on the same line
	width     int          // the width of the line on which the record begins
	wrappedBy Distribution // the distribution whose wrapper was removed; see unwrap
}

// NewReader returns a reader for a log or an export, in UTF-8, or in UTF-16 with a byte order mark. Use Walk first to
// decompress files and open archives.
func NewReader(from io.Reader) *Reader {
	r := &Reader{
		from:    orderedLines{from: newSplitter(from)},
		current: &line{},
		next:    &line{},
		writers: map[string]string{},
	}
	r.from.decideOrder()
	return r
}

// Next reads the next record into r.Record. It returns false at the end or after an error.
func (r *Reader) Next() bool {
	r.current, r.next = r.next, r.current
	if r.current.format == formatNone && !r.findRecord(r.current, nil) {
		return false
	}
	r.findRecord(r.next, r.current)
	r.finishRecord(r.current)
	r.parse(r.current)
	r.noteEnding(&r.Record)
	r.current.format = formatNone
	return true
}

// Err returns the error that stopped Next, or nil if Next reached the end of the file.
func (r *Reader) Err() error { return r.from.from.failure() }

// HasUnclearOrder reports whether the beginning of the file is neither oldest first nor newest first. The file is then
// read from the top.
func (r *Reader) HasUnclearOrder() bool { return r.from.isUnclear }

// Numbering returns the mapping from Record.Line to the file's line numbers, for the lines read so far.
func (r *Reader) Numbering() Numbering {
	n, file := r.from.numbering, r.from.from
	n.Lines, n.Counted = max(file.lines, file.last), file.countsEntries
	return n
}

// intern returns a shared string for a writer's name, to avoid an allocation for each line. It returns ""
// if the name is too long or there are too many writers.
func (r *Reader) intern(writer []byte) string {
	if len(writer) == 0 || len(writer) > writerBytesMax {
		return ""
	}
	known, is := r.writers[string(writer)]
	if !is && len(r.writers) < writersMax {
		known = string(writer)
		r.writers[known] = known
	}
	return known
}
