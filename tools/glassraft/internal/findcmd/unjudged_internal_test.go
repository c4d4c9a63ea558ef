package findcmd

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

func TestFindCountsTheRunsThatItCouldNotJudge(t *testing.T) {
	t.Parallel()
	status, _, errs := found(t, "-runs", "20", "-events", "5", "S5.term > 1000", "S1.term > 1000")
	require.Equal(t, cli.StatusOK, status, errs)
	require.Regexp(t, `note: in \d+ runs, the condition couldn't be judged: there is no S5.*\nS5.term > 1000: never, as far as it was checked\n`, errs)
	require.Contains(t, errs, "S1.term > 1000: never\n")
}

func TestAnExhaustiveSearchIsIncompleteIfItCouldNotJudgeAState(t *testing.T) {
	t.Parallel()
	// The comparison that can't be checked matters only once S1 leads.
	status, _, errs := found(t, "-depth", "30", "-nodes", "1", "-config", "machine=appender", "leader = S1 and S1.value(x) = 1")
	require.Equal(t, cli.StatusOK, status, errs)
	require.Regexp(t, `note: \d+ of \d+ states couldn't be judged: .*needs a method Get`, errs)
	require.Contains(t, errs, "never, as far as it was checked.\n")
	require.NotContains(t, errs, "all states")
}
