package main

import (
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

// example is a sample command line for the help, without the program's name.
type example struct{ command, description string }

func printHelp(w io.Writer) {
	fmt.Fprintf(w, "Glassraft shows the real etcd/raft library at work.\n\nusage: %s SUBCOMMAND [flags]\n\n", programName())
	for _, s := range subcommands {
		fmt.Fprintf(w, "  %-8s %s\n", s.name, s.summary)
	}
	fmt.Fprintf(w, "\n%s help SUBCOMMAND shows examples and flags.\n", programName())
}

func (s subcommand) printUsage(w io.Writer, flags *flag.FlagSet) {
	var b strings.Builder
	fmt.Fprintf(&b, "glassraft %s: %s\n\nusage: %s %s\n\nExamples:\n", s.name, s.summary, programName(),
		strings.TrimSpace(s.name+" [flags] "+s.arguments))
	for _, e := range s.examples {
		fmt.Fprintf(&b, "  glassraft %s\n      %s\n", e.command, e.description)
	}
	for i, f := range s.orderedFlags(flags) {
		if i == 0 {
			b.WriteString("\nFlags:\n")
		}
		value, usage := flag.UnquoteUsage(f)
		if !slices.Contains([]string{"", "0", "false"}, f.DefValue) {
			usage += " (default " + f.DefValue + ")"
		}
		fmt.Fprintf(&b, "  -%s\n      %s\n", strings.TrimSpace(f.Name+" "+value), usage)
	}
	if s.details != "" {
		b.WriteString("\n" + s.details)
	}
	fmt.Fprint(w, wrapText(b.String()))
}

// orderedFlags returns the flags in the order of the help.
func (s subcommand) orderedFlags(flags *flag.FlagSet) []*flag.Flag {
	var list []*flag.Flag
	for _, name := range s.flagOrder {
		list = append(list, flags.Lookup(name))
	}
	flags.VisitAll(func(f *flag.Flag) {
		if !slices.Contains(s.flagOrder, f.Name) {
			list = append(list, f)
		}
	})
	return list
}

// columnsMax is the width of wrapped text.
const columnsMax = 100

// wrapText breaks long lines between words. The new lines are indented like the one that they continue.
func wrapText(text string) string {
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
			case column+1+width > columnsMax:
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
