package quote

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Escape replaces control characters, invisible characters and invalid UTF-8 with escapes such as \x1b.
// A tab becomes a space.
func Escape(text string) string {
	var b strings.Builder
	for len(text) > 0 {
		c, n := utf8.DecodeRuneInString(text)
		switch {
		case c == '\t':
			b.WriteByte(' ')
		case n == 1 && (c < ' ' || c > '~'):
			fmt.Fprintf(&b, `\x%02x`, text[0])
		case strconv.IsPrint(c):
			b.WriteString(text[:n])
		case c <= 0xffff:
			fmt.Fprintf(&b, `\u%04x`, c)
		default:
			fmt.Fprintf(&b, `\U%08x`, c)
		}
		text = text[n:]
	}
	return b.String()
}

// Code returns a text as a Markdown code span. Escaping with backslashes would not be enough, because sites
// such as GitHub would still turn URLs, @names and #numbers into links.
func Code(text string) string {
	text = strings.TrimSpace(strings.ReplaceAll(Escape(text), "`", `\x60`))
	if text == "" {
		text = `""` // Markdown cannot represent an empty code span.
	}
	return "`" + text + "`"
}

// IsWord reports whether a text needs no escaping in Markdown or in a script: it consists of letters
// and digits, with hyphens, dots and underscores between them.
func IsWord(text string) bool {
	isLetter := func(i int) bool {
		if i < 0 || i == len(text) {
			return false
		}
		c := text[i]
		return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9'
	}
	for i := range len(text) {
		if !isLetter(i) && text[i] != '-' && text[i] != '.' && (text[i] != '_' || !isLetter(i-1) || !isLetter(i+1)) {
			return false
		}
	}
	return text != "" && isLetter(0) && isLetter(len(text)-1) && !strings.Contains(strings.ToLower(text), "www.")
}

// File formats a file name for use in a sentence. The name stays unchanged if all its parts are plain words
// (see IsWord), and becomes a code span otherwise.
func File(name string) string {
	rest := name
	if stem, number, is := strings.Cut(name, " ("); is && strings.TrimLeft(number, "0123456789") == ")" { // a suffix that makes the name unique, as in "etcd.log (2)"
		rest = stem
	}
	for _, part := range strings.Split(strings.ReplaceAll(rest, " ", "/"), "/") {
		if !IsWord(part) {
			return Code(name)
		}
	}
	return name
}

// Error wraps err in an error whose message is escaped.
func Error(err error) error { return escapedError{err} }

type escapedError struct{ err error }

func (e escapedError) Error() string { return Escape(e.err.Error()) }
func (e escapedError) Unwrap() error { return e.err }

// shellBytesMax limits a value in a command.
const shellBytesMax = 1000

// Shell quotes text as one word for a POSIX shell. It returns false if the text is unsafe to use in a suggested
// command, because it is empty or too long, looks like a flag, or has characters that Code would escape.
func Shell(text string) (word string, ok bool) {
	isPrintable := Escape(text) == text && !strings.Contains(text, "`")
	if text == "" || len(text) > shellBytesMax || text[0] == '-' || !isPrintable {
		return "", false
	}
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_@%+=:,./-"
	if text[0] != '=' && strings.Trim(text, plain) == "" { // zsh expands a word that begins with an equals sign.
		return text, true
	}
	return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'", true
}
