package cli

import (
	"io"
	"sync"
	"unicode/utf8"

	"glassraft/core/script"
)

// escapingWriter writes control characters as escapes, such as \x1b, so that text from a script, a log or a file's name can't
// control the terminal. It does so for files and pipes, too: they often end on a terminal.
type escapingWriter struct {
	dst         io.Writer
	mu          sync.Mutex
	partialRune string // an incomplete UTF-8 sequence from the previous Write
}

func (e *escapingWriter) Write(more []byte) (int, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	text := e.partialRune + string(more)
	end := max(len(text)-utf8.UTFMax, 0)
	for end < len(text) && utf8.FullRuneInString(text[end:]) {
		end++
	}
	e.partialRune = text[end:]
	if _, err := io.WriteString(e.dst, script.Escaped(text[:end])); err != nil {
		return 0, err
	}
	return len(more), nil
}
