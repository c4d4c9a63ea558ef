package cli

import (
	"fmt"
	"io"
	"os"
	"time"

	"glassraft/core/script"
)

// ProgressLine is a status line on a terminal, which each update overwrites.
type ProgressLine struct {
	name     string
	terminal io.Writer // where the line is written; nil if the output is not a terminal
	shownAt  time.Time // when the line was last written; zero if no line is on screen
	width    int       // length of the longest line so far, which the next update must cover
}

// NewProgressLine returns a status line that prints nothing unless to is a terminal.
func NewProgressLine(name string, to io.Writer) *ProgressLine {
	p := &ProgressLine{name: script.Escaped(name)}
	if e, ok := to.(*escapingWriter); ok {
		to = e.dst // Bypass the escaping, because overwriting the line needs control characters.
	}
	if file, ok := to.(*os.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
			p.terminal = to
		}
	}
	return p
}

// ShowEventCount shows the number of events so far. It is called before each command and after each event.
func (p *ProgressLine) ShowEventCount(events int) {
	const each = 5000 // looking at the clock after every event would slow the run down
	if events > 0 && events%each == 0 {
		p.Update("%d events", events)
	}
}

// Update overwrites the line, at most ten times a second.
func (p *ProgressLine) Update(format string, args ...any) {
	const every = 100 * time.Millisecond
	if p.terminal == nil || time.Since(p.shownAt) < every {
		return
	}
	p.shownAt = time.Now()
	line := p.name + ": " + fmt.Sprintf(format, args...)
	fmt.Fprintf(p.terminal, "\r%-*s", p.width, line)
	p.width = max(p.width, len(line))
}

// Clear removes the line from the screen, with the ^C that a terminal echoes after it. It writes spaces, because the
// classic Windows console prints escape codes as text.
func (p *ProgressLine) Clear() {
	if !p.shownAt.IsZero() {
		fmt.Fprintf(p.terminal, "\r%*s\r", p.width+len("^C"), "")
		p.shownAt, p.width = time.Time{}, 0
	}
}
