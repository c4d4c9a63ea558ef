package script

import (
	"slices"
	"strings"
)

// IsIndentedComment reports whether a line is a comment even inside a command that has indented lines, such as say. It
// needs a space after its #, unless nothing follows, because narration may begin with "#2".
func IsIndentedComment(line string) bool { return isIndented(line) && beginsComment(line) }

func beginsComment(line string) bool {
	words := strings.Fields(line)
	return len(words) > 0 && words[0] == "#"
}

// parseCommented is like parseCommand, but skips the comments among indented continuation lines. It returns their indexes
// in more.
func (p parser) parseCommented(verb Verb, line string, more []string) (Action, []int, error) {
	var own []string
	var comments []int
	for i, next := range more {
		if verb.continuation == continuationIndented && beginsComment(next) {
			comments = append(comments, i)
		} else {
			own = append(own, next)
		}
	}
	action, err := p.parseCommand(verb, line, own)
	if err != nil && comments != nil {
		// Up to release 1.6, such lines were text, so a stored challenge may have a goal's condition on one.
		if action, err := p.parseCommand(verb, line, more); err == nil {
			return action, nil, nil
		}
	}
	return action, comments, err
}

// addComment adds the i-th line to the comment of the command that is being read, or else of the next one.
func (p *fileParser) addComment(i int) {
	p.comment.WriteString(p.line(i) + "\n")
	p.file.commentLines = append(p.file.commentLines, i)
}

// HasComments reports whether the script has a comment.
func (f *File) HasComments() bool { return len(f.commentLines) > 0 }

// IsComment reports whether a line of Text is a comment. Lines are numbered from 0, as in Span.
func (f *File) IsComment(line int) bool {
	_, is := slices.BinarySearch(f.commentLines, line)
	return is
}
