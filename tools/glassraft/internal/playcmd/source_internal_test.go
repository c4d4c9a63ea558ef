package playcmd

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/suite"
)

const electionScript = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 2\nstabilize\n"

func TestEventsAreChosenByNumber(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][]int{"2": {2}, "last": {5}, "all": {1, 2, 3, 4, 5}, "4-last,1": {1, 4, 5}, "2-3, 3": {2, 3}, "last-last": {5}} {
		choice, err := parseEventChoice(text)
		require.NoError(t, err, text)
		numbers, err := choice.numbers(5)
		require.NoError(t, err, text)
		require.Equal(t, want, numbers, text)
	}
}

func FuzzEventChoice(f *testing.F) {
	for _, text := range []string{"1", "2-last,3", "all", "-1", "3-2", "99999999999999999999", ""} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		choice, err := parseEventChoice(text)
		if err != nil {
			return
		}
		if numbers, err := choice.numbers(20); err == nil {
			require.True(t, len(numbers) > 0 && slices.IsSorted(numbers) && numbers[0] >= 1 && numbers[len(numbers)-1] <= 20, numbers)
		}
	})
}

func TestPlaySourceRefusesBadArguments(t *testing.T) {
	t.Parallel()
	file := written(t, electionScript)
	for arguments, want := range map[string]string{
		"-source 0":               `"0" is not an event`,
		"-source=":                `"" is not an event`,
		"-source first":           `"first" is not an event`,
		"-source 5-2":             "the range 5-2 runs backwards",
		"-source 900-last":        "there is no event 900 (expected 1 to ",
		"-source 1 2":             "put commas, not spaces, between events",
		"-source 1 -why":          "-source and -why cannot be combined",
		"-source-lines":           "-source-lines needs -source EVENTS",
		"-source 1 -source-again": "has only one run",
	} {
		var out, errs strings.Builder
		require.Equal(t, cli.StatusUsage, run(t.Context(), slices.Concat([]string{"play"}, strings.Fields(arguments), []string{file}), &out, &errs), arguments)
		require.Contains(t, errs.String(), want)
		require.Empty(t, out.String())
	}
}

func TestPlaySourceListsTheEventsOfEitherRun(t *testing.T) {
	t.Parallel()
	var first, second, errs strings.Builder
	require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", "-source", "list", "-source-again", "vote-not-on-disk"}, &second, &errs))
	require.Empty(t, errs.String())
	require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", "-source", "list", "vote-not-on-disk"}, &first, &errs))
	require.Contains(t, errs.String(), "this is the script's first run")
	require.True(t, strings.HasPrefix(first.String(), "    1  "), first.String())
	require.NotEqual(t, first.String(), second.String())
}

func TestPlaySourceSaysWhatItLacks(t *testing.T) {
	fails := func(file string, wants ...string) {
		var out, errs strings.Builder
		require.Equal(t, cli.StatusFailed, run(t.Context(), []string{"play", "-source", "3", file}, &out, &errs))
		for _, want := range append(wants, "go run ./tools/glassraft play -source 3 "+file, "the tab Source") {
			require.Contains(t, errs.String(), want)
		}
	}
	file := written(t, electionScript)
	t.Chdir(t.TempDir())
	fails(file, "not in Glassraft's source tree", "drop "+file+" on the page")
	t.Setenv("PATH", "")
	fails("split-vote", "no go command", "open split-vote in the course")
}

func TestPlaySourceShowsFigure8(t *testing.T) {
	suite.FullOnly(t, "builds the traced copy")
	t.Parallel()
	var out, errs strings.Builder
	require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", "-source", "109", "figure-8-overwritten"}, &out, &errs), errs.String())
	for _, want := range []string{"a changed copy", "Event 109: deliver", "MaybeUpdate  S3: 0 → 2", "raftLog.maybeCommit  false  ← decides", "2 = 4  That entry is from this term"} {
		require.Contains(t, out.String(), want)
	}
	require.Empty(t, errs.String())
}
