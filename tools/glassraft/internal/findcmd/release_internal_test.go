package findcmd

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/suite"
)

// These folders hold searches that releases 2 to 4 (the commits ee4381f, 73d6d2e9 and 02a8bb3d) saved. Every later release
// must merge and resume them. Release 16 is version 1.6.
const (
	release2  = "testdata/release2/"
	release3  = "testdata/release3/"
	release4  = "testdata/release4/"
	release16 = "testdata/release16/"
)

// shardOfRelease returns the arguments of the search that saved shard-0, shard-1 and interrupted in each folder.
func shardOfRelease(shard string) []string {
	return []string{"-runs", "60", "-events", "400", "-shard", shard, "leaders = 2", "term > 1000"}
}

// resumed resumes a copy of a saved search. It returns the copy's name and what find printed about the search.
func resumed(t *testing.T, path string, args []string) (file, errs string) {
	t.Helper()
	saved, err := os.ReadFile(path)
	require.NoError(t, err)
	file = filepath.Join(t.TempDir(), filepath.Base(path))
	require.NoError(t, os.WriteFile(file, saved, 0o644))
	status, _, errs := found(t, slices.Concat([]string{"-save", file, "-resume"}, args)...)
	require.Equal(t, cli.StatusFailed, status, errs)
	return file, errs
}

// requireMerged requires that the files together give the result that release 2 got for the whole search.
func requireMerged(t *testing.T, files ...string) {
	t.Helper()
	want, err := os.ReadFile(release2 + "merged.txt")
	require.NoError(t, err)
	status, out, errs := found(t, append([]string{"-merge"}, files...)...)
	require.Equal(t, cli.StatusFailed, status, errs)
	require.Equal(t, string(want), out)
	require.Contains(t, errs, "60 runs with 24000 events")
	require.Contains(t, errs, "leaders = 2: in run 29 after 220 events")
	require.Contains(t, errs, "term > 1000: never\n")
}

func TestSearchesOfRelease2AreMerged(t *testing.T) {
	t.Parallel()
	requireMerged(t, release2+"shard-0.ndjson", release2+"shard-1.ndjson")
}

func TestInterruptedSearchOfRelease2IsResumed(t *testing.T) {
	suite.FullOnly(t, "repeats a search")
	t.Parallel()
	_, _, errs := found(t, "-merge", release2+"interrupted.ndjson", release2+"shard-1.ndjson")
	require.Contains(t, errs, "term > 1000: no match so far; the search is unfinished")
	file, errs := resumed(t, release2+"interrupted.ndjson", shardOfRelease("0/2"))
	require.Contains(t, errs, "leaders = 2: in run 36 after 362 events")
	requireMerged(t, file, release2+"shard-1.ndjson")
}

// A shard that release 2 never started has no file that could tell which runs it has.
func TestMissingShardOfRelease2IsDoneWithPlain(t *testing.T) {
	suite.FullOnly(t, "repeats a search")
	t.Parallel()
	file := filepath.Join(t.TempDir(), "shard-1.ndjson")
	status, _, errs := found(t, append([]string{"-plain", "-save", file}, shardOfRelease("1/2")...)...)
	require.Equal(t, cli.StatusFailed, status, errs)
	requireMerged(t, release2+"shard-0.ndjson", file)
}

// A job that is started again resumes a search that has already ended.
func TestFinishedSearchesOfRelease2AreResumed(t *testing.T) {
	t.Parallel()
	file, _ := resumed(t, release2+"shard-1.ndjson", shardOfRelease("1/2"))
	requireMerged(t, release2+"shard-0.ndjson", file)

	_, errs := resumed(t, release2+"from.ndjson", []string{
		"-from", release2 + "from.txt", "-config", "prevote=true", "-shortest", "-runs", "10", "-events", "400", "-clients", "1",
		"-weather", "rough,cruel", "-surprises", "20", "term = 2",
	})
	require.Contains(t, errs, "10 runs with 2359 events")
	require.Contains(t, errs, "term = 2: in run 7 after 72 events")
}

// Release 2 stopped judging reads in some runs, and did not count those.
func TestSearchOfRelease2IsNoAllClear(t *testing.T) {
	t.Parallel()
	status, _, errs := found(t, "-merge", release2+"not-safe.ndjson")
	require.Equal(t, cli.StatusOK, status, errs)
	require.Contains(t, errs, "note: in 20 runs, Linearizability may not have been checked: they were done by an earlier release")
	require.Contains(t, errs, "not safe: never, as far as it was checked\n")
}

// requireMergedAsIn requires that a first shard and the second one of release 3 or 4 give the result of that release.
func requireMergedAsIn(t *testing.T, release, firstShard string) {
	t.Helper()
	want, err := os.ReadFile(release + "merged.txt")
	require.NoError(t, err)
	status, out, errs := found(t, "-merge", firstShard, release+"shard-1.ndjson")
	require.Equal(t, cli.StatusFailed, status, errs)
	require.Equal(t, string(want), out)
	require.Contains(t, errs, "60 runs with 24000 events")
	require.Contains(t, errs, "leaders = 2: in run 7 after 94 events")
	require.Contains(t, errs, "term > 1000: never\n")
}

func TestSearchesOfReleases3And4AreMerged(t *testing.T) {
	t.Parallel()
	requireMergedAsIn(t, release3, release3+"shard-0.ndjson")
	requireMergedAsIn(t, release4, release4+"shard-0.ndjson")
}

func TestANewShardCompletesASearchOfRelease3(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "shard-0.ndjson")
	found(t, slices.Concat([]string{"-save", file}, shardOfRelease("0/2"))...)
	status, _, errs := found(t, "-merge", file, release3+"shard-1.ndjson")
	require.Equal(t, cli.StatusFailed, status, errs)
	require.Contains(t, errs, "60 runs with 24000 events")
}

// Release 3 saved its searches with vary=1, and release 4 with vary=2.
func TestInterruptedSearchesOfReleases3And4AreResumedWithTheSameRuns(t *testing.T) {
	t.Parallel()
	for _, release := range []string{release3, release4} {
		file, _ := resumed(t, release+"interrupted.ndjson", shardOfRelease("0/2"))
		requireMergedAsIn(t, release, file)

		got, err := readResults(file)
		require.NoError(t, err)
		want, err := readResults(release + "shard-0.ndjson")
		require.NoError(t, err)
		// Releases up to 1.7 also counted changes of role.
		maps.DeleteFunc(want[0].Coverage, func(key string, _ int) bool { return strings.HasPrefix(key, "transition ") })
		require.NotEmpty(t, want[0].Coverage)
		require.Subset(t, got[0].Coverage, want[0].Coverage, release)
	}
}

func TestFinishedSearchOfRelease3WithOptionsIsResumed(t *testing.T) {
	t.Parallel()
	_, errs := resumed(t, release3+"chosen.ndjson", []string{
		"-runs", "30", "-events", "400", "-config", "prevote=true", "-clients", "1", "-known-faults", "any.panic != none",
	})
	require.Contains(t, errs, "any.panic != none: in run 2 after 119 events")
	require.Contains(t, errs, "this is a known bug in etcd/raft")
}

// Release 4 called this run stuck only because its check crashed a node.
func TestAFindThatTheCheckNoLongerConfirmsKeepsItsScript(t *testing.T) {
	t.Parallel()
	file, errs := resumed(t, release4+"stuck.ndjson", []string{"-runs", "600", "-shard", "8/24", "-known-faults", "not recovers"})
	require.Contains(t, errs, "If the script's last expect fails, delete that line")

	_, out, _ := found(t, "-merge", file)
	parsed, err := script.Parse(strings.Replace(out, "expect not recovers\n", "", 1))
	require.NoError(t, err)
	played, err := script.Run(parsed)
	require.NoError(t, err)
	require.Contains(t, played.Text, "there is still no leader")
}

// The found run has "panic": true, because it violates no safety property.
func TestAPanicThatRelease16FoundIsMergedAndResumed(t *testing.T) {
	t.Parallel()
	want, err := os.ReadFile(release16 + "panic.txt")
	require.NoError(t, err)
	file, _ := resumed(t, release16+"panic.ndjson", []string{"-runs", "4", "-events", "30", "-from", release16 + "from.txt", "not safe"})
	for _, saved := range []string{release16 + "panic.ndjson", file} {
		status, out, errs := found(t, "-merge", saved)
		require.Equal(t, cli.StatusFailed, status, errs)
		require.Contains(t, errs, "not safe: no violation was found, but a node panics")
		// A resumed search writes the script again, with today's comment.
		require.Equal(t, string(want), strings.Replace(out, "known bug in etcd/raft", "known fault of the library", 1))
		requirePanicScript(t, out)
	}
}
