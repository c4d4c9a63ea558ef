package script

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Escaped returns a text that is safe to print on a terminal. Control characters other than newlines and
// tabs become escapes such as \x1b, and so do bytes that are not UTF-8. A script's expected outputs may use
// the escaped form, too.
//
// Quoted strings in a script mean the same after escaping. So does valid JSON, because the control
// characters that it may contain become \u escapes.
func Escaped(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	for len(text) > 0 {
		r, size := utf8.DecodeRuneInString(text)
		switch {
		case r == '\n' || r == '\t':
			b.WriteRune(r)
		case r < ' ' || r == utf8.RuneError && size == 1:
			fmt.Fprintf(&b, `\x%02x`, text[0])
		case unicode.IsControl(r):
			fmt.Fprintf(&b, `\u%04x`, r)
		default:
			b.WriteString(text[:size])
		}
		text = text[size:]
	}
	return b.String()
}

// withQuotedControls returns a copy of the script in which arguments with control characters are quoted, so that Escaped
// doesn't change its meaning.
func (f *File) withQuotedControls() *File {
	quoted := *f
	quoted.lines = slices.Clone(f.lines)
	for _, c := range f.Commands {
		lines := quoted.lines[c.Line-1 : c.end]
		if text := withUnixNewlines(lines); !f.Interaction && Escaped(text) != text {
			clear(lines)
			lines[0] = c.Action.String()
			lines[len(lines)-1] += "\n"
		}
	}
	return &quoted
}
