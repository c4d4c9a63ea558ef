package deadend_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/deadend"
	"glassraft/core/internal/nodeset"
	"glassraft/core/internal/past"
	"glassraft/core/script"
)

// clusterAfter plays the script of a known fault up to its long wait, and then some more commands.
func clusterAfter(t *testing.T, name, more string) *core.Cluster {
	text, err := os.ReadFile("../../testdata/faults/" + name + ".txt")
	require.NoError(t, err)
	start, _, found := strings.Cut(string(text), "run for 10s\n")
	require.True(t, found)
	file, err := script.Parse(start + "run for 2s\n" + more + "\n")
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	runner.Mute()
	for o, more := runner.Step(); more; o, more = runner.Step() {
		require.NoError(t, o.Err)
	}
	return runner.History().Cluster()
}

// Each cure leaves the symptom in place, because no time passes after it.
func TestADeadEndNeedsItsCause(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		script string
		kind   deadend.Kind
		node   core.NodeID
		others nodeset.Set
		cure   string
	}{
		{"promoted-learner-has-longest-log", deadend.LongestAtLearner, 4, nodeset.Of(2), "restart 1"},
		{"old-voter-stays-ahead-in-terms", deadend.AheadInTerms, 2, nodeset.Of(4), "crash 2\nrestart 2 prevote=true"},
		{"uneven-election-timeouts", deadend.UnevenTimeouts, 3, nodeset.Of(1, 2), "crash 3\nrestart 3 prevote=true"},
		{"uneven-election-timeouts", deadend.UnevenTimeouts, 3, nodeset.Of(1, 2), "crash 3\nrestart 3 election-tick-top=500"},
		{"uneven-election-timeouts", deadend.UnevenTimeouts, 3, nodeset.Of(1, 2), "partition 1,2 | 3"},
		{"learner-with-later-term", deadend.LaterTerm, 3, 0, "crash 3\nrestart 3 checkquorum=true"},
		{"checkquorum-on-some-nodes", deadend.MixedCheckQuorum, 3, nodeset.Of(1, 2), "crash 3\nrestart 3 checkquorum=true"},
		{"checkquorum-on-some-nodes", deadend.MixedCheckQuorum, 3, nodeset.Of(1, 2), "crash 2\nrestart 2"},
	} {
		t.Run(row.script, func(t *testing.T) {
			t.Parallel()
			recognise := func(c *core.Cluster) deadend.DeadEnd {
				if leader := deadend.Leader(c); leader != nil {
					return deadend.IgnoredLeader(c, leader, c.Nodes()[row.node-1])
				}
				return deadend.InElection(c)
			}
			require.Equal(t, deadend.DeadEnd{Kind: row.kind, Node: row.node, Others: row.others}, recognise(clusterAfter(t, row.script, "")))
			require.Zero(t, recognise(clusterAfter(t, row.script, row.cure)), row.cure)
		})
	}
}

func TestOnlyADroppedChangeIsAwaitedInVain(t *testing.T) {
	t.Parallel()
	const write = "propose 1 set y 1\n"
	for more, want := range map[string]bool{
		"":                    true,
		write:                 true,
		write + "stabilize\n": false,
		write + "stabilize\npropose-conf-change 1 l4": false,
	} {
		leader := clusterAfter(t, "dropped-change-blocks-the-next", more).Nodes()[0]
		require.Equal(t, want, deadend.AwaitsDroppedChange(leader), "after %q", more)
	}
}

func TestARefusalIsNotToBlameIfADiskHangs(t *testing.T) {
	t.Parallel()
	for _, hanging := range []string{"2", "4"} {
		c := clusterAfter(t, "promoted-learner-has-longest-log", "disk "+hanging+" hang")
		require.Zero(t, deadend.InElection(c).Others, hanging)
	}
}

func TestASnapshotThatIsNotSavedYetCountsForTheLongestLog(t *testing.T) {
	t.Parallel()
	file, err := script.Parse(`glassraft 1
add-nodes 5 voters=(1,2,3,4,5) async-storage-writes=true prevote=true
campaign 1
stabilize
crash 3
propose 1 x=1
stabilize
crash 2
propose 1 x=2
stabilize
snapshot 1
compact 1
restart 3
run until S3.commit = S1.commit
crash 1
crash 4
crash 5
restart 2
`)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	for o, more := runner.Step(); more; o, more = runner.Step() {
		require.NoError(t, o.Err)
	}
	c := runner.History().Cluster()
	require.Less(t, past.LastID(c.Nodes()[2]).Index, past.LastID(c.Nodes()[1]).Index, "the snapshot isn't saved")
	require.Equal(t, core.NodeID(3), deadend.LongestLog(c).ID())
}
