package main

import (
	"io"
	"sync"
	"unicode/utf8"

	"glassraft/core/script"
)

// escaper writes control characters as escapes, such as \x1b, so that text from a script, a log or a file's name can't
// control the terminal. It does so for files and pipes, too: they often end on a terminal.
type escaper struct {
	to   io.Writer
	lock sync.Mutex
	rest string // the start of a character whose end has not been written yet
}

func (e *escaper) Write(more []byte) (int, error) {
	e.lock.Lock()
	defer e.lock.Unlock()
	text := e.rest + string(more)
	end := max(len(text)-utf8.UTFMax, 0)
	for end < len(text) && utf8.FullRuneInString(text[end:]) {
		end++
	}
	e.rest = text[end:]
	if _, err := io.WriteString(e.to, script.Escaped(text[:end])); err != nil {
		return 0, err
	}
	return len(more), nil
}
