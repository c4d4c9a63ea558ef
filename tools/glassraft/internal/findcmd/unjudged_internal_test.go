package findcmd

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/suite"
)

func TestFindCountsTheRunsThatItCouldNotJudge(t *testing.T) {
	t.Parallel()
	status, _, errs := found(t, "-runs", "20", "-events", "100", "S5.term > 1000", "S1.term > 1000")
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

func TestFindIsUndecidedIfNoRunAcceptedARequest(t *testing.T) {
	t.Parallel()
	saved := filepath.Join(t.TempDir(), "results.ndjson")
	for _, args := range [][]string{{"-runs", "8", "-config", "loss=100%", "-save", saved, "not safe"}, {"-merge", saved}} {
		status, _, errs := found(t, args...)
		require.Equal(t, cli.StatusUndecided, status, errs)
		require.Contains(t, errs, "not safe: undecided, because no run accepted a request")
	}
}

func TestFindDoesNotPassYourClusterIfAKnownBugLeftItStuck(t *testing.T) {
	suite.FullOnly(t, "does a hundred runs")
	t.Parallel()
	saved := filepath.Join(t.TempDir(), "results.ndjson")
	for _, args := range [][]string{{"-runs", "100", "-nodes", "2", "-save", saved, "not recovers", "term > 1000"}, {"-merge", saved}} {
		status, _, errs := found(t, args...)
		require.Equal(t, cli.StatusUndecided, status, errs)
		require.Contains(t, errs, "100 runs with ")
		require.Regexp(t, `not recovers: undecided, because a known bug in etcd/raft left your cluster stuck: \w+`, errs)
		require.Contains(t, errs, "term > 1000: never")
	}
}

func TestSearchesSavedByRelease18KeepTheirOutcomes(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"nothing-accepted", "stuck"} {
		status, _, errs := found(t, "-merge", "testdata/release18/"+name+".ndjson")
		require.Equal(t, cli.StatusOK, status, errs)
		require.Contains(t, errs, ": never")
	}
}
