package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/internal/meanings"
	"glassraft/core/script/internal/textfile"
)

// Meanings selects the release whose meanings a script's commands and conditions have. The zero value is today's.
// A lesson, a challenge, a result or a link can ask for others with a Mark, so that it keeps its outcome.
type Meanings = meanings.Release

// The meanings that a script can have. docs/formats.md lists the differences.
const (
	MeaningsUnknown = meanings.Unknown // of a result or link without a mark; a script must get one of its Candidates
	Meanings16      = meanings.V16     // of release 1.6 and all earlier ones
	Meanings17      = meanings.V17
	Meanings18      = meanings.V18
	MeaningsToday   = meanings.Today
)

// AllMeanings returns the meanings of all releases, newest first.
func AllMeanings() []Meanings { return meanings.All() }

// ParseMeanings is the inverse of Meanings.String. With an error, it returns MeaningsToday.
func ParseMeanings(text string) (Meanings, error) { return meanings.Parse(text) }

// MarkPrefix begins a mark: the line that records a script's meanings, such as "meanings 1.8".
const MarkPrefix = markVerb + " "

const markVerb = "meanings"

// Mark returns the line that records some meanings, or "" for MeaningsUnknown.
func Mark(m Meanings) string {
	if m == MeaningsUnknown {
		return ""
	}
	return MarkPrefix + m.String() + "\n"
}

// WithMark returns a script, in UTF-8, with the Mark of m in place of any that it has. An interaction script can't
// have a mark, and gets none.
func WithMark(content string, m Meanings) string {
	text, _, _ := textfile.Decode(content)
	lines, versionLine := textfile.SplitLines(text), -1
	for i, line := range lines {
		line, _ = textfile.CutLineEnd(line)
		verb, _ := firstWord(textfile.NormaliseSpaces(line))
		if verb == versionVerb {
			versionLine = i
		} else if verb != "" && verb != configVerb && !strings.HasPrefix(verb, "#") {
			if verb == markVerb {
				lines = slices.Delete(lines, i, i+1)
			}
			break
		}
	}
	if versionLine < 0 {
		return text
	}
	return strings.Join(slices.Insert(lines, versionLine+1, Mark(m)), "")
}

// WithoutMark returns a script, in UTF-8, without its Mark.
func WithoutMark(content string) string { return WithMark(content, MeaningsUnknown) }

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
	isFirst := len(p.file.Commands) == 0 && len(p.settings) == 0 && p.file.markLine == 0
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

// checkMark returns an error if a plain script has a mark. Its author maintains it like a program, so it always has
// today's meanings.
func (f *File) checkMark() error {
	isForOthers := func(c Command) bool {
		_, isChallenge := c.Action.(Challenge)
		return isChallenge || Speaks(c.Action)
	}
	if f.markLine == 0 || f.Result() != nil || slices.ContainsFunc(f.Commands, isForOthers) {
		return nil
	}
	return LineError{f.markLine, errors.New(markVerb + ": only a lesson, a challenge or a result can have this line; remove it")}
}
