package script

import (
	"regexp"
	"strings"

	"glassraft/core/script/internal/textfile"
)

// StrayComment is a line of a command that looks as if it had a comment, although its # is ordinary text. Students see
// such text, whereas comments are left out of their copy.
type StrayComment struct {
	Line int    // from 1
	Text string // the whole line, without surrounding spaces
}

// strayComment matches a # that is followed by text, unless the text begins directly with a digit ("#2"). It doesn't
// match a # in quotes, inside a word or an address ("logs.md#causes"), or after a single letter ("C#").
var strayComment = regexp.MustCompile(`(^|[^\w/"'“‘])[#＃](\s+\S|[^\s\pN])|\w[\w"'][#＃]\s+\S`)

// StrayComments returns the lines that look as if they had a comment, in order. It skips blocks of moves, such as a
// solution, because students don't get them.
func (f *File) StrayComments() (list []StrayComment) {
	for _, c := range f.Commands {
		if _, isMoves := c.Action.(Moves); isMoves {
			continue
		}
		for i := c.Line - 1; i < c.end; i++ {
			if !strings.ContainsAny(f.lines[i], "#＃") || f.IsComment(i) {
				continue
			}
			if text := strings.TrimSpace(textfile.NormaliseSpaces(f.lines[i])); strayComment.MatchString(text) {
				list = append(list, StrayComment{Line: i + 1, Text: text})
			}
		}
	}
	return list
}
