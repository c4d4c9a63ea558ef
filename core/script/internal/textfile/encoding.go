package textfile

import (
	"strings"
	"unicode/utf16"
)

// ByteOrderMark is the character that some editors insert at the beginning of a file.
const ByteOrderMark = "\ufeff"

// Encoding describes the text encoding of a file.
type Encoding struct {
	utf16     bool // the file is in UTF-16 rather than UTF-8
	bigEndian bool // the byte order of UTF-16 is big-endian
	hasBOM    bool // the file begins with a byte order mark
}

// detectEncoding recognises UTF-16 by its byte order mark. Without one, it relies on the first character being ASCII,
// which in UTF-16 has a zero byte.
func detectEncoding(content string) Encoding {
	if len(content) < 2 {
		return Encoding{}
	}
	first, second := content[0], content[1]
	switch {
	case first == 0xff && second == 0xfe, isASCIIText(first) && second == 0:
		return Encoding{utf16: true}
	case first == 0xfe && second == 0xff, first == 0 && isASCIIText(second):
		return Encoding{utf16: true, bigEndian: true}
	}
	return Encoding{}
}

// isASCIIText reports whether a byte is a printable ASCII character or white space.
func isASCIIText(c byte) bool { return c >= ' ' && c <= '~' || c == '\t' || c == '\n' || c == '\r' }

// Decode returns the text of a file without its byte order mark. isText is false for binary data. The text may contain
// bytes that are not UTF-8.
func Decode(content string) (text string, enc Encoding, isText bool) {
	enc, text = detectEncoding(content), content
	if enc.utf16 {
		units := make([]uint16, len(content)/2)
		for i := range units {
			high, low := content[2*i+1], content[2*i]
			if enc.bigEndian {
				high, low = low, high
			}
			units[i] = uint16(high)<<8 | uint16(low)
		}
		text = string(utf16.Decode(units))
	}
	text, enc.hasBOM = strings.CutPrefix(text, ByteOrderMark)
	if strings.Contains(text, "\x00") || enc.utf16 && enc.Encode(text) != content {
		return "", enc, false
	}
	return text, enc, true
}

// Encode is the inverse of Decode.
func (enc Encoding) Encode(text string) string {
	if enc.hasBOM {
		text = ByteOrderMark + text
	}
	if !enc.utf16 {
		return text
	}
	var b strings.Builder
	for _, unit := range utf16.Encode([]rune(text)) {
		high, low := byte(unit>>8), byte(unit)
		if !enc.bigEndian {
			high, low = low, high
		}
		b.WriteByte(high)
		b.WriteByte(low)
	}
	return b.String()
}
