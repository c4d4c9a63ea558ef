package player

import (
	"slices"
	"strings"
	"unicode"

	"glassraft/core/script"
)

// SharedText returns the script for students: Text without its comments, which are the author's notes.
func (p *Model) SharedText() string {
	var b strings.Builder
	lines, at := strings.SplitAfter(p.Text(), "\n"), 0
	// copyBetween copies the lines between two commands. Inside a command, a line that starts with # is text.
	copyBetween := func(end int) (hadComment bool) {
		for _, line := range lines[at:end] {
			before, _, hasMark := strings.Cut(line, "#")
			if hasMark && !strings.ContainsFunc(before, unicode.IsLetter) {
				hadComment = true
				continue
			}
			b.WriteString(line)
		}
		return hadComment
	}
	for i := range p.file.Commands {
		first, _, end := p.file.Span(i)
		if copyBetween(first) && strings.IndexFunc(lines[first], unicode.IsLetter) > 0 {
			b.WriteString("\n") // Without the comment, an indented command would continue the one above.
		}
		b.WriteString(strings.Join(lines[first:end], ""))
		at = end
	}
	copyBetween(len(lines))
	return b.String()
}

// HasComments reports whether SharedText leaves anything out.
func (p *Model) HasComments() bool {
	return p.file.Closing != "" || slices.ContainsFunc(p.file.Commands, func(c script.Command) bool { return c.Comment != "" })
}
