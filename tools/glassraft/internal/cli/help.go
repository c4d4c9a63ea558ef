package cli

import (
	"cmp"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

// Example is a sample command line for the help, without the program's name.
type Example struct{ Command, Description string }

func (p Program) printHelp(w io.Writer) {
	fmt.Fprint(w, "Glassraft shows the real etcd/raft library at work.\n\nusage: glassraft SUBCOMMAND [flags]\n\n")
	for _, s := range p.Subcommands {
		fmt.Fprintf(w, "  %-10s %s\n", s.Name, s.Summary)
	}
	fmt.Fprint(w, "\nglassraft help SUBCOMMAND shows examples and flags. The manual is in the web app: Menu > Manual.\n")
}

func (s Subcommand) printUsage(w io.Writer, flags *flag.FlagSet) {
	var b strings.Builder
	fmt.Fprintf(&b, "glassraft %s: %s\n\nusage: glassraft %s\n\nExamples:\n", s.Name, s.Summary,
		strings.TrimSpace(s.Name+" [flags] "+s.Arguments))
	for _, e := range s.Examples {
		fmt.Fprintf(&b, "  glassraft %s\n      %s\n", e.Command, e.Description)
	}
	for _, group := range s.flagGroups(flags) {
		fmt.Fprintf(&b, "\n%s:\n", cmp.Or(group.Title, "Flags"))
		for _, name := range group.Names {
			b.WriteString(describeFlag(flags.Lookup(name)))
		}
	}
	if s.Details != "" {
		for paragraph := range strings.SplitSeq(strings.TrimSpace(s.Details), "\n\n") {
			fmt.Fprintf(&b, "\n%s\n", strings.ReplaceAll(paragraph, "\n", " "))
		}
	}
	fmt.Fprint(w, WrapText(b.String()))
}

func describeFlag(f *flag.Flag) string {
	value, usage := flag.UnquoteUsage(f)
	if !slices.Contains([]string{"", "0", "false"}, f.DefValue) {
		usage += " (default " + f.DefValue + ")"
	}
	return fmt.Sprintf("  -%s\n      %s\n", strings.TrimSpace(f.Name+" "+value), usage)
}

// flagGroups returns all flags in the order of the help. Those that are in no group come last.
func (s Subcommand) flagGroups(flags *flag.FlagSet) []FlagGroup {
	groups := slices.Clone(s.FlagGroups)
	var others []string
	flags.VisitAll(func(f *flag.Flag) {
		if slices.ContainsFunc(groups, func(g FlagGroup) bool { return slices.Contains(g.Names, f.Name) }) {
			return
		}
		others = append(others, f.Name)
	})
	switch last := len(groups) - 1; {
	case len(others) == 0:
	case last < 0:
		groups = append(groups, FlagGroup{Names: others})
	case groups[last].Title == "":
		groups[last].Names = slices.Concat(groups[last].Names, others)
	default:
		groups = append(groups, FlagGroup{Title: "Other flags", Names: others})
	}
	return groups
}

// ColumnsMax is the width of wrapped text.
const ColumnsMax = 100

// WrapText breaks long lines between words. The new lines are indented like the one that they continue.
func WrapText(text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		words := strings.TrimLeft(line, " ")
		indent := line[:len(line)-len(words)]
		b.WriteString(indent)
		column := len(indent)
		for i, word := range strings.Split(words, " ") {
			width := utf8.RuneCountInString(strings.TrimSuffix(word, "\n"))
			switch {
			case i == 0:
			case column+1+width > ColumnsMax:
				b.WriteString("\n" + indent)
				column = len(indent)
			default:
				b.WriteString(" ")
				column++
			}
			b.WriteString(word)
			column += width
		}
	}
	return b.String()
}
