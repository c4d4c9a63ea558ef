package textfile

import (
	"strings"
	"unicode"
)

// SplitLines splits a text into lines and keeps their endings: \n, \r\n or, if the text has no \n at all,
// \r.
func SplitLines(text string) []string {
	if !strings.Contains(text, "\n") {
		return strings.SplitAfter(text, "\r")
	}
	return strings.SplitAfter(text, "\n")
}

// CutLineEnd splits a line into its text and its line ending.
func CutLineEnd(line string) (text, end string) {
	text = strings.TrimRight(line, "\r\n")
	return text, line[len(text):]
}

// WithUnixNewlines joins lines, and replaces their endings with \n.
func WithUnixNewlines(lines []string) string {
	var b strings.Builder
	for _, line := range lines {
		text, end := CutLineEnd(line)
		b.WriteString(text)
		if end != "" {
			b.WriteByte('\n')
		}
	}
	return b.String()
}

// NormaliseSpaces replaces the special spaces of web pages and word processors with ASCII spaces, and
// removes zero-width ones.
func NormaliseSpaces(line string) string {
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
