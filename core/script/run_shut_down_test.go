package script_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
)

// afterElection plays commands in a cluster that S1 leads. It returns the runner, and the first error.
func afterElection(t *testing.T, config string, nodes int, commands string) (*script.Runner, error) {
	t.Helper()
	voters := strings.Join(strings.Split("1234567", "")[:nodes], ",")
	f, err := script.Parse(fmt.Sprintf("glassraft 1\nconfig %s\nadd-nodes %d voters=(%s)\ncampaign 1\nstabilize\n%s\n", config, nodes, voters, commands))
	require.NoError(t, err)
	runner, err := script.NewRunner(f)
	require.NoError(t, err)
	runner.Mute()
	for o, more := runner.Step(); more; o, more = runner.Step() {
		if o.Err != nil {
			return runner, o.Err
		}
	}
	return runner, nil
}

func TestShutDownHandsOverIfItCan(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ name, before, node, after string }{
		{"a follower just stops", "", "2", "leader = S1 and time = 0ms"},
		{"the leader hands over", "", "1", "leader = S2 and time < 150ms"},
		{"not to a node that is down", "crash 2", "1", "leader = S3"},
		{"not to a node that is cut off", "partition 2", "1", "leader = S3"},
		{"to the longest log", "partition 2\npropose 1 set x 1\nstabilize\nheal", "1", "leader = S3"},
		{"not without a majority", "partition 1,2", "1", "term = 1 and time = 0ms"},
		{"not with a disk that hangs", "disk 1 hang", "1", "term = 1 and time = 0ms"},
	} {
		_, err := afterElection(t, "seed=1", 5, fmt.Sprintf("%s\nshut-down %s\nexpect not S%[2]s.up and %s", row.before, row.node, row.after))
		require.NoError(t, err, row.name)
	}
}

func TestARollingRestartStopsEachNodeOnceAndTheLeaderLast(t *testing.T) {
	t.Parallel()
	for _, config := range []string{"seed=1", "etcd seed=2", "seed=3 async-storage-writes=true"} {
		for _, nodes := range []int{1, 2, 3, 5} {
			runner, err := afterElection(t, config, nodes, "add-clients 1\nrolling-restart 100ms\nexpect every.up and leader != none")
			require.NoError(t, err, config, nodes)
			var got, want []string
			h := runner.History()
			for _, id := range h.Line() {
				if e := h.Event(id); e.Kind() == core.KindCrash || e.Kind() == core.KindRestart {
					got = append(got, fmt.Sprint(e.Kind(), " ", core.NodeOf(e)))
				}
			}
			for i := range nodes {
				id := core.NodeID((i+1)%nodes + 1)
				want = append(want, fmt.Sprint("crash ", id), fmt.Sprint("restart ", id))
			}
			require.Equal(t, want, got, config)
		}
	}
}

func TestARollingRestartLetsEachNodeCatchUp(t *testing.T) {
	t.Parallel()
	_, err := afterElection(t, "seed=1", 3, "partition 2\nrolling-restart 100ms")
	require.ErrorIs(t, err, script.ErrExpectation, "S2 never catches up")
	_, err = afterElection(t, "seed=1", 3, "propose 1 set x 1\nrolling-restart 100ms\nexpect every.value(x) = 1 and term = 2")
	require.NoError(t, err)
}

func TestARollingRestartSkipsNodesThatAreDownOrOutside(t *testing.T) {
	t.Parallel()
	_, err := afterElection(t, "seed=1", 5, "add-nodes 1\ncrash 5\nrolling-restart 100ms\nexpect up = 5 and not S5.up and term = 2")
	require.NoError(t, err)
}

func TestShuttingDownRefusesWhatItCannotDo(t *testing.T) {
	t.Parallel()
	for commands, want := range map[string]string{
		"shut-down 4":                    "there is no S4",
		"crash 2\nshut-down 2":           "down",
		"crash 1\nrolling-restart 100ms": "a rolling restart needs a leader",
	} {
		_, err := afterElection(t, "seed=1", 3, commands)
		require.ErrorContains(t, err, want, commands)
	}
}

func TestANewLeaderHandsOverToo(t *testing.T) {
	t.Parallel()
	const start = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nrun until leader != none\n"
	for _, row := range []struct {
		meanings script.Meanings
		commands string
	}{
		{commands: "shut-down $leader\nexpect leader != none and term = 2"},
		{meanings: script.Meanings18, commands: "shut-down $leader\nexpect leader = none and term = 1"},
	} {
		f, err := script.ParseAs(row.meanings, start+row.commands+"\n")
		require.NoError(t, err)
		runner, err := script.NewRunner(f)
		require.NoError(t, err)
		for o, more := runner.Step(); more; o, more = runner.Step() {
			require.NoError(t, o.Err, row.meanings)
		}
	}
}

func TestARestartThatGivesUpSaysWhatItWaitedFor(t *testing.T) {
	t.Parallel()
	_, err := afterElection(t, "seed=1", 3, "partition 2\nrolling-restart 100ms")
	require.ErrorContains(t, err, "gave up waiting for S2 to catch up after its restart")
	require.NotContains(t, err.Error(), "condition")
}
