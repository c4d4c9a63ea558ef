package playcmd

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/suite"
)

// A saved run gives the same trace as its script, also if it was saved in the middle.
func TestPlayOpensSavedRuns(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nconfig seed=7\nadd-nodes 3 voters=(1,2,3)\nrun until leader != none\n"
	parsed, err := script.Parse(text)
	require.NoError(t, err)
	runner, err := script.NewRunner(parsed)
	require.NoError(t, err)
	require.Empty(t, runner.Run().Differences)
	require.NoError(t, runner.History().Back())
	saved := filepath.Join(t.TempDir(), "run.graft")
	require.NoError(t, os.WriteFile(saved, script.Save(runner.History()), 0o600))

	for _, form := range []string{"-trace", "-shiviz"} {
		var want, got, errs strings.Builder
		require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", form, written(t, text)}, &want, &errs), errs.String())
		require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", form, saved}, &got, &errs), errs.String())
		require.Equal(t, want.String(), got.String())
	}
	var out, errs strings.Builder
	require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", saved}, &out, &errs), errs.String())
	require.True(t, strings.HasPrefix(out.String(), "glassraft 1\nconfig seed=7\nadd-nodes 3 voters=(1,2,3)\n----\n"), out.String())

	require.Equal(t, cli.StatusUsage, run(t.Context(), []string{"play", "-rewrite", saved}, &out, &errs))
	require.Contains(t, errs.String(), saved+" is a saved run; -rewrite, -lesson and -words take scripts")
}

// A saved run may be longer than a script that somebody writes.
func TestPlayOpensLongSavedRuns(t *testing.T) {
	suite.FullOnly(t, "plays a run of several megabytes")
	t.Parallel()
	parsed, err := script.Parse("glassraft 1\nlog-level none\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\n")
	require.NoError(t, err)
	runner, err := script.NewRunner(parsed)
	require.NoError(t, err)
	require.Empty(t, runner.Run().Differences)
	request := "set x " + strings.Repeat("a", core.RequestBytesMax-10)
	for range script.BytesMax/len(request) + 1 {
		require.NoError(t, runner.Do(script.Do{Event: core.Propose{Node: 1, Request: request}}).Err)
		require.NoError(t, runner.Do(script.Stabilize{}).Err)
	}
	saved := filepath.Join(t.TempDir(), "run.graft")
	require.NoError(t, os.WriteFile(saved, script.Save(runner.History()), 0o600))
	var out, errs strings.Builder
	require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", "-trace", saved}, &out, &errs), errs.String())
	require.Equal(t, runner.History().Len(), strings.Count(out.String(), "\n"))
}

// A run that this release does not repeat is played as far as possible, and fails. A damaged one is refused.
func TestPlayOfOtherSavedRuns(t *testing.T) {
	t.Parallel()
	damaged := written(t, "glassraft history 2 crc32=0 bytes=5\n")
	for _, row := range []struct {
		file   string
		status int
		want   string
	}{
		{"../../../../core/script/testdata/differs-later.run", cli.StatusFailed, "note: only the first 2 events, because this release behaves differently after them: "},
		{"../../../../core/script/testdata/differs-first.run", cli.StatusUsage, "the events above give fingerprint"},
		{damaged, cli.StatusUsage, "damaged history"},
	} {
		var out, errs strings.Builder
		require.Equal(t, row.status, run(t.Context(), []string{"play", "-trace", row.file}, &out, &errs))
		require.Contains(t, errs.String(), row.want)
		require.Equal(t, row.status == cli.StatusFailed, out.String() != "")
	}
}

// Two programs read a run for -tla, but only one of them says what is special about it.
func TestPlayNotesADifferenceOnce(t *testing.T) {
	suite.FullOnly(t, "compiles the program again")
	t.Parallel()
	var out, errs strings.Builder
	require.Equal(t, cli.StatusFailed, run(t.Context(), []string{"play", "-tla", "../../../../core/script/testdata/differs-later.run"}, &out, &errs), errs.String())
	require.Equal(t, 1, strings.Count(errs.String(), "note: only the first 2 events"))
}

// -rewrite keeps the encoding and the line ends of a file.
func TestRewritingKeepsTheFormOfAFile(t *testing.T) {
	t.Parallel()
	file := written(t, "\ufeffglassraft 1\r\ncrash 1\r\n----\r\nold\r\n")
	var out, errs strings.Builder
	require.Equal(t, cli.StatusFailed, run(t.Context(), []string{"play", "-rewrite", file}, &out, &errs))
	got, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, "\ufeffglassraft 1\r\ncrash 1\r\n----\r\nerror: crash 1: there is no S1; create nodes with add-nodes first\r\n", string(got))
}

func TestPlayGoesOnAfterAPartialRun(t *testing.T) {
	t.Parallel()
	const partial = "../../../../core/script/testdata/differs-later.run"
	var out, errs strings.Builder
	require.Equal(t, cli.StatusFailed, run(t.Context(), []string{"play", partial, written(t, "glassraft 1\nsay The next file.\n")}, &out, &errs))
	require.Contains(t, out.String(), "add-nodes")
	require.Contains(t, out.String(), "The next file.")
	require.Contains(t, errs.String(), partial+": only part of the run was played")
}

func TestASavedRunThatPrintsTooMuchIsStillExportedWhole(t *testing.T) {
	suite.FullOnly(t, "prints 64 MiB")
	t.Parallel()
	write := "propose 1 set x " + strings.Repeat("v", 60_000) + "\nstabilize\n"
	parsed, err := script.Parse("glassraft 1\nadd-nodes 9 voters=(1,2,3,4,5,6,7,8,9)\ncampaign 1\nstabilize\n" + strings.Repeat(write, 60))
	require.NoError(t, err)
	runner, err := script.NewRunner(parsed)
	require.NoError(t, err)
	runner.Mute()
	require.Empty(t, runner.Run().Differences)
	saved := written(t, string(script.Save(runner.History())))

	var errs strings.Builder
	require.Equal(t, cli.StatusOK, run(t.Context(), []string{"play", "-story", saved}, io.Discard, &errs), errs.String())
	require.Equal(t, cli.StatusFailed, run(t.Context(), []string{"play", saved}, io.Discard, &errs))
	require.Equal(t, 1, strings.Count(errs.String(), "too much output"))
}
