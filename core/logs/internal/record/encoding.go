package record

import (
	"bufio"
	"bytes"
	"compress/bzip2"
	"compress/gzip"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/runes"
	"golang.org/x/text/transform"
)

// bufferBytes is the size of the buffers for reading.
const bufferBytes = 64 << 10

// unpack removes up to two layers of gzip or bzip2, and reports whether there were any. Inside an archive, the
// compressed bytes count towards the limits too.
func (w *walker) unpack(from io.Reader, depth int) (b *bufio.Reader, packed bool) {
	b = bufio.NewReaderSize(&limitedReader{from: from}, bufferBytes)
	for range 2 {
		var layer io.Reader = b
		if depth > 0 {
			layer = memberReader{b, w, false}
		}
		var err error
		head, _ := b.Peek(16)
		switch f := fileTypeOf(head); {
		case f != nil && f.name == "gzip":
			from, err = gzip.NewReader(layer)
		case f != nil && f.name == "bzip2":
			from = bzip2.NewReader(layer)
		default:
			return b, packed
		}
		b, packed = bufio.NewReaderSize(&limitedReader{from: from, err: err}, bufferBytes), true
	}
	return b, packed
}

// decode returns the text of a log as UTF-8, without colours, and with a line feed after each line.
func decode(from io.Reader) io.Reader {
	b := bufio.NewReaderSize(&limitedReader{from: from}, bufferBytes)
	b = bufio.NewReaderSize(toUTF8(b), bufferBytes)
	head, _ := b.Peek(bufferBytes)
	feeds := bytes.Count(head, []byte("\n"))
	return &plainReader{from: b, crEndsLines: bytes.Count(head, []byte("\r")) > 2*feeds && feeds <= 1}
}

// plainReader removes a terminal's control sequences, such as the colours of grep and jq.
type plainReader struct {
	from io.Reader
	// crEndsLines is true if the file's lines end with a lone carriage return. In other files a carriage return does
	// not end a line, so that our line numbers agree with those of grep and sed.
	crEndsLines bool
	colours     colourFilter
}

func (r *plainReader) Read(p []byte) (n int, err error) {
	for n == 0 && err == nil && len(p) > 0 {
		n, err = r.from.Read(p)
		n = len(r.colours.filter(p[:n]))
	}
	for i := 0; r.crEndsLines && i < n; i++ {
		if p[i] == '\r' {
			p[i] = '\n'
		}
	}
	return n, err
}

const escape = '\x1b'

// colourFilter removes control sequences from a text that arrives in chunks. Its value is the state between chunks: 0
// in plain text, escape just after an escape byte, and '[' inside a sequence.
type colourFilter byte

// filter removes control sequences in place.
func (f *colourFilter) filter(b []byte) []byte {
	if *f == 0 && bytes.IndexByte(b, escape) < 0 {
		return b
	}
	plain := b[:0]
	for _, c := range b {
		switch {
		case c == escape, *f == escape && c == '[':
			*f = colourFilter(c)
		case *f == '[' && c >= '0' && c <= '?':
		case *f == '[' && c >= '@' && c <= '~':
			*f = 0
		default:
			*f, plain = 0, append(plain, c)
		}
	}
	return plain
}

// toUTF8 removes a byte order mark, and converts the UTF-16 that Windows PowerShell writes.
func toUTF8(b *bufio.Reader) io.Reader {
	decoder := unicode.BOMOverride(transform.Nop)
	if head, _ := b.Peek(2); hasUTF16Mark(head) {
		// Joined logs have several marks, and a truncated log may end in half a character. A report would list either as
		// an unexplained line.
		isDebris := func(r rune) bool { return r == '\ufeff' || r == utf8.RuneError }
		decoder = transform.Chain(decoder, runes.Remove(runes.Predicate(isDebris)))
	}
	return transform.NewReader(b, decoder)
}

func hasUTF16Mark(head []byte) bool { return hasAnyPrefix(head, "\xff\xfe", "\xfe\xff") }
