package main

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"
)

// escaper writes control characters as escapes, such as \x1b, so that text from a script, a log or a file's name can't
// control the terminal. Newlines and tabs stay. It does so for files and pipes, too: they often end on a terminal.
//
// The escapes mean the same characters in the quoted strings of a script and, for those that JSON leaves unescaped, in JSON.
type escaper struct {
	to   io.Writer
	lock sync.Mutex
	rest []byte // the start of a character whose end has not been written yet
}

func (e *escaper) Write(text []byte) (int, error) {
	e.lock.Lock()
	defer e.lock.Unlock()
	out := make([]byte, 0, len(text))
	rest := append(e.rest, text...)
	for utf8.FullRune(rest) {
		r, size := utf8.DecodeRune(rest)
		switch {
		case r == '\n' || r == '\t':
			out = append(out, rest[0])
		case r < ' ' || r == utf8.RuneError && size == 1:
			out = fmt.Appendf(out, `\x%02x`, rest[0])
		case unicode.IsControl(r):
			out = fmt.Appendf(out, `\u%04x`, r)
		default:
			out = append(out, rest[:size]...)
		}
		rest = rest[size:]
	}
	e.rest = append([]byte(nil), rest...)
	if _, err := e.to.Write(out); err != nil {
		return 0, err
	}
	return len(text), nil
}

// escaped returns a text as an escaper writes it.
func escaped(text string) string {
	var b strings.Builder
	fmt.Fprintln(&escaper{to: &b}, text) // The newline ends an incomplete character.
	return strings.TrimSuffix(b.String(), "\n")
}
