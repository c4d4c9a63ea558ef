package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"glassraft/core/script"
)

// Exit statuses.
const (
	statusOK          = 0
	statusFailed      = 1   // The input was understood, but the work failed.
	statusUsage       = 2   // The command line or an input file could not be understood.
	statusInterrupted = 130 // A signal ended the work early; shells report SIGINT in the same way.
)

// subcommand is one row of the table of subcommands.
type subcommand struct {
	name      string
	arguments string // For the usage line. If it is empty, no arguments may follow the flags.
	summary   string // one line, without a full stop
	examples  []example
	first     []string // the flags that the help lists first; the others follow in alphabetical order
	details   string   // printed below the flags in the subcommand's help; may be empty
	// prepare declares the flags and returns the work to do once they are parsed.
	prepare func(flags *flag.FlagSet) work
}

// work does what the subcommand is for. Results go to stdout, progress and remarks to stderr. run prints the error
// unchanged after the subcommand's name.
type work func(ctx context.Context, args []string, stdout, stderr io.Writer) error

// subcommands is in the order of the help.
var subcommands = []subcommand{
	{
		name: "serve", summary: "serve the page on this machine", prepare: prepareServe, first: []string{"open"},
		examples: []example{{"serve -open", "open the page in your browser"}},
	},
	{
		name: "build", summary: "write the page into a folder that any web server can serve", prepare: prepareBuild, first: []string{"o", "single"},
		examples: []example{{"build -o dist", "write the site into the folder dist"}, {"build -single glassraft.html", "write one file that opens without a server"}},
	},
	{
		name: "play", arguments: "FILE...", summary: "run scripts and print what each command did; - reads standard input", prepare: preparePlay,
		examples: playExamples, first: []string{"why", "read", "rewrite", "language", "lesson", "words"}, details: playDetails,
	},
	{
		name: "find", arguments: "CONDITION...", summary: "look for a run in which a condition holds, and print the run as a script", prepare: prepareFind,
		examples: findExamples, first: findFlags, details: findDetails,
	},
	{
		name: "logs", arguments: "FILE...", summary: "explain what happened in an etcd cluster, from the logs of its members", prepare: prepareLogs,
		examples: logsExamples, details: logsDetails,
	},
	{
		name: "bench", summary: "measure the engine against the bare library, and the speed of find", prepare: prepareBench,
		examples: []example{{"bench", "measure the engine; this takes a few minutes"}, {"bench -figure16", "measure how long elections take"}},
	},
	{
		name: "version", summary: "print the versions of this program, the library and Go", prepare: prepareVersion,
		examples: []example{{"version", "print what a bug report should include"}},
	},
}

// errUsage marks errors in the command line or an input file, as opposed to failed work.
var errUsage = errors.New("bad usage")

// errInterrupted means that a signal ended the work.
var errInterrupted = errors.New("interrupted")

// errSaid leads to exit status 1 without a message, because everything has been printed.
var errSaid = errors.New("already reported")

// usageError returns an error that leads to exit status 2.
func usageError(format string, args ...any) error {
	return &wrongUsage{fmt.Sprintf(format, args...)}
}

type wrongUsage struct{ text string }

func (e *wrongUsage) Error() string { return e.text }
func (e *wrongUsage) Unwrap() error { return errUsage }

// run executes the command line until the work is done or ctx is cancelled, and returns the exit status.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	stdout, stderr = &escaper{to: stdout}, &escaper{to: stderr}
	if len(args) == 0 {
		printHelp(stderr)
		return statusUsage
	}
	switch args[0] {
	case "help", "-h", "-help", "--help":
		if len(args) == 1 || !slices.ContainsFunc(subcommands, func(s subcommand) bool { return s.name == args[1] }) {
			printHelp(stdout)
			return statusOK
		}
		args = []string{args[1], "-h"}
	case "-version", "--version":
		args = append([]string{"version"}, args[1:]...)
	}
	var names []string
	for _, candidate := range subcommands {
		if candidate.name == args[0] {
			return candidate.run(ctx, args[1:], stdout, stderr)
		}
		names = append(names, candidate.name)
	}
	suggestion := ""
	if nearest, found := script.Nearest(strings.ToLower(args[0]), names); found {
		suggestion = fmt.Sprintf(" (did you mean %s?)", nearest)
	}
	fmt.Fprintf(stderr, "glassraft: unknown subcommand %q%s; %s help lists them\n", args[0], suggestion, programName())
	return statusUsage
}

func (s subcommand) run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	flags := flag.NewFlagSet(s.name, flag.ContinueOnError)
	flags.SetOutput(io.Discard) // Otherwise the flag package would print the usage with each error.
	do := s.prepare(flags)

	args, err := parseFlags(flags, args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		s.printUsage(stdout, flags)
		return statusOK
	case err != nil:
		err = usageError("%v", err)
	case s.arguments == "" && len(args) > 0:
		err = usageError("unexpected argument %q", args[0])
	default:
		err = do(ctx, args, stdout, stderr)
	}
	if err != nil && ctx.Err() != nil && !errors.Is(err, errInterrupted) {
		err = errInterrupted // Whatever failed, such as a child process, did so because of the signal.
	}
	switch {
	case errors.Is(err, errSaid):
		return statusFailed
	case errors.Is(err, errInterrupted):
		fmt.Fprintf(stderr, "glassraft %s: %v\n", s.name, err)
		return statusInterrupted
	case errors.Is(err, errUsage):
		fmt.Fprintf(stderr, "glassraft %s: %v; -h shows the usage\n", s.name, err)
		return statusUsage
	case err != nil:
		fmt.Fprintf(stderr, "glassraft %s: %v\n", s.name, err)
		return statusFailed
	}
	return statusOK
}

// parseFlags parses flags before, between and after the other arguments, and returns those. Everything after -- is such
// an argument. After the first one, so is the name of an existing file, even if it begins with a dash.
func parseFlags(flags *flag.FlagSet, args []string) (others []string, err error) {
	for len(args) > 0 {
		next := args[0]
		if next == "--" {
			return append(others, args[1:]...), nil
		}
		if next == standardInput || !strings.HasPrefix(next, "-") || len(others) > 0 && exists(next) {
			others, args = append(others, next), args[1:]
			continue
		}
		words := 1
		if f := flags.Lookup(strings.TrimLeft(next, "-")); f != nil && !isSwitch(f) {
			words = min(2, len(args))
		}
		if err := flags.Parse(args[:words]); err != nil {
			return nil, err
		}
		args = args[words:]
	}
	return others, nil
}

// isSwitch reports whether a flag takes no value.
func isSwitch(f *flag.Flag) bool {
	value, is := f.Value.(interface{ IsBoolFlag() bool })
	return is && value.IsBoolFlag()
}

func exists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}
