package main

import (
	"context"
	"flag"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

// receivedArguments returns the arguments that a command line passes to its subcommand, without doing the subcommand's work.
func receivedArguments(t *testing.T, line string, onWindows bool) string {
	t.Helper()
	words := strings.Fields(line)
	s, _ := program.Lookup(words[0])
	var received []string
	declareFlags := s.Prepare
	s.Prepare = func(flags *flag.FlagSet) cli.RunFunc {
		declareFlags(flags)
		return func(_ context.Context, args []string, _, _ io.Writer) error {
			received = args
			return nil
		}
	}
	p := cli.Program{Subcommands: []cli.Subcommand{s}, ExpandsWildcards: onWindows}
	require.Equal(t, cli.StatusOK, p.Run(t.Context(), words, io.Discard, io.Discard))
	return strings.Join(received, " ")
}

func TestWildcardsInFileArgumentsAreExpandedOnWindows(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("Week3", 0o700))
	for _, name := range []string{"a.log", "b.log", "[a].txt", "a.txt", "x?", "xy", "Week3/BOB.TXT", "Week3/Émile.txt"} {
		require.NoError(t, os.WriteFile(name, nil, 0o600))
	}
	for line, want := range map[string]string{
		"logs *.log - a.txt":         "a.log b.log - a.txt",
		"play ?.log":                 "a.log b.log",
		"grade *.log":                "a.log b.log",
		"find -merge *.log":          "a.log b.log",
		"logs [a].*":                 "[a].txt",
		"grade Week3/*.txt":          "Week3/BOB.TXT Week3/Émile.txt",
		"grade week?/é*":             "Week3/Émile.txt",
		"grade */bob.txt":            "Week3/BOB.TXT",
		"logs x?":                    "x?",
		"logs *.gz":                  "*.gz",
		"grade index.html?lang=zh#a": "index.html?lang=zh#a",
		"find *.log":                 "*.log",
		"given *":                    "*",
		"play -language *":           "*",
	} {
		require.Equal(t, want, receivedArguments(t, line, true), line)
	}
	require.Equal(t, "*.log", receivedArguments(t, "logs *.log", false))
}
