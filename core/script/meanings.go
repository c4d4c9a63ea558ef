package script

import (
	"errors"
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/meanings"
)

// Meanings selects the release whose meanings a script's commands and conditions have. A script file has today's, which
// is the zero value, and can't ask for others. Those are for stored results and links, which must keep their outcome.
type Meanings = meanings.Release

// The meanings that a script can have. docs/formats.md lists the differences.
const (
	MeaningsUnknown = meanings.Unknown // of a result or link without a mark; a script must get one of its Candidates
	Meanings16      = meanings.V16     // of release 1.6 and all earlier ones
	Meanings17      = meanings.V17
	Meanings18      = meanings.V18
	MeaningsToday   = meanings.Today
)

// ParseMeanings is the inverse of Meanings.String. With an error, it returns MeaningsToday.
func ParseMeanings(text string) (Meanings, error) { return meanings.Parse(text) }

// MarkPrefix begins a mark: the line in which a result or a link records its meanings, such as "meanings 1.8".
const MarkPrefix = markVerb + " "

const markVerb = "meanings"

// Mark returns the line that records some meanings, or "" for MeaningsUnknown.
func Mark(m Meanings) string {
	if m == MeaningsUnknown {
		return ""
	}
	return MarkPrefix + m.String() + "\n"
}

// WithMark inserts a Mark into the text of a result, which must begin with its version line.
func WithMark(text string, m Meanings) string { return strings.Replace(text, "\n", "\n"+Mark(m), 1) }

// MarkedMeanings returns the meanings that the script's mark names, or MeaningsUnknown if it has none.
func (f *File) MarkedMeanings() Meanings {
	if f.markLine == 0 {
		return MeaningsUnknown
	}
	return f.Meanings
}

// Result returns the script's first result command, or nil.
func (f *File) Result() *Moves {
	for _, c := range f.Commands {
		if moves, is := c.Action.(Moves); is && moves.Verb == "result" {
			return &moves
		}
	}
	return nil
}

// parseMark parses a mark, given its line number and the text after its verb.
func (p *fileParser) parseMark(line int, text string) error {
	isFirst := len(p.file.Commands) == 0 && p.file.Config == core.BaseConfig() && p.file.markLine == 0
	if !isFirst || text == "" {
		return errors.New(markVerb + ": this line must come directly below the first one, and name a release")
	}
	m, err := ParseMeanings(text)
	if err != nil {
		return fmt.Errorf("%s: %w", markVerb, err)
	}
	p.file.Meanings, p.file.markLine = m, line
	return nil
}

// checkMark returns an error if a script that isn't a result has a mark.
func (f *File) checkMark() error {
	if f.markLine > 0 && f.Result() == nil {
		return LineError{f.markLine, errors.New(markVerb + ": only a result can have this line, but the moves are missing; add them, or remove the line")}
	}
	return nil
}
