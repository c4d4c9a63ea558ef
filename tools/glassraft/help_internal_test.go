package main

import (
	"flag"
	"os"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

// printed runs a command line that must succeed, and returns its standard output.
func printed(t *testing.T, args ...string) string {
	t.Helper()
	var out, errs strings.Builder
	require.Equal(t, statusOK, run(t.Context(), args, &out, &errs), errs.String())
	return out.String()
}

func requireWrapped(t *testing.T, text string) {
	t.Helper()
	for line := range strings.SplitSeq(text, "\n") {
		require.LessOrEqual(t, utf8.RuneCountInString(line), columnsMax, line)
	}
}

func TestEverySubcommandHasHelpWithAnExample(t *testing.T) {
	t.Parallel()
	for _, s := range subcommands {
		help := printed(t, "help", s.name)
		require.Equal(t, printed(t, s.name, "-h"), help)
		require.Contains(t, help, "Examples:\n  glassraft "+s.name)
		require.NotRegexp(t, `(?m)^  -\S+ (uint|int|string|value)$`, help, "a flag's value needs a name")
		requireWrapped(t, help)
		for _, e := range s.examples {
			flags := flag.NewFlagSet(s.name, flag.ContinueOnError)
			s.prepare(flags)
			_, err := parseFlags(flags, strings.Fields(e.command)[1:])
			require.NoError(t, err, e.command)
		}
	}
	require.Contains(t, printed(t, "help", "play"), "Flags:\n  -why\n")
}

func TestFlagsMayFollowFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("-odd.txt", nil, 0o600))
	for _, row := range []struct{ args, others, flags string }{
		{"a -why", "a", "why=true"},
		{"a -o x - --why=false b", "a - b", "o=x why=false"},
		{"-o -- a", "a", "o=--"},
		{"a -- -why -o", "a -why -o", ""},
		{"a -odd.txt -o=x", "a -odd.txt", "o=x"},
	} {
		flags := flag.NewFlagSet("", flag.ContinueOnError)
		flags.Bool("why", false, "")
		flags.String("o", "", "")
		others, err := parseFlags(flags, strings.Fields(row.args))
		require.NoError(t, err, row.args)
		var set []string
		flags.Visit(func(f *flag.Flag) { set = append(set, f.Name+"="+f.Value.String()) })
		require.Equal(t, []string{row.others, row.flags}, []string{strings.Join(others, " "), strings.Join(set, " ")}, row.args)
	}
	require.Equal(t, printed(t, "play", "-why", "split-vote"), printed(t, "play", "split-vote", "-why"))
}

func TestPlayPrintsTopicsOfTheLanguage(t *testing.T) {
	t.Parallel()
	crash := printed(t, "play", "-language", "crash")
	require.True(t, strings.HasPrefix(crash, "  crash NODE"), crash)
	require.NotContains(t, crash, "\n\n")
	conditions := printed(t, "play", "-language", "Conditions")
	require.Contains(t, conditions, "\n  NODE.term: ")
	require.NotContains(t, conditions, "crash NODE")
	require.Contains(t, printed(t, "play", "-language", "config"), "prevote")
	require.Contains(t, printed(t, "play", "-language", "NODE.term"), "  NODE.term: ")
	require.Contains(t, printed(t, "play", "-language", "until"), "  run for TIME")
}

func TestPlayReadsALessonWithItsValues(t *testing.T) {
	t.Parallel()
	name := written(t, `glassraft 1
title One node
add-nodes 1 voters=(1)
say S1 is in
  term {S1.term}.
campaign 1
ask Is term {S1.term} its first?
  + yes
  - no
    why It began in term 0, not {S1.term}.
`)
	require.Equal(t, "# One node\n\nS1 is in term 0.\n\nIs term 1 its first?\n  + yes\n  - no\n    It began in term 0, not 1.\n", printed(t, "play", "-read", name))
	require.Regexp(t, `term 0\.\n\n    S1 .*candidate`, printed(t, "play", "-read", "-why", name))
	var errs strings.Builder
	wrong := written(t, "glassraft 1\nadd-nodes 1 voters=(1)\n----\nwrong\n")
	require.Equal(t, statusFailed, run(t.Context(), []string{"play", "-read", wrong}, &errs, &errs))
	require.Contains(t, errs.String(), ":2: the output differs")
	explained := printed(t, "play", "-read", "-why", "first-election")
	requireWrapped(t, explained)
	require.NotContains(t, explained, "INFO")
	require.NotContains(t, explained, "{")
}

func TestPlayNotesThatAnswersAreNotChecked(t *testing.T) {
	t.Parallel()
	var out, errs strings.Builder
	name := written(t, "glassraft 1\nconfig machine=appender\nadd-nodes 1 voters=(1)\nexpect safe\n")
	require.Equal(t, statusOK, run(t.Context(), []string{"play", name}, &out, &errs))
	require.Equal(t, name+": note: Linearizability is not checked: the state machine is not the key-value store\n", errs.String())
}
