package main

import (
	"context"
	"flag"
	"io"
	"os"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/given"
	"glassraft/tools/glassraft/internal/cli"
)

var givenSubcommand = cli.Subcommand{
	Name:      "given",
	Arguments: "[LOGS]",
	Summary:   "construct a run that ends in the given Raft logs, or explain why there is none",
	Examples: []cli.Example{
		{Command: `given "1 2 / 1 2 / 1 3"`, Description: "print a run, which nodes can win the next election, and which entries are safe"},
		{Command: `given -nodes 5 "1 1 3 / 1 2"`, Description: "give the logs of only two nodes in a cluster of five"},
	},
	Details: givenDetails,
	Prepare: prepareGiven,
}

// givenDetails is printed below the flags in the help of given.
const givenDetails = `
LOGS lists the term of each entry in each node's log. Separate the logs with slashes or line breaks. Write - for an empty
log (if LOGS begins with it, put -- before LOGS), and _ for a missing entry. An entry can include its index or command, as in
[2:T1], (1,2) or [1:add]. You can give up to 9 logs of 40 entries each, with terms up to 99. If LOGS is omitted or is
just -, the logs are read from standard input.

It prints the run as a script, and the answers as comments. Another release may choose another run.

The exit status is 0 if the logs can exist, 1 if they can't, 2 for bad input, and 3 if the answer is unknown.
`

func prepareGiven(flags *flag.FlagSet) cli.RunFunc {
	nodes := flags.Int("nodes", 0, "the `number` of nodes; by default one for each log, and at least 3")
	return func(_ context.Context, args []string, stdout, _ io.Writer) error {
		text, err := readGivenLogs(args, os.Stdin)
		if err != nil {
			return err
		}
		question, err := given.Parse(text, *nodes)
		if err != nil {
			return cli.UsageError("%s", strings.TrimSuffix(err.Error(), "."))
		}
		answer, err := question.Answer(core.Defaults(), func() core.Observer { return check.New() })
		if err != nil {
			return err
		}
		if _, err := io.WriteString(stdout, question.Report(answer)); err != nil {
			return cli.UsageError("%v", err) // Status 1 would mean No.
		}
		switch answer.Verdict {
		case given.No:
			return cli.ErrReported
		case given.Unknown:
			return cli.ErrUndecided
		}
		return nil
	}
}

// readGivenLogs returns the argument, or else standard input, which Windows may have saved as UTF-16.
func readGivenLogs(args []string, stdin io.Reader) (string, error) {
	switch {
	case len(args) > 1:
		return "", cli.UsageError(`expected one argument, but found %d; put all logs in one pair of quotes, as in "1 2 / 1 3"`, len(args))
	case len(args) == 1 && args[0] != cli.StdinArgument:
		return args[0], nil
	}
	decoded := transform.NewReader(stdin, unicode.BOMOverride(transform.Nop))
	text, err := io.ReadAll(io.LimitReader(decoded, given.TextBytesMax+1))
	if err != nil {
		return "", cli.UsageError("%v", err)
	}
	return string(text), nil
}
