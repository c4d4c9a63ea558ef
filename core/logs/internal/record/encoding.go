package record

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/runes"
	"golang.org/x/text/transform"
)

// bufferBytes is the size of the buffers for reading.
const bufferBytes = 64 << 10

// gzipMagic begins every gzip file.
var gzipMagic = []byte{0x1f, 0x8b}

// decode returns the text of a log as UTF-8 without a byte order mark. It decompresses up to two layers
// of gzip, and converts the UTF-16 that Windows PowerShell writes.
func decode(from io.Reader) io.Reader {
	b := bufio.NewReaderSize(&limitedReader{from: from}, bufferBytes)
	for range 2 {
		if head, _ := b.Peek(len(gzipMagic)); !bytes.Equal(head, gzipMagic) {
			break
		}
		unpacked, err := gzip.NewReader(b)
		if err != nil {
			return errorReader{err}
		}
		b = bufio.NewReaderSize(&limitedReader{from: unpacked}, bufferBytes)
	}
	head, _ := b.Peek(3)
	switch {
	case bytes.HasPrefix(head, []byte{0xef, 0xbb, 0xbf}):
		_, _ = b.Discard(3)
	case bytes.HasPrefix(head, []byte{0xff, 0xfe}), len(head) > 1 && head[0] != 0 && head[1] == 0:
		return fromUTF16(b, unicode.LittleEndian)
	case bytes.HasPrefix(head, []byte{0xfe, 0xff}), len(head) > 1 && head[0] == 0 && head[1] != 0:
		return fromUTF16(b, unicode.BigEndian)
	}
	return b
}

type errorReader struct{ err error }

func (f errorReader) Read([]byte) (int, error) { return 0, f.err }

// fromUTF16 converts UTF-16 to UTF-8. It removes all byte order marks, because concatenated logs have several.
func fromUTF16(from io.Reader, order unicode.Endianness) io.Reader {
	decoder := oddByteDropper{unicode.UTF16(order, unicode.IgnoreBOM).NewDecoder()}
	withoutMarks := runes.Remove(runes.Predicate(func(r rune) bool { return r == '\ufeff' }))
	return transform.NewReader(from, transform.Chain(decoder, withoutMarks))
}

// oddByteDropper wraps a UTF-16 decoder to drop an odd byte at the end of a truncated file. The decoder would
// turn that byte into a replacement character, which a report would then list as an unexplained line.
type oddByteDropper struct{ transform.Transformer }

func (w oddByteDropper) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	if !atEOF {
		return w.Transformer.Transform(dst, src, false)
	}
	if written, read, err = w.Transformer.Transform(dst, src[:len(src)&^1], true); err == nil {
		read = len(src)
	}
	return written, read, err
}
