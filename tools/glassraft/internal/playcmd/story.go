package playcmd

import (
	"cmp"
	"io"
	"strings"

	"glassraft/core/check"
	"glassraft/core/history"
)

// printStory prints the story of a script's run, for -story. A script that uses the verb again has two runs.
func (p playCommand) printStory(h *history.History) error {
	var stories []string
	for _, first := range h.Children(history.Start) {
		if err := h.Seek(h.End(first)); err != nil {
			return err
		}
		s := h.Story(h.At())
		if found := h.Observer().(*check.Checker).Judge().Violations; len(found) > 0 {
			s = s.With(found[0], h.Time(h.Line()[found[0].Event-1]))
		}
		stories = append(stories, s.String())
	}
	_, err := io.WriteString(p.stdout, cmp.Or(strings.Join(stories, "\n"), "Nothing has happened that matters.\n"))
	return err
}
