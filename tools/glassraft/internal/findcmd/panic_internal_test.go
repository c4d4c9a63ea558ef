package findcmd

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

// aboutToPanic leaves a node that panics once it applies its own removal.
const aboutToPanic = "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\npropose-conf-change 1 r1\n"

// requirePanicScript requires a script that passes, and whose last line expects a panic.
func requirePanicScript(t *testing.T, text string) {
	t.Helper()
	require.True(t, strings.HasSuffix(text, "\nexpect not safe or any.panic != none\n"), text)
	file, err := script.Parse(text)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.RecordProblems()
	require.Empty(t, runner.Run().Differences)
	require.Empty(t, runner.Unexpected())
	require.True(t, runner.Problems()[0].IsPanic())
}

func TestAPanicIsTheFindingOfASearchForAnyViolation(t *testing.T) {
	t.Parallel()
	from := written(t, strings.Replace(aboutToPanic, "stabilize\n", "stabilize\npropose 1 set x 1\nstabilize\n", 1))
	for _, flags := range [][]string{{"-runs", "3", "-events", "30"}, {"-depth", "4"}} {
		status, out, errs := found(t, slices.Concat(flags, []string{"-from", from, "not safe"})...)
		require.Equal(t, cli.StatusFailed, status, errs)
		require.Contains(t, errs, "not safe: no violation was found, but a node panics")
		requirePanicScript(t, out)

		status, _, errs = found(t, slices.Concat(flags, []string{"-from", from, "violated(Log Matching) > 0"})...)
		require.Equal(t, cli.StatusOK, status, errs)
	}
}

func TestAPanicIsSavedResumedAndMerged(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "shard.ndjson")
	args := []string{"-runs", "4", "-events", "30", "-shard", "0/2", "-from", written(t, aboutToPanic), "-save", file, "-resume", "not safe"}
	for _, args := range [][]string{args, args, {"-merge", file}} {
		status, out, errs := found(t, args...)
		require.Equal(t, cli.StatusFailed, status, errs)
		requirePanicScript(t, out)
	}

	list, err := readResults(file)
	require.NoError(t, err)
	other := list[0]
	other.Shard, other.Found = 1, []foundRun{{Seed: 99, Events: 7, Script: "glassraft 1\n"}}
	line, err := other.marshalLine()
	require.NoError(t, err)
	_, _, errs := found(t, "-merge", file, written(t, string(line)))
	require.Contains(t, errs, "not safe: in run 99", "a violation beats an earlier panic")
}

// Release 1.5 saved these searches. Each counted panics, but found nothing.
func TestAnEarlierSearchThatOnlyCountedAPanicIsUndecided(t *testing.T) {
	t.Parallel()
	status, _, errs := found(t, "-merge", "testdata/counted-panics/unknown.ndjson")
	require.Equal(t, cli.StatusUndecided, status, errs)
	require.Regexp(t, "not safe: undecided, .* search again", errs)
	require.Contains(t, errs, "term > 1000: never")

	known, err := os.ReadFile("testdata/counted-panics/known.ndjson")
	require.NoError(t, err)
	require.Contains(t, string(known), "effect NodePanicked")
	status, _, errs = found(t, "-merge", written(t, string(known)))
	require.Equal(t, cli.StatusOK, status, errs)
	require.Contains(t, errs, "apart from known bugs")
}
