package script

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/syntax"
)

// Note is a warning for the author of a script.
type Note struct {
	Line int
	Text string
}

// Notes returns warnings about constant conditions (see Condition.Fixed), a break or a switch that can have no
// effect, duplicate step names, typographic quotes in a request, and a missing version line.
func (f *File) Notes() []Note {
	var notes []Note
	if text := f.Config.Options.IdleBreak(); text != "" {
		line := 0
		for line < len(f.lines)-1 && !strings.HasPrefix(strings.TrimSpace(f.lines[line]), configVerb) {
			line++
		}
		notes = append(notes, Note{line + 1, text})
	}
	stated := func(c Command) bool { return c.Expected != nil } // etcd/raft's own scripts always have expected outputs
	if f.Interaction && f.hasGlassraftVerbs() && !slices.ContainsFunc(f.Commands, stated) {
		notes = append(notes, Note{1, WithoutVersion})
	}
	names, step := f.StepNames(), 0
	named := map[string]bool{} // the names of the steps so far
	for i := range f.Commands {
		action := f.Commands[i].Action
		if a, is := action.(OfLeader); is {
			action, _ = parser{leader: 1}.parseText(a.Command) // which node leads doesn't matter for the warnings
		}
		if do, is := action.(Do); is && !f.Interaction {
			p, _ := do.Event.(core.Propose)
			at := strings.IndexAny(p.Request, syntax.TypographicQuotes)
			if at >= 0 && !strings.Contains(p.Request, `"`) {
				quote, _ := utf8.DecodeRuneInString(p.Request[at:])
				notes = append(notes, Note{f.Commands[i].Line, fmt.Sprintf("%c (U+%04X) is a part of the request (a quote is a plain \")", quote, quote)})
			}
		}
		if do, is := action.(Do); is && f.Config.Options.Without != 0 {
			if add, _ := do.Event.(core.AddNodes); add.Options != nil && add.Options.Without == 0 {
				notes = append(notes, Note{f.Commands[i].Line, "these nodes have every rule: with options of their own, they ignore without= in the config line"})
			}
		}
		for _, c := range f.Commands[i].conditions() {
			for _, text := range c.Fixed() {
				notes = append(notes, Note{f.Commands[i].Line, text})
			}
		}
		if Speaks(f.Commands[i].Action) {
			if named[names[step]] {
				notes = append(notes, Note{f.Commands[i].Line, fmt.Sprintf("another step is called %q, too: links lead to the first one", names[step])})
			}
			named[names[step]] = true
			step++
		}
	}
	return notes
}

// States reports whether the script has an assertion: an expected output or a condition.
func (f *File) States() bool {
	return slices.ContainsFunc(f.Commands, func(c Command) bool {
		return c.Expected != nil || slices.ContainsFunc(c.conditions(), Condition.Stated)
	})
}

// conditions returns the conditions that a command checks.
func (c *Command) conditions() []Condition {
	switch a := c.Action.(type) {
	case Expect:
		return []Condition{a.Condition}
	case Reach:
		return []Condition{a.Condition}
	case RunUntil:
		return []Condition{a.Condition}
	case Ask:
		var list []Condition
		for _, choice := range a.Choices {
			list = append(list, choice.So)
		}
		return list
	}
	return nil
}

// Unasked returns the current safety violations if none of the script's conditions checks for violations,
// so that they would go unnoticed. Otherwise it returns nil.
func (r *Runner) Unasked() []check.Violation {
	for i := range r.file.Commands {
		for _, c := range r.file.Commands[i].conditions() {
			if c.AboutSafety() {
				return nil
			}
		}
	}
	s := r.situation()
	if s.Linearizable == nil {
		return s.Violations
	}
	return slices.Concat(s.Violations, s.Linearizable().Violations)
}
