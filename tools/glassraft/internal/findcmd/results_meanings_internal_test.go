package findcmd

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

// release17 holds searches that release 1.7 (commit a6b57d41) saved.
const release17 = "testdata/release17/"

func TestASearchWhoseMeaningHasChangedMustStartAgain(t *testing.T) {
	t.Parallel()
	for name, args := range map[string][]string{
		"violated.ndjson": {"violated > 0"},
		"down.ndjson":     {"any.role = down"},
		"blocking.ndjson": {"-config", "blocking-writes=true", "not safe"},
	} {
		saved, err := os.ReadFile(release17 + name)
		require.NoError(t, err)
		file := filepath.Join(t.TempDir(), name)
		require.NoError(t, os.WriteFile(file, saved, 0o644))
		resume := slices.Concat([]string{"-runs", "2", "-events", "100", "-save", file, "-resume"}, args)
		status, _, errs := found(t, resume...)
		require.Equal(t, cli.StatusUsage, status, errs)
		require.Contains(t, errs, "start it again with a new file")

		require.NoError(t, os.Remove(file))
		found(t, resume...)
		_, _, errs = found(t, resume...)
		require.NotContains(t, errs, "start it again", "a new search records its meanings")
	}
}

func TestADoubtfulConditionWithoutARunIsUndecided(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"violated.ndjson", "blocking.ndjson"} {
		status, _, errs := found(t, "-merge", release17+name)
		require.Equal(t, cli.StatusUndecided, status, errs)
		require.Contains(t, errs, ": undecided, because an earlier release saved this search")
	}
}

func TestAnOldSearchShowsTheRunThatItFound(t *testing.T) {
	t.Parallel()
	status, out, errs := found(t, "-merge", release17+"found.ndjson")
	require.Equal(t, cli.StatusFailed, status, errs)
	require.Contains(t, out, "campaign 2\nexpect any.role = leader and term > 3\n")
	require.Contains(t, errs, "#run4.")
}

func TestASearchOfRelease18Continues(t *testing.T) {
	t.Parallel()
	saved, err := os.ReadFile("testdata/release18/violated.ndjson")
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "search.ndjson")
	require.NoError(t, os.WriteFile(file, saved, 0o644))
	resume := []string{"-runs", "4", "-events", "100", "-save", file, "-resume", "violated > 0", "any.role = down"}
	for _, command := range [][]string{{"-merge", file}, resume} {
		status, out, errs := found(t, command...)
		require.Equal(t, cli.StatusFailed, status, errs)
		require.Contains(t, out, "expect any.role = down")
		require.Contains(t, errs, "violated > 0: never")
		require.NotContains(t, errs, "earlier release")
	}
}

func TestOneUnmarkedShardMakesAConditionDoubtful(t *testing.T) {
	t.Parallel()
	list, err := readResults(release17 + "violated.ndjson")
	require.NoError(t, err)
	var lines []byte
	for shard, mark := range []string{"1.8", ""} {
		r := list[0]
		r.Shards, r.Shard, r.Meanings = 2, shard, mark
		line, err := r.marshalLine()
		require.NoError(t, err)
		lines = append(lines, line...)
	}
	file := filepath.Join(t.TempDir(), "shards.ndjson")
	require.NoError(t, os.WriteFile(file, lines, 0o644))
	status, _, errs := found(t, "-merge", file)
	require.Equal(t, cli.StatusUndecided, status, errs)
}

func TestASearchWhoseMeaningIsTheSameStillCounts(t *testing.T) {
	t.Parallel()
	status, _, errs := found(t, "-merge", release17+"unchanged.ndjson")
	require.Equal(t, cli.StatusOK, status, errs)
	require.Contains(t, errs, "not recovers: never")
}

func TestAnOldSearchThatMayHaveTestedNothingMustStartAgain(t *testing.T) {
	t.Parallel()
	const (
		usual = "begin=[] nodes=3 options=[] seed=0 check-steps=true"
		wiped = `begin=["add-nodes 2 voters=(1,2)" "crash 2" "wipe-disk 2"] nodes=3 options=[] seed=1`
	)
	for world, conditions := range map[string]map[string]bool{
		usual: {
			"violated(Determinism) > 0": true, "violated(Snapshot Restore) > 0": true, "term < 0": true, "S9.term > 1": true,
			"violated(One Change) > 0": false, "violated(Linearizability) > 0": false, "S3.term > 1": false, "not recovers": false,
		},
		wiped:                       {"not recovers": true, "S3.term > 1": true, "violated(One Change) > 0": true, "S2.term > 1": false, "not safe": false},
		usual + " machine=appender": {"violated(Linearizability) > 0": true, "violated(Log Matching) > 0": false},
		usual + " without=one-vote": {"violated(One Change) > 0": true, "violated(Linearizability) > 0": false},
	} {
		for condition, mustRestart := range conditions {
			err := shardResults{World: world, Conditions: []string{condition}}.doubt(0)
			require.Equal(t, mustRestart, err != nil, "%s in %s", condition, world)
		}
	}
}
