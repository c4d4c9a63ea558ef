package script

import (
	"slices"

	"glassraft/core/script/internal/textfile"
	"glassraft/core/script/internal/transcript"
)

// Escaped returns a text that is safe to print on a terminal. Control characters other than newlines and
// tabs become escapes such as \x1b, and so do bytes that are not UTF-8. A script's expected outputs may use
// the escaped form, too.
//
// Quoted strings in a script mean the same after escaping. So does valid JSON, because the control characters that JSON
// allows unescaped become \u escapes, which JSON understands.
func Escaped(text string) string { return transcript.Escape(text) }

// withQuotedControls returns a copy of the script in which arguments with control characters are quoted, so that Escaped
// doesn't change its meaning.
func (f *File) withQuotedControls() *File {
	quoted := *f
	quoted.lines = slices.Clone(f.lines)
	for _, c := range f.Commands {
		lines := quoted.lines[c.Line-1 : c.end]
		text := textfile.WithUnixNewlines(lines)
		if !f.Interaction && Escaped(text) != text {
			clear(lines)
			lines[0] = f.source(c)
			lines[len(lines)-1] += "\n"
		}
	}
	return &quoted
}
