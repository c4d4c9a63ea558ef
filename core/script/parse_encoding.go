package script

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"
)

// Editors and spreadsheets save text in different encodings. This file decodes them, and restores the
// original encoding when a script is rewritten.

// ErrBinary is returned for data that is not text.
var ErrBinary = errors.New("binary data, not text")

// byteOrderMark is the character that some editors insert at the beginning of a file.
const byteOrderMark = "\ufeff"

// encoding describes the text encoding of a file.
type encoding struct {
	utf16     bool // the file is in UTF-16 rather than UTF-8
	bigEndian bool // the byte order of UTF-16 is big-endian
	hasBOM    bool // the file begins with a byte order mark
}

// detectEncoding recognises UTF-16 by its byte order mark or, without one, by the zero byte next to a first
// character in ASCII.
func detectEncoding(content string) encoding {
	if len(content) < 2 {
		return encoding{}
	}
	first, second := content[0], content[1]
	isText := func(c byte) bool { return c >= ' ' && c <= '~' || c == '\t' || c == '\n' || c == '\r' }
	switch {
	case first == 0xff && second == 0xfe, isText(first) && second == 0:
		return encoding{utf16: true}
	case first == 0xfe && second == 0xff, first == 0 && isText(second):
		return encoding{utf16: true, bigEndian: true}
	}
	return encoding{}
}

// decode returns the text of a file without its byte order mark.
func decode(content string) (string, encoding, error) {
	as, text := detectEncoding(content), content
	if as.utf16 {
		units := make([]uint16, len(content)/2)
		for i := range units {
			high, low := content[2*i+1], content[2*i]
			if as.bigEndian {
				high, low = low, high
			}
			units[i] = uint16(high)<<8 | uint16(low)
		}
		text = string(utf16.Decode(units))
	}
	text, as.hasBOM = strings.CutPrefix(text, byteOrderMark)
	if strings.Contains(text, "\x00") || as.utf16 && as.encode(text) != content {
		return "", as, ErrBinary
	}
	return text, as, checkUTF8(text)
}

// checkUTF8 returns an error about the first byte that is not UTF-8. Such bytes usually come from a legacy
// code page, such as Windows-1252.
func checkUTF8(text string) error {
	if utf8.ValidString(text) {
		return nil
	}
	for i, line := range splitLines(text) {
		for at, r := range line {
			if r == utf8.RuneError && !strings.HasPrefix(line[at:], string(r)) {
				return LineError{i + 1, fmt.Errorf("column %d: byte 0x%x is not UTF-8 (save the file as UTF-8)", columnAt(line, at), line[at])}
			}
		}
	}
	panic("invariant: invalid UTF-8 has an invalid byte")
}

// encode is the inverse of decode.
func (as encoding) encode(text string) string {
	if as.hasBOM {
		text = byteOrderMark + text
	}
	if !as.utf16 {
		return text
	}
	var b strings.Builder
	for _, unit := range utf16.Encode([]rune(text)) {
		high, low := byte(unit>>8), byte(unit)
		if !as.bigEndian {
			high, low = low, high
		}
		b.WriteByte(high)
		b.WriteByte(low)
	}
	return b.String()
}

// splitLines splits a text into lines and keeps their endings: \n, \r\n or, if the text has no \n at all,
// \r.
func splitLines(text string) []string {
	if !strings.Contains(text, "\n") {
		return strings.SplitAfter(text, "\r")
	}
	return strings.SplitAfter(text, "\n")
}

// cutLineEnd splits a line into its text and its line ending.
func cutLineEnd(line string) (text, end string) {
	text = strings.TrimRight(line, "\r\n")
	return text, line[len(text):]
}

func withUnixNewlines(lines []string) string {
	var b strings.Builder
	for _, line := range lines {
		text, end := cutLineEnd(line)
		b.WriteString(text)
		if end != "" {
			b.WriteByte('\n')
		}
	}
	return b.String()
}

// normaliseSpaces replaces the special spaces of web pages and word processors with ASCII spaces, and
// removes zero-width ones.
func normaliseSpaces(line string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\u200b' || r == '\u2060' || r == '\ufeff':
			return -1
		case r != '\t' && r != '\n' && unicode.IsSpace(r):
			return ' '
		}
		return r
	}, line)
}

// sameOutput reports whether two outputs are equal, ignoring white space at the ends of lines.
func sameOutput(a, b string) bool { return a == b || trimLineEnds(a) == trimLineEnds(b) }

// endsWithOutput reports whether b is a suffix of a, ignoring white space at the ends of lines.
func endsWithOutput(a, b string) bool {
	return strings.HasSuffix(trimLineEnds(a), trimLineEnds(b))
}

func trimLineEnds(output string) string {
	var b strings.Builder
	for line := range strings.Lines(output) {
		b.WriteString(strings.TrimRight(normaliseSpaces(line), " \t\n") + "\n")
	}
	return b.String()
}
