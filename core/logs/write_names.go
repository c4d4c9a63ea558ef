package logs

import (
	"cmp"
	"strings"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/quote"
)

// memberName returns the name of a member, or else its id. It returns "" if the report has neither, or may not show the id.
func (w *reportWriter) memberName(id fact.ID) string {
	switch m := w.byID[id]; {
	case m != nil:
		return m.name
	case id == 0 || w.options.Anonymous:
		return ""
	}
	return w.formatID(id)
}

// writerName says who wrote a line, even if no line has that member's id. It returns "" if there is only one writer, without a name.
func (w *reportWriter) writerName(f *fact.Fact) string {
	if m := w.writerOf(f); m != nil {
		return m.name
	}
	s := w.reader.streams[f.Stream]
	name := s.writer
	if named := s.latest[fact.Named]; named != nil && !s.mixed {
		name, _, _ = strings.Cut(named.Text, "\n")
	}
	switch {
	case name != "default" && name != "" && isName(name) && !w.options.Anonymous:
		return name
	case len(w.files) > 1:
		return "the member that wrote " + quote.File(w.files[s.file])
	}
	return ""
}

// addressOf returns the host and port at which the others reach a member. It returns "" if the report lacks it, or may not show it.
func (w *reportWriter) addressOf(m *member) string {
	if m == nil || w.options.Anonymous {
		return ""
	}
	return m.address
}

// subject names the writer of a line at the beginning of a sentence.
func (w *reportWriter) subject(f *fact.Fact) string {
	return w.placeholders([]*fact.Fact{f})("{member}")
}

// object names the writer of a line within a sentence.
func (w *reportWriter) object(f *fact.Fact) string { return cmp.Or(w.writerName(f), "this member") }
