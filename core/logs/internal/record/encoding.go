package record

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"io"
	"unicode/utf16"
	"unicode/utf8"
)

// bufferBytes is the size of the buffers for reading.
const bufferBytes = 64 << 10

// gzipMagic begins every gzip file.
var gzipMagic = []byte{0x1f, 0x8b}

// plain returns the text of a log as UTF-8 without a byte order mark. It unpacks gzip, also
// twice, and converts the UTF-16 that Windows PowerShell writes.
func plain(from io.Reader) io.Reader {
	b := bufio.NewReaderSize(&limited{from: from}, bufferBytes)
	for range 2 {
		if head, _ := b.Peek(len(gzipMagic)); !bytes.Equal(head, gzipMagic) {
			break
		}
		unpacked, err := gzip.NewReader(b)
		if err != nil {
			return failing{err}
		}
		b = bufio.NewReaderSize(&limited{from: unpacked}, bufferBytes)
	}
	head, _ := b.Peek(3)
	switch {
	case bytes.HasPrefix(head, []byte{0xef, 0xbb, 0xbf}):
		_, _ = b.Discard(3)
	case bytes.HasPrefix(head, []byte{0xff, 0xfe}), len(head) > 1 && head[0] != 0 && head[1] == 0:
		return &wide{from: b}
	case bytes.HasPrefix(head, []byte{0xfe, 0xff}), len(head) > 1 && head[0] == 0 && head[1] != 0:
		return &wide{from: b, bigEndian: true}
	}
	return b
}

// failing is a reader that always fails.
type failing struct{ err error }

func (f failing) Read([]byte) (int, error) { return 0, f.err }

// wide converts UTF-16 to UTF-8.
type wide struct {
	from      *bufio.Reader
	bigEndian bool
	high      rune   // the first half of a surrogate pair that is still incomplete, or 0
	buffer    []byte // the converted text
	read      int    // how much of buffer was read
}

func (w *wide) Read(p []byte) (int, error) {
	for w.read == len(w.buffer) {
		w.buffer, w.read = w.buffer[:0], 0
		for len(w.buffer) < bufferBytes {
			var unit [2]byte
			if _, err := io.ReadFull(w.from, unit[:]); err != nil {
				if len(w.buffer) > 0 {
					break
				}
				if err == io.ErrUnexpectedEOF { // half a character at the end
					err = io.EOF
				}
				return 0, err
			}
			w.add(unit)
		}
	}
	n := copy(p, w.buffer[w.read:])
	w.read += n
	return n, nil
}

func (w *wide) add(unit [2]byte) {
	r := rune(unit[1])<<8 | rune(unit[0])
	if w.bigEndian {
		r = rune(unit[0])<<8 | rune(unit[1])
	}
	switch {
	case w.high != 0:
		w.buffer = utf8.AppendRune(w.buffer, utf16.DecodeRune(w.high, r))
		w.high = 0
	case utf16.IsSurrogate(r):
		w.high = r
	case r != '\ufeff':
		w.buffer = utf8.AppendRune(w.buffer, r)
	}
}
