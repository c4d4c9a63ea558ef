package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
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
	details   string // printed below the flags in the subcommand's help; may be empty
	// prepare declares the flags and returns the work to do once they are parsed.
	prepare func(flags *flag.FlagSet) work
}

// work does what the subcommand is for. Results go to stdout, progress and remarks to stderr. run prints the error
// unchanged after the subcommand's name.
type work func(ctx context.Context, args []string, stdout, stderr io.Writer) error

// subcommands is in the order of the help.
var subcommands = []subcommand{
	{name: "serve", summary: "serve the page on this machine", prepare: prepareServe},
	{name: "build", summary: "write the page into a folder that any web server can serve", prepare: prepareBuild},
	{name: "play", arguments: "FILE...", summary: "run scripts and print what each command did; - reads standard input", details: playDetails, prepare: preparePlay},
	{name: "find", arguments: "CONDITION...", summary: "look for a run in which a condition holds, and print the run as a script", details: findDetails, prepare: prepareFind},
	{name: "logs", arguments: "FILE...", summary: "explain what happened in an etcd cluster, from the logs of its members", details: logsDetails, prepare: prepareLogs},
	{name: "bench", summary: "measure the engine against the bare library, and the speed of find", prepare: prepareBench},
	{name: "version", summary: "print the versions of this program, the library and Go", prepare: prepareVersion},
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
	if len(args) == 0 {
		printHelp(stderr)
		return statusUsage
	}
	switch args[0] {
	case "help", "-h", "-help", "--help":
		printHelp(stdout)
		return statusOK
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

	err := flags.Parse(args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		s.printUsage(stdout, flags)
		return statusOK
	case err != nil:
		err = usageError("%v", err)
	case s.arguments == "" && flags.NArg() > 0:
		err = usageError("unexpected argument %q", flags.Arg(0))
	default:
		err = do(ctx, flags.Args(), stdout, stderr)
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

func (s subcommand) printUsage(w io.Writer, flags *flag.FlagSet) {
	fmt.Fprintf(w, "glassraft %s: %s\n\nusage: %s %s\n", s.name, s.summary, programName(),
		strings.TrimSpace(s.name+" [flags] "+s.arguments))
	flags.SetOutput(w)
	flags.PrintDefaults()
	if s.details != "" {
		fmt.Fprintf(w, "\n%s", s.details)
	}
}

func printHelp(w io.Writer) {
	fmt.Fprintf(w, "Glassraft shows the real etcd/raft library at work.\n\nusage: %s SUBCOMMAND [flags]\n\n", programName())
	for _, s := range subcommands {
		fmt.Fprintf(w, "  %-8s %s\n", s.name, s.summary)
	}
	fmt.Fprint(w, "\n-h after a subcommand shows its flags.\n")
}
