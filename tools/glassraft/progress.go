package main

import (
	"fmt"
	"io"
	"os"
	"time"

	"glassraft/core/script"
)

// progress shows on a terminal how far a long run has come. It overwrites its one line.
type progress struct {
	name  string
	to    io.Writer // nil if it is not a terminal
	shown time.Time // when the line was last written; zero if there is none
	width int       // of the line
}

// newProgress returns a progress that prints nothing unless to is a terminal.
func newProgress(name string, to io.Writer) *progress {
	p := &progress{name: script.Escaped(name)}
	if e, ok := to.(*escaper); ok {
		to = e.to // The line is overwritten with control characters of our own.
	}
	if file, ok := to.(*os.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
			p.to = to
		}
	}
	return p
}

// event is called before each command and after each event.
func (p *progress) event(events int) {
	const each = 5000 // looking at the clock after every event would slow the run down
	if events > 0 && events%each == 0 {
		p.tell("%d events", events)
	}
}

// tell writes the line again, unless it has just done so.
func (p *progress) tell(format string, args ...any) {
	const every = 100 * time.Millisecond
	if p.to == nil || time.Since(p.shown) < every {
		return
	}
	p.shown = time.Now()
	line := p.name + ": " + fmt.Sprintf(format, args...)
	fmt.Fprintf(p.to, "\r%-*s", p.width, line)
	p.width = len(line)
}

// end clears the line.
func (p *progress) end() {
	if !p.shown.IsZero() {
		fmt.Fprint(p.to, "\r\x1b[K")
		p.shown = time.Time{}
	}
}
