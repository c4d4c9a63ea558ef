package main

import (
	"io"
	"os/exec"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/suite"
)

// printed runs a command line that must succeed, and returns its standard output.
func printed(t *testing.T, args ...string) string {
	t.Helper()
	var out, errs strings.Builder
	require.Equal(t, cli.StatusOK, program.Run(t.Context(), args, &out, &errs), errs.String())
	return out.String()
}

func requireWrapped(t *testing.T, text string) {
	t.Helper()
	for line := range strings.SplitSeq(text, "\n") {
		require.LessOrEqual(t, utf8.RuneCountInString(line), cli.ColumnsMax, line)
	}
}

func TestEverySubcommandHasHelpWithAnExample(t *testing.T) {
	t.Parallel()
	for _, s := range program.Subcommands {
		help := printed(t, "help", s.Name)
		require.Equal(t, printed(t, s.Name, "-h"), help)
		require.Contains(t, help, "Examples:\n  glassraft "+s.Name)
		require.NotRegexp(t, `(?m)^  -\S+ (uint|int|string|value)$`, help, "a flag's value needs a name")
		requireWrapped(t, help)
		for _, e := range s.Examples {
			// -h takes effect only if all flags before it are valid.
			require.Equal(t, help, printed(t, append(strings.Fields(e.Command), "-h")...), e.Command)
		}
	}
	require.Contains(t, printed(t, "help", "play"), "Understand a run:\n  -why\n")
}

func TestHelpPointsToNothingInACheckout(t *testing.T) {
	t.Parallel()
	for _, s := range program.Subcommands {
		require.NotRegexp(t, `\b(docs|web|core|wasm)/|release \d`, printed(t, "help", s.Name))
	}
}

// The Windows Command Prompt passes single quotes on to the program.
func TestHelpHasNoSingleQuotes(t *testing.T) {
	t.Parallel()
	require.NotRegexp(t, `\s'\w`, printed(t, "help"))
	for _, s := range program.Subcommands {
		require.NotRegexp(t, `\s'\w`, printed(t, "help", s.Name))
	}
}

func TestNamesAreListedAndSuggested(t *testing.T) {
	t.Parallel()
	require.Regexp(t, `(?s)^first-election +lesson +The first election\n.*\nelect-s1 +challenge`, printed(t, "list"))
	require.NotContains(t, printed(t, "list", "challenges"), "first-election")
	for _, args := range [][]string{{"play", "first-electon"}, {"find", "-from", "first-electon", "safe"}} {
		var out, errs strings.Builder
		require.NotEqual(t, cli.StatusOK, program.Run(t.Context(), args, &out, &errs))
		require.Contains(t, errs.String(), "(did you mean first-election?)")
	}
	var errs strings.Builder
	require.Equal(t, cli.StatusUsage, program.Run(t.Context(), []string{"play", "figure-8"}, io.Discard, &errs))
	require.Contains(t, errs.String(), "did you mean figure-8-overwritten or figure-8-committed?")
	require.NotContains(t, printed(t, "list", "lessons"), "elect-s1")
	require.Equal(t, cli.StatusUsage, program.Run(t.Context(), []string{"list", "nonsense"}, io.Discard, io.Discard))
}

func TestBashCompletesFlagsAndNames(t *testing.T) {
	suite.FullOnly(t, "needs bash")
	t.Parallel()
	script := printed(t, "completion", "bash")
	for line, want := range map[string]string{
		"pl":                       "play",
		"play -sou":                "-source -source-again -source-lines -source-small",
		"play -why first-e":        "first-election",
		"find --challenge elect-":  "elect-s1",
		"find -challenge elect-":   "elect-s1",
		"find -challenge first-el": "",
		"grade -encoding sh":       "shift_jis",
		"logs main.g":              "main.go",
		"help fi":                  "find",
	} {
		call := "COMP_WORDS=(glassraft " + line + `); COMP_CWORD=$((${#COMP_WORDS[@]}-1)); _glassraft; echo "${COMPREPLY[*]}"`
		out, err := exec.CommandContext(t.Context(), "bash", "-c", script+call).CombinedOutput()
		require.NoError(t, err, string(out))
		require.Equal(t, want, strings.TrimSpace(string(out)), line)
	}
}

// With the option filenames, bash would add a slash to a name that is also that of a folder.
func TestBashOffersNoFilesWhereNoneAreTaken(t *testing.T) {
	suite.FullOnly(t, "needs bash")
	t.Parallel()
	script := printed(t, "completion", "bash") + `compopt() { echo "$*"; }; `
	for line, want := range map[string]string{"list l": "lessons", "help gi": "given", "completion b": "bash"} {
		call := "COMP_WORDS=(glassraft " + line + `); COMP_CWORD=2; _glassraft; echo "${COMPREPLY[*]}"`
		out, err := exec.CommandContext(t.Context(), "bash", "-c", script+call).CombinedOutput()
		require.NoError(t, err, string(out))
		require.Equal(t, "+o filenames\n"+want+"\n", string(out), line)
	}
}

func TestZshAndFishGetFlagsAndNames(t *testing.T) {
	t.Parallel()
	require.Regexp(t, `'\*-from\[continue[^]']*\]:value:\{compadd -- first-election [^']*; _files\}'`, printed(t, "completion", "zsh"))
	require.Contains(t, printed(t, "completion", "fish"), "-n '__glassraft_is find' -o from -r -a 'first-election ")
	require.Regexp(t, `-o campaigns -r -a '' -d 'with -depth: \w`, printed(t, "completion", "fish"))
	require.Equal(t, cli.StatusUsage, program.Run(t.Context(), []string{"completion"}, io.Discard, io.Discard))
	require.Equal(t, cli.StatusUsage, program.Run(t.Context(), []string{"completion", "csh"}, io.Discard, io.Discard))
}

func TestTheHelpOfFindGivesOneDefaultForNodes(t *testing.T) {
	t.Parallel()
	require.Contains(t, printed(t, "help", "find"), "number of nodes (default 3 to 5, or 3 with -plain or -depth)\n")
}
