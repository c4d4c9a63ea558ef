package record

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/bzip2"
	"compress/gzip"
	"io"
	"regexp"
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

var (
	// controlSequence matches a terminal's control sequences, such as the colours of grep and jq.
	controlSequence = regexp.MustCompile(`\x1b(\[[0-?]*[@-~]?)?`)
	// carriageReturn matches a line ending that begins with a carriage return. Terminals sometimes double it.
	carriageReturn = regexp.MustCompile(`\r(\r?\n)?`)
)

// decode returns the text of a log as UTF-8, without colours, and with a line feed after each line.
func decode(from io.Reader) io.Reader {
	pieces := bufio.NewScanner(toUTF8(bufio.NewReaderSize(&limitedReader{from: from}, bufferBytes)))
	pieces.Buffer(nil, bufferBytes)
	pieces.Split(scanPiece)
	return &plainReader{pieces: pieces}
}

// scanPiece is a [bufio.SplitFunc] that returns whole lines. It cuts a line that doesn't fit the buffer before its last
// control sequence or carriage return, which may be incomplete.
func scanPiece(data []byte, atEOF bool) (end int, piece []byte, err error) {
	end = bytes.LastIndexByte(data, '\n') + 1
	if atEOF {
		end = len(data)
	} else if end == 0 && len(data) == bufferBytes {
		if end = bytes.LastIndexAny(data, "\r\x1b"); end <= 0 {
			end = len(data)
		}
	}
	if end == 0 {
		return 0, nil, nil
	}
	return end, data[:end], nil
}

// plainReader reads a text without its control sequences and carriage returns.
type plainReader struct {
	pieces *bufio.Scanner
	unread bytes.Reader
}

func (r *plainReader) Read(p []byte) (int, error) {
	for r.unread.Len() == 0 {
		if !r.pieces.Scan() {
			return 0, cmp.Or(r.pieces.Err(), io.EOF)
		}
		plain := controlSequence.ReplaceAll(r.pieces.Bytes(), nil)
		r.unread.Reset(carriageReturn.ReplaceAll(plain, []byte("\n")))
	}
	return r.unread.Read(p)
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
