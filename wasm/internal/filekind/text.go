package filekind

import (
	"bytes"
	"encoding/binary"
	"iter"
	"slices"
	"strings"
	"unicode"
	"unicode/utf16"
)

// FromUTF16 decodes a UTF-16 file, and keeps any byte order mark. It returns false if the file isn't UTF-16.
func FromUTF16(content []byte) (string, bool) {
	order := utf16Order(content)
	if order == nil {
		return "", false
	}
	units := make([]uint16, len(content)/2)
	for i := range units {
		units[i] = order.Uint16(content[2*i:])
	}
	return string(utf16.Decode(units)), true
}

// utf16Order recognises UTF-16 by its byte order mark, or by the zero bytes of ASCII characters. It returns nil for other files.
func utf16Order(content []byte) binary.ByteOrder {
	head := content[:min(len(content), 2000)]
	var zeros [2]int
	for i, c := range head {
		if c == 0 {
			zeros[i%2]++
		}
	}
	hasZerosAt := func(parity int) bool { return zeros[parity] > len(head)/4 && zeros[1-parity] <= len(head)/20 }
	switch {
	case bytes.HasPrefix(head, []byte{0xff, 0xfe}), hasZerosAt(1):
		return binary.LittleEndian
	case bytes.HasPrefix(head, []byte{0xfe, 0xff}), hasZerosAt(0):
		return binary.BigEndian
	}
	return nil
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
