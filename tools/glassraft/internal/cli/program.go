package cli

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"glassraft/core/script"
)

// Program is a command with subcommands.
type Program struct {
	Subcommands      []Subcommand // in the order in which the help shows them
	ExpandsWildcards bool         // for Windows, whose shells leave wildcards to the program
}

// Lookup returns the subcommand with this name.
func (p Program) Lookup(name string) (s Subcommand, found bool) {
	i := slices.IndexFunc(p.Subcommands, func(s Subcommand) bool { return s.Name == name })
	if i < 0 {
		return Subcommand{}, false
	}
	return p.Subcommands[i], true
}

// Run executes the command line until the work is done or ctx is cancelled, and returns the exit status.
func (p Program) Run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	stdout, stderr = &escapingWriter{dst: stdout}, &escapingWriter{dst: stderr}
	if len(args) == 0 {
		p.printHelp(stderr)
		return StatusUsage
	}
	name, args := args[0], args[1:]
	switch name {
	case "help", "-h", "-help", "--help":
		if len(args) == 0 || !slices.Contains(p.names(), args[0]) {
			p.printHelp(stdout)
			return StatusOK
		}
		name, args = args[0], []string{"-h"}
	case "-version", "--version":
		name = "version"
	}
	if s, found := p.Lookup(name); found {
		return s.run(ctx, args, p.ExpandsWildcards, stdout, stderr)
	}
	suggestion := ""
	if nearest, found := script.Nearest(strings.ToLower(name), p.names()); found {
		suggestion = fmt.Sprintf(" (did you mean %s?)", nearest)
	}
	fmt.Fprintf(stderr, "glassraft: unknown subcommand %q%s; glassraft help lists them\n", name, suggestion)
	return StatusUsage
}

func (p Program) names() (list []string) {
	for _, s := range p.Subcommands {
		list = append(list, s.Name)
	}
	return list
}
