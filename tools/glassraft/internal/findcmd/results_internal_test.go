package findcmd

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/suite"
)

func TestFindRefusesHugeResults(t *testing.T) {
	suite.FullOnly(t, "reads 128 MiB")
	t.Parallel()
	name := written(t, "")
	require.NoError(t, os.Truncate(name, resultsBytesMax+1))
	status, _, errs := found(t, "-merge", name)
	require.Equal(t, cli.StatusUsage, status)
	require.Contains(t, errs, "too large for the results of a search (the limit is 128 MiB")
}

// These have a valid checksum.
func TestFindRefusesImpossibleResults(t *testing.T) {
	t.Parallel()
	for name, r := range map[string]shardResults{
		"billions of shards":        {Shards: 2_000_000_000},
		"no shards":                 {},
		"more runs than conditions": {Shards: 1, Found: make([]foundRun, 1)},
		"fewer than no runs":        {Shards: 1, Runs: -1},
	} {
		r.Version = resultsVersion
		line, err := r.marshalLine()
		require.NoError(t, err)
		status, _, errs := found(t, "-merge", written(t, string(line)))
		require.Equal(t, cli.StatusUsage, status, name)
		require.Contains(t, errs, ":1: damaged results: their numbers contradict each other", name)
	}
}

func TestFindSaysWhatWasNotChecked(t *testing.T) {
	t.Parallel()
	saved := t.TempDir() + "/a.ndjson"
	for _, args := range [][]string{
		{"-runs", "3", "-config", "machine=appender", "-save", saved, "not safe"},
		{"-merge", saved},
	} {
		status, _, errs := found(t, args...)
		require.Equal(t, cli.StatusOK, status, errs)
		require.Contains(t, errs, "note: in 3 runs, Linearizability and Exactly Once for retried requests were not checked: ")
		require.Contains(t, errs, "not safe: never, as far as it was checked\n")
	}
	_, _, errs := found(t, "-depth", "2", "-config", "machine=appender", "not safe")
	require.Contains(t, errs, "were not checked: ")
	require.Contains(t, errs, "not safe: not within 2 events, as far as it was checked.")
	_, _, errs = found(t, "-runs", "3", "not safe")
	require.Contains(t, errs, "not safe: never\n")
	require.NotContains(t, errs, "note:")
	_, _, errs = found(t, "-runs", "3", "-shard", "5/10", "not safe")
	require.Contains(t, errs, "not safe: not searched, because this shard has no runs\n")
}

func TestFindSaysThatStepsWereNotChecked(t *testing.T) {
	t.Parallel()
	const rule, off, ended = "violated(One Change) > 0", "single steps were not checked: ", "the checks of single steps ended early: "
	saved := t.TempDir() + "/a.ndjson"
	for _, row := range []struct {
		args []string
		note string
	}{
		{[]string{"-runs", "1", "-plain", "-save", saved, "not safe"}, off},
		{[]string{"-merge", saved}, off},
		{[]string{"-runs", "1", "-config", "check-steps=false", "not safe"}, off},
		{[]string{"-runs", "1", "-plain", "term > 1000 or violated > 0"}, off},
		{[]string{"-depth", "2", "-plain", "not safe"}, off},
		{[]string{"-runs", "1", "-config", "break=vote-not-persisted", "not safe"}, ended},
		{[]string{"-depth", "3", "-config", "break=vote-not-persisted", rule}, ended},
		{[]string{"-runs", "1", "-plain", "violated(Election Safety) > 0"}, ""},
		{[]string{"-runs", "1", rule}, ""},
		{[]string{"-depth", "2", rule}, ""},
	} {
		status, _, errs := found(t, row.args...)
		require.Equal(t, cli.StatusOK, status, errs)
		require.Contains(t, errs, row.note, row.args)
		for _, text := range []string{"single steps", ", as far as it was checked"} {
			require.Equal(t, row.note != "", strings.Contains(errs, text), "%v: %s", row.args, errs)
		}
	}
}

func TestFindFailsOnlyIfItCanJudgeNoRun(t *testing.T) {
	t.Parallel()
	const rule = "violated(One Change) > 0"
	saved := t.TempDir() + "/a.ndjson"
	for _, row := range []struct {
		args   []string
		status int
		errs   string
	}{
		{[]string{"-runs", "1", "-plain", rule}, cli.StatusUsage, "set check-steps=true"},
		{[]string{"-runs", "1", "-config", "break=vote-not-persisted", "-save", saved, rule}, cli.StatusUndecided, "no run could be judged"},
		{[]string{"-merge", saved}, cli.StatusUndecided, "remove that option"},
		{[]string{"-runs", "2", "-nodes", "3", "S4.term > 1000"}, cli.StatusUndecided, "there is no S4"},
		{[]string{"-runs", "25", "S4.term > 1000"}, cli.StatusOK, "never"},
	} {
		status, _, errs := found(t, row.args...)
		require.Equal(t, row.status, status, "%v: %s", row.args, errs)
		require.Contains(t, errs, row.errs, row.args)
	}
}

func TestFindSeesNodesThatAreDownAndStaleReads(t *testing.T) {
	t.Parallel()
	status, out, errs := found(t, "-runs", "20", "any.role = down")
	require.Equal(t, cli.StatusFailed, status, errs)
	require.Contains(t, out, "\ncrash ")
	status, out, errs = found(t, "-runs", "1", "-from", "../../../../core/testdata/faults/removed-leader-reads-alone.txt", "violated > 0")
	require.Equal(t, cli.StatusFailed, status, errs)
	require.Contains(t, out, "expect violated(Linearizability) > 0")
}

func TestFindSeesAConditionThatHoldsFromTheStart(t *testing.T) {
	t.Parallel()
	status, _, errs := found(t, "-from", "../../../../core/testdata/faults/removed-leader-reads-alone.txt", "not safe")
	require.Equal(t, cli.StatusFailed, status, errs)
	require.Contains(t, errs, "note: this holds from the start, at the end of ")
}

func TestMergeNeedsEveryShard(t *testing.T) {
	t.Parallel()
	shard := func(number int, finished bool, run foundRun) string {
		r := shardResults{Version: resultsVersion, Conditions: []string{"up = 3"}, Shards: 2, Shard: number, Finished: finished, Found: []foundRun{run}}
		line, err := r.marshalLine()
		require.NoError(t, err)
		return written(t, string(line))
	}
	first := shard(0, true, foundRun{})
	for name, row := range map[string]struct {
		files              []string
		watching, complete int
	}{
		"all shards":                {[]string{first, shard(1, true, foundRun{})}, cli.StatusOK, cli.StatusOK},
		"a missing shard":           {[]string{first}, cli.StatusOK, cli.StatusUndecided},
		"an unfinished shard":       {[]string{first, shard(1, false, foundRun{})}, cli.StatusOK, cli.StatusUndecided},
		"a run and a missing shard": {[]string{shard(1, true, foundRun{Seed: 2, Events: 1})}, cli.StatusFailed, cli.StatusFailed},
	} {
		for flags, want := range map[string]int{"-merge": row.complete, "-merge -complete": row.complete, "-merge -complete=false": row.watching} {
			status, _, errs := found(t, append(strings.Fields(flags), row.files...)...)
			require.Equal(t, want, status, "%s, %s: %s", name, flags, errs)
		}
	}
	status, _, errs := found(t, "-complete", "not safe")
	require.Equal(t, cli.StatusUsage, status)
	require.Contains(t, errs, "-complete needs -merge")
}
