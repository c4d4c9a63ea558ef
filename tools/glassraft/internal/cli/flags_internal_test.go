package cli

import (
	"errors"
	"flag"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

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
}

func TestAnInvalidFlagSaysWhatToWrite(t *testing.T) {
	t.Parallel()
	for args, want := range map[string]string{
		"-rnus 5":                     "unknown flag -rnus (did you mean -runs?)",
		"--quick":                     "unknown flag -quick; -h lists the flags",
		"---runs=5":                   "unknown flag --runs (did you mean -runs?)",
		"-=5":                         "unknown flag -; -h lists the flags",
		"a -runs":                     "-runs needs a value after it; -h describes the flags",
		"-runs abc":                   `-runs: expected a whole number, but found "abc"`,
		"-runs=":                      `-runs: expected a whole number, but found ""`,
		"-runs 100000000000000000000": "-runs: 100000000000000000000 is out of range; -h describes the flags",
		"-why=maybe":                  `-why: expected true or false, but found "maybe"`,
		"-shard 9":                    "-shard: expected i/n",
		"--help":                      flag.ErrHelp.Error(),
	} {
		_, err := parseFlags(someFlags(), strings.Fields(args))
		require.EqualError(t, err, want, args)
	}
}

func someFlags() *flag.FlagSet {
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.Bool("why", false, "")
	flags.Int("runs", 0, "")
	flags.Func("shard", "", func(string) error { return errors.New("expected i/n") })
	return flags
}

func FuzzAFlagIsParsedAsPackageFlagDoes(f *testing.F) {
	for _, seed := range []string{"why", "-why=false", "runs", "runs=0x10", "runs=", "--runs", "=", "shard", "h"} {
		f.Add(seed, "7")
	}
	f.Fuzz(func(t *testing.T, name, value string) {
		if name == "" || name == "-" { // parseFlags handles "-" and "--".
			return
		}
		args := []string{"-" + name, "0" + value}
		ours, theirs := someFlags(), someFlags()
		rest, err := parseFlag(ours, args)
		require.Equal(t, theirs.Parse(args) == nil, err == nil)
		if err == nil {
			require.Equal(t, theirs.Args(), rest)
			theirs.VisitAll(func(want *flag.Flag) { require.Equal(t, want.Value.String(), ours.Lookup(want.Name).Value.String()) })
		}
	})
}
