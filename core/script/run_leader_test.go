package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
)

// Who leads shows when a command is done; the run then names the node.
func TestCommandsCanNameTheLeader(t *testing.T) {
	t.Parallel()
	const elected = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 2\nstabilize\n"
	for line, want := range map[string]core.Event{
		"crash leader":                         core.Crash{Node: 2},
		"propose leader set x 1":               core.Propose{Node: 2, Request: "set x 1"},
		"partition leader | 1,3":               core.Partition{Groups: [][]core.NodeID{{2}, {1, 3}}},
		"transfer-leadership from=leader to=3": core.TransferLeader{Node: 2, To: 3},
		"cut 1 leader":                         core.Cut{From: 1, To: 2},
	} {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			file, err := script.Parse(elected + line + "\n")
			require.NoError(t, err)
			runner, err := script.NewRunner(file)
			require.NoError(t, err)
			require.Empty(t, runner.Run().Differences)
			h := runner.History()
			require.Equal(t, want, h.Event(h.At()))
			again, err := script.ParseCommand(file.Commands[len(file.Commands)-1].Action.String())
			require.NoError(t, err)
			require.Equal(t, file.Commands[len(file.Commands)-1].Action, again)
		})
	}
	file, err := script.Parse("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncrash leader\n")
	require.NoError(t, err)
	result, err := script.Run(file)
	require.NoError(t, err)
	require.Len(t, result.Differences, 1)
	require.EqualError(t, result.Differences[0].Err, "there is no leader; let one be elected first, for example with run until leader != none")

	// Whether two arguments mean the same node also shows when the command is done.
	result = run(t, "glassraft 1\nadd-nodes 25 voters=(1,2,3)\ncampaign 2\nstabilize\ndeliver-msgs 25 drop=leader\ndeliver-msgs 2 drop=leader\n")
	require.Len(t, result.Differences, 1)
	require.Equal(t, 6, result.Differences[0].Line)
	require.EqualError(t, result.Differences[0].Err, // Scripts can state this text as an output.
		"deliver-msgs: node S2 is listed before drop=2, so nothing would be left to drop; list it only once, or put drop=2 first")
	_, err = script.ParseCommand("crash ledaer")
	require.ErrorContains(t, err, `a node such as 1 or S1, but found "ledaer"`)
}

func TestConditionsCanUseVariables(t *testing.T) {
	t.Parallel()
	const cutOff = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 2\nstabilize\npartition $leader\n"
	result := run(t, cutOff+`expect leader = $leader and $leader.role = leader and leader.match($follower) = $follower.last
run until leader != none and leader != $leader within 5s
expect leaders = 2 and leader.term > $leader.term
propose leader set x $leader
stabilize
expect leader.value(x) = $leader
expect leader = $leader
`)
	require.Len(t, result.Differences, 1, "a value that looks like a variable is still text")
	require.Equal(t, 12, result.Differences[0].Line)
	require.ErrorIs(t, result.Differences[0].Err, script.ErrExpectation)

	for _, line := range []string{"expect leader = $boss", "expect $boss.up", "reach It runs | $leader.up"} {
		_, err := script.ParseCommand(line)
		require.Error(t, err, line)
	}
}
