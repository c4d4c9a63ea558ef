package logs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/logs"
	"glassraft/core/script"
	"glassraft/core/view"
)

// play runs a script, which must succeed, and returns its cluster.
func play(t *testing.T, text string) *core.Cluster {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err, text)
	require.NoError(t, file.CheckVersion())
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	for outcome, more := runner.Step(); more; outcome, more = runner.Step() {
		require.NoError(t, outcome.Err, text)
	}
	return runner.History().Cluster()
}

// The scripts bring about the elections of the logs: the same winner, with the same votes.
// Their own conditions check who had to stand before and lost.
func TestScriptsRepeatTheElections(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		logs   string
		term   uint64
		winner string
		voters []core.NodeID // besides the winner
	}{
		"the first election":                   {"healthy-start/*", 2, "S2", []core.NodeID{1, 3}},
		"the leader was killed":                {"leader-killed/*", 3, "S1", []core.NodeID{3}},
		"the leader froze":                     {"leader-paused/*", 3, "S2", []core.NodeID{3}},
		"the leader's disk was slow":           {"slow-disk/*", 3, "S2", []core.NodeID{3}},
		"a member came back without pre-vote":  {"cut-off-no-prevote/*", 14, "S1", []core.NodeID{2, 3}},
		"and lost three elections before that": {"cut-off-no-prevote-3.6/*", 16, "S1", []core.NodeID{2, 3}},
		"two of three were down":               {"two-of-three-down/*", 3, "S3", []core.NodeID{1}},
		"two were restarted too fast":          {"restarted-too-fast/*", 5, "S1", []core.NodeID{2}},
		"one log of three":                     {"forms/docker*", 3, "S1", []core.NodeID{3}},
		"only the log of the disturber":        {"cut-off-no-prevote-3.6/etcd-2*", 16, "S1", []core.NodeID{2}},
		"an old format":                        {"older-formats/etcd-3.2*", 6, "S3", []core.NodeID{1}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text, err := read(t, sample(t, row.logs)).Script(row.term, logs.Options{})
			require.NoError(t, err)
			frame := view.Capture(play(t, text))
			leader, leads := frame.Leader()
			require.True(t, leads)
			require.Equal(t, row.winner, leader.Name, text)
			for _, id := range row.voters {
				require.Equal(t, leader.ID, frame.Nodes[id-1].Vote, "the vote of S%d\n%s", id, text)
			}
		})
	}
}

// What a script recommends at its end prevents the trouble: the old leader keeps its place, so the
// script never sees the loss.
func TestScriptsNameTheRemedy(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ logs, says, old, new string }{
		"pre-vote":        {"cut-off-no-prevote-3.6/*", "change prevote=false to prevote=true", "prevote=false", "prevote=true"},
		"two more voters": {"two-of-three-down/*", "add-nodes 5 voters=(1,2,3,4,5)", "add-nodes 3 voters=(1,2,3)", "add-nodes 5 voters=(1,2,3,4,5)"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text, err := read(t, sample(t, row.logs)).Script(0, logs.Options{})
			require.NoError(t, err)
			require.Contains(t, text, row.says)
			file, err := script.Parse(strings.Replace(text, row.old, row.new, 1))
			require.NoError(t, err)
			runner, err := script.NewRunner(file)
			require.NoError(t, err)
			outcome, more := runner.Step()
			for ; more && outcome.Err == nil; outcome, more = runner.Step() {
			}
			require.ErrorContains(t, outcome.Err, "the condition is still false after")
			leader, leads := view.Capture(runner.History().Cluster()).Leader()
			require.True(t, leads)
			require.Equal(t, "S3", leader.Name)
		})
	}
	for _, folder := range []string{"slow-disk", "leader-killed", "leader-paused"} {
		text, err := read(t, sample(t, folder+"/*")).Script(0, logs.Options{})
		require.NoError(t, err)
		require.NotContains(t, text, "Now ", "nothing is recommended that the cluster has, or that would not help")
	}
}

// The logs of a healthy cluster come first here, because they are older.
func TestScriptRepeatsTheWorstOfAllClusters(t *testing.T) {
	t.Parallel()
	want, err := read(t, sample(t, "slow-disk/*")).Script(0, logs.Options{})
	require.NoError(t, err)
	got, err := read(t, append(sample(t, "healthy-start/*"), sample(t, "slow-disk/*")...)).Script(0, logs.Options{})
	require.NoError(t, err)
	require.Equal(t, want, got)
}

func TestScriptNeedsAnElection(t *testing.T) {
	t.Parallel()
	_, err := read(t, sample(t, "leader-killed/*")).Script(9, logs.Options{})
	require.ErrorIs(t, err, logs.ErrNoElection)
	require.EqualError(t, err, "no successful election in term 9 (the logs have terms 2, 3)")
}
