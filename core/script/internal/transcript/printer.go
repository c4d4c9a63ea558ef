package transcript

import (
	"fmt"
	"strings"

	"glassraft/core"
)

// Printer collects a command's output in rafttest's format: etcd/raft's log lines, and messages and Readys as etcd/raft
// describes them. Effects that only Glassraft has are printed in the format of core.AppendTrace.
type Printer struct {
	text      *strings.Builder
	explained *strings.Builder // the text including explanations; nil unless Explain was called
	// Level is the lowest level of etcd/raft's log lines that is printed.
	Level core.LogLevel
	// Quiet omits everything but what is printed with Write.
	Quiet bool
	// Interaction is set for interaction scripts. It omits output that rafttest doesn't print.
	Interaction bool
	// Brief is set during run commands. It omits messages and Readys.
	Brief     bool
	bytesLeft int  // the number of bytes that may still be printed
	full      bool // output was omitted because of the limit
}

// NewPrinter returns a printer that prints nothing until Start is called.
func NewPrinter(interaction bool) Printer {
	return Printer{text: &strings.Builder{}, Interaction: interaction}
}

// Start begins the output of a command, which is limited to bytesMax bytes. If the previous command panicked before
// Take, its output is discarded.
func (p *Printer) Start(bytesMax int) {
	p.Take()
	p.bytesLeft, p.full = bytesMax, false
}

// Full reports whether output of the current command was omitted because of the limit.
func (p *Printer) Full() bool { return p.full }

// Explain makes the printer keep a second copy of the output, to which WriteExplained adds explanations of the events.
func (p *Printer) Explain() { p.explained = &strings.Builder{} }

// Explains reports whether Explain was called.
func (p *Printer) Explains() bool { return p.explained != nil }

// WriteExplained adds text only to the output that includes explanations.
func (p *Printer) WriteExplained(text string) {
	if p.explained != nil {
		p.explained.WriteString(text)
	}
}

// Printf prints a formatted text, unless the printer is quiet.
func (p *Printer) Printf(format string, args ...any) {
	if !p.Quiet {
		p.Write(fmt.Sprintf(format, args...))
	}
}

// Write prints a text at every log level, either completely or not at all.
func (p *Printer) Write(text string) {
	if p.fits(len(text)) {
		p.text.WriteString(text)
		p.bytesLeft -= len(text)
		p.WriteExplained(text)
	}
}

// fits reports whether the given number of bytes is within the limit. After it has returned false once,
// it always does.
func (p *Printer) fits(bytes int) bool {
	p.full = p.full || bytes > p.bytesLeft
	return !p.full
}

// Take returns the printed text, without and with explanations, and clears it.
func (p *Printer) Take() (text, withExplanations string) {
	text = p.text.String()
	p.text.Reset()
	if p.explained != nil {
		withExplanations = p.explained.String()
		p.explained.Reset()
	}
	return text, withExplanations
}

// Indented indents everything that print prints by two spaces.
func (p *Printer) Indented(print func() error) error {
	outer, withExplanations := p.text, p.explained
	p.text = &strings.Builder{}
	if withExplanations != nil {
		p.explained = &strings.Builder{}
	}
	err := print()
	inner, innerExplained := p.Take()
	p.text, p.explained = outer, withExplanations
	inner = indent(inner)
	spaces := 2 * strings.Count(inner, "\n")
	if inner != "" && (p.full || p.fits(spaces)) {
		p.bytesLeft -= spaces
		outer.WriteString(inner)
	}
	p.WriteExplained(indent(innerExplained))
	return err
}

// indent indents each line of a text by two spaces.
func indent(text string) string {
	if text == "" {
		return ""
	}
	return "  " + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n  ") + "\n"
}
