package textfile

import (
	"strings"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// byteOrderMark is the character that some editors insert at the beginning of a file.
const byteOrderMark = "\ufeff"

// Encoding is the encoding that a file's byte order mark states. The zero value is UTF-8 without a mark.
type Encoding struct{ marked encoding.Encoding }

var encodingByMark = map[string]encoding.Encoding{
	byteOrderMark: encoding.Nop,
	"\xff\xfe":    unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM),
	"\xfe\xff":    unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
}

// Decode returns the text of a file without its byte order mark. isText is false for binary data. The text may contain
// bytes that are not UTF-8.
func Decode(content string) (text string, enc Encoding, isText bool) {
	text, _, _ = transform.String(unicode.BOMOverride(transform.Nop), content) // It replaces what it can't read.
	for mark, marked := range encodingByMark {
		if strings.HasPrefix(content, mark) {
			enc.marked = marked
		}
	}
	return text, enc, !strings.Contains(text, "\x00") && enc.Encode(text) == content
}

// Encode is the inverse of Decode.
func (enc Encoding) Encode(text string) string {
	if enc.marked == nil {
		return text
	}
	content, _ := enc.marked.NewEncoder().String(byteOrderMark + text) // These encodings have every character.
	return content
}
