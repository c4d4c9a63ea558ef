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

// subcommand describes a subcommand: its help and how to run it.
type subcommand struct {
	name      string
	arguments string // the positional arguments as the usage line shows them; empty if the subcommand takes none
	summary   string // a one-line description for the help, without a full stop
	examples  []example
	flagOrder []string // the flags that the help lists first; the others follow in alphabetical order
	details   string   // printed below the flags in the subcommand's help; may be empty
	// runsUntilSignal is true if a signal is the normal way to end the subcommand.
	runsUntilSignal bool
	// prepare declares the flags and returns the function to call once they are parsed.
	prepare func(flags *flag.FlagSet) runFunc
}

// statusAfterSignal returns the exit status for a subcommand that a signal has ended.
func (s subcommand) statusAfterSignal() int {
	if s.runsUntilSignal {
		return statusOK
	}
	return statusInterrupted
}

// runFunc is the body of a subcommand. It writes results to stdout, and progress and warnings to stderr. The caller prints
// the returned error after the subcommand's name.
type runFunc func(ctx context.Context, args []string, stdout, stderr io.Writer) error

// subcommands lists all subcommands, in the order in which the help shows them.
var subcommands = []subcommand{
	{
		name: "serve", summary: "serve the page on this machine", prepare: prepareServe, flagOrder: []string{"open"},
		examples: []example{{"serve -open", "open the page in your browser"}}, runsUntilSignal: true,
	},
	{
		name: "build", summary: "write the page into a folder that any web server can serve", prepare: prepareBuild, flagOrder: []string{"o", "single"},
		examples: []example{{"build -o dist", "write the site into the folder dist"}, {"build -single glassraft.html", "write one file that opens without a server"}},
	},
	{
		name: "play", arguments: "FILE...", summary: "run scripts and print what each command did; - reads standard input", prepare: preparePlay,
		examples: playExamples, flagOrder: []string{"why", "read", "rewrite", "language", "lesson", "words"}, details: playDetails,
	},
	{
		name: "find", arguments: "CONDITION...", summary: "look for a run in which a condition holds, and print the run as a script", prepare: prepareFind,
		examples: findExamples, flagOrder: findFlagOrder, details: findDetails,
	},
	{
		name: "grade", arguments: "RESULT...", summary: "check the results of challenges that students have handed in, and print a table", prepare: prepareGrade,
		examples: gradeExamples, flagOrder: []string{"challenge", "csv", "o"}, details: gradeDetails,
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

func lookupSubcommand(name string) (s subcommand, found bool) {
	i := slices.IndexFunc(subcommands, func(s subcommand) bool { return s.name == name })
	if i < 0 {
		return subcommand{}, false
	}
	return subcommands[i], true
}

// errUsage marks errors in the command line or an input file, as opposed to failed work.
var errUsage = errors.New("bad usage")

// errInterrupted means that a signal ended the work.
var errInterrupted = errors.New("interrupted")

// errReported leads to exit status 1 without a message, because everything has been printed.
var errReported = errors.New("already reported")

// usageError returns an error that leads to exit status 2.
func usageError(format string, args ...any) error {
	return &badUsageError{fmt.Sprintf(format, args...)}
}

type badUsageError struct{ text string }

func (e *badUsageError) Error() string { return e.text }
func (e *badUsageError) Unwrap() error { return errUsage }

// run executes the command line until the work is done or ctx is cancelled, and returns the exit status.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	stdout, stderr = &escapingWriter{dst: stdout}, &escapingWriter{dst: stderr}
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
	case errors.Is(err, errReported):
		return statusFailed
	case errors.Is(err, errInterrupted):
		status := s.statusAfterSignal()
		if status != statusOK {
			fmt.Fprintf(stderr, "glassraft %s: %v\n", s.name, err)
		}
		return status
	case errors.Is(err, errUsage):
		fmt.Fprintf(stderr, "glassraft %s: %v; -h shows the usage\n", s.name, err)
		return statusUsage
	case err != nil:
		fmt.Fprintf(stderr, "glassraft %s: %v\n", s.name, err)
		return statusFailed
	}
	return statusOK
}

// parseFlags parses flags anywhere in args and returns the positional arguments. Everything after -- is positional. After
// the first positional argument, the name of an existing file is positional even if it begins with a dash.
func parseFlags(flags *flag.FlagSet, args []string) (others []string, err error) {
	for len(args) > 0 {
		next := args[0]
		if next == "--" {
			return append(others, args[1:]...), nil
		}
		if next == stdinArgument || !strings.HasPrefix(next, "-") || len(others) > 0 && fileExists(next) {
			others, args = append(others, next), args[1:]
			continue
		}
		words := 1
		if f := flags.Lookup(strings.TrimLeft(next, "-")); f != nil && !isBoolFlag(f) {
			words = min(2, len(args))
		}
		if err := flags.Parse(args[:words]); err != nil {
			return nil, err
		}
		args = args[words:]
	}
	return others, nil
}

// isBoolFlag reports whether a flag takes no value.
func isBoolFlag(f *flag.Flag) bool {
	value, is := f.Value.(interface{ IsBoolFlag() bool })
	return is && value.IsBoolFlag()
}

func fileExists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}
