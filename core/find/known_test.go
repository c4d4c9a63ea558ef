package find_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/find"
	"glassraft/core/recovery"
	"glassraft/core/script"
	"glassraft/tools/suite"
)

func seekKnownFaults(t *testing.T, s find.Search, from find.Result) find.Result {
	s.World.SeekKnownFaults, s.Goals = true, []find.Goal{goal(t, "not safe or any.panic != none")}
	result, err := s.Run(t.Context(), from)
	require.NoError(t, err)
	return result
}

func TestEveryKnownFaultIsFoundAndPassedOver(t *testing.T) {
	suite.FullOnly(t, "does hundreds of runs")
	t.Parallel()
	result := seekKnownFaults(t, find.Search{World: find.Usual(), Runs: 300}, find.Result{})
	require.Zero(t, result.Found[0])
	require.Len(t, result.KnownFaults(), 7, "%v", result.KnownFaults())
}

func TestEveryFaultThatCostsProgressIsFoundAndPassedOver(t *testing.T) {
	suite.FullOnly(t, "does hundreds of runs")
	t.Parallel()
	s := find.Search{World: find.Usual(), Goals: []find.Goal{goal(t, "not recovers")}, Runs: 500}
	s.World.SeekKnownFaults = true
	result, err := s.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.Zero(t, result.Found[0])
	var names []string
	for _, fault := range result.KnownFaults() {
		t.Log(fault.Runs, fault.Name)
		names = append(names, fault.Name)
	}
	// The search has no route to these, which need options that it doesn't mix. Their scripts test them.
	withoutRoute := []string{
		"Only some nodes have CheckQuorum",
		"A node with a shorter timeout keeps the others from campaigning",
		"A dropped change blocks the next one",
	}
	require.Subset(t, append(names, withoutRoute...), recovery.Faults())
}

func TestKnownFaultsAddUpAcrossShardsAndResumes(t *testing.T) {
	t.Parallel()
	const runs = 12
	w := find.Usual()
	whole := seekKnownFaults(t, find.Search{World: w, Runs: runs}, find.Result{})
	require.Zero(t, whole.Found[0])
	require.NotEmpty(t, whole.KnownFaults())

	half := seekKnownFaults(t, find.Search{World: w, Runs: runs / 2, Shards: 2}, find.Result{})
	sum := seekKnownFaults(t, find.Search{World: w, Runs: runs, Shards: 2}, half)
	sum.Coverage.Add(seekKnownFaults(t, find.Search{World: w, Runs: runs, Shard: 1, Shards: 2}, find.Result{}).Coverage)
	require.Equal(t, whole.KnownFaults(), sum.KnownFaults())

	w.SkipKnownFaults = false
	counted := seekKnownFaults(t, find.Search{World: w, Runs: runs}, find.Result{})
	require.NotZero(t, counted.Found[0])
	require.Empty(t, counted.KnownFaults())
}

// Whoever asks for two nodes must hear that one removal is enough for a stale read.
func TestASearchOfTwoNodesFindsTheirKnownFault(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Nodes = 2
	result, err := find.Search{World: w, Goals: []find.Goal{goal(t, "not safe")}, Runs: 200}.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.NotZero(t, result.Found[0])
}

func TestASearchPassesOverADeadEndOrPrintsIt(t *testing.T) {
	suite.FullOnly(t, "shrinks a run")
	t.Parallel()
	const condition = "not recovers"
	s := find.Search{World: find.Usual(), Goals: []find.Goal{goal(t, condition)}, Runs: 30}
	s.World.SeekKnownFaults = true
	passedOver, err := s.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.Zero(t, passedOver.Found[0])
	costsProgress := func(f find.KnownFault) bool { return slices.Contains(recovery.Faults(), f.Name) }
	require.True(t, slices.ContainsFunc(passedOver.KnownFaults(), costsProgress))

	s.World.SkipKnownFaults = false
	counted, err := s.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	witness, err := s.World.Shrink(s.Goals[0], counted.Found[0])
	require.NoError(t, err)
	text := witness.Script(mustParse(t, condition))
	require.Regexp(t, `\nexpect not recovers\n\nquiet \w+ faultless=true\n# This is a known bug .*\nsay .* still .* without faults.*\n$`, text)
	playsWell(t, text)

	again := &listener{T: t}
	find.NeverAgain(again, find.Usual(), text)
	require.Contains(t, again.errors, "without faults")
}

func TestAChosenClusterPassesOverDeadEndsUnlessItBeginsInOne(t *testing.T) {
	suite.FullOnly(t, "does dozens of runs")
	t.Parallel()
	s := find.Search{World: find.Usual(), Goals: []find.Goal{goal(t, "not recovers")}, Runs: 30}
	s.World.Config.Options.PreVote, s.World.SeekKnownFaults = true, true
	result, err := s.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.Zero(t, result.Found[0])
	require.NotEmpty(t, result.KnownFaults())

	text, err := os.ReadFile("../testdata/faults/removed-voter-has-longest-log.txt")
	require.NoError(t, err)
	start, _, _ := strings.Cut(string(text), "run for")
	file, err := script.Parse(start)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Run()
	s.World = find.Usual().After(runner.History())
	result, err = s.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.NotZero(t, result.Found[0])
}

func TestASearchCountsTheRunsWhoseRecoveryIsNotPromised(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Config.Options.ReportSnapshots = false
	result, err := find.Search{World: w, Goals: []find.Goal{goal(t, "not recovers")}, Runs: 3}.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.Equal(t, []find.Gap{{Runs: 3, Reason: "recovery was not promised: a driver breaks its contract, or lacks a rule"}}, result.RecoveryGaps())
}
