package player

import (
	"strings"
	"unicode"

	"glassraft/core/script"
)

// SharedText returns the script for students: Text without its comments, which are the author's notes.
func (p *Model) SharedText() string {
	var b strings.Builder
	lines, at := strings.SplitAfter(p.Text(), "\n"), 0
	copyTo := func(end int) (hadComment bool) {
		for ; at < end; at++ {
			if p.file.IsComment(at) {
				hadComment = true
				continue
			}
			b.WriteString(lines[at])
		}
		return hadComment
	}
	for i := range p.file.Commands {
		first, _, end := p.file.Span(i)
		if copyTo(first) && strings.IndexFunc(lines[first], unicode.IsLetter) > 0 {
			b.WriteString("\n") // Without the comment, an indented command would continue the one above.
		}
		copyTo(end)
	}
	copyTo(len(lines))
	return b.String()
}

// Meanings returns the meanings with which the script is played.
func (p *Model) Meanings() script.Meanings { return p.file.Meanings }

// HasComments reports whether SharedText leaves anything out.
func (p *Model) HasComments() bool { return p.file.HasComments() }
