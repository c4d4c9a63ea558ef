package filekind

import (
	"iter"
	"slices"
	"strings"
	"unicode"

	xunicode "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Text returns a file's text without byte order marks at its start, or half a character at its end. It converts UTF-16
// that has a mark, and leaves the bytes of any other file as they are.
func Text(content []byte) string {
	text, _, _ := transform.Bytes(xunicode.BOMOverride(transform.Nop), content) // It replaces what it can't read.
	return strings.TrimSuffix(strings.TrimLeft(string(text), "\ufeff"), "\ufffd")
}

// statements returns the lines of a text that are neither empty nor a script's comments, without the spaces around them.
func statements(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' || r == '\r' }) {
			line = strings.TrimSpace(line)
			if line != "" && line[0] != '#' && !yield(line) {
				return
			}
		}
	}
}

func firstStatement(text string) string {
	for line := range statements(text) {
		return line
	}
	return ""
}

func withoutComments(text string) string { return strings.Join(slices.Collect(statements(text)), "\n") }

func firstWord(line string) string {
	if end := strings.IndexFunc(line, unicode.IsSpace); end >= 0 {
		return line[:end]
	}
	return line
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }
