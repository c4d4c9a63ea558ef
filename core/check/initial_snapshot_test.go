package check_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/tools/suite"
)

// A cluster that starts from a snapshot elects, replicates and crashes like any
// other.
func TestClusterThatStartsFromASnapshotBreaksNothing(t *testing.T) {
	t.Parallel()
	h := newHonest(t, core.Defaults())
	h.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}, Index: 10, Content: "set x 5"})
	h.Elect(1)
	for range 3 {
		h.Do(core.Propose{Node: 1, Request: "@bob/1 append x a"})
		h.Settle()
	}
	h.Do(core.TakeSnapshot{Node: 1})
	h.Do(core.Crash{Node: 1})
	h.Elect(2)
	h.Do(core.Propose{Node: 2, Request: "append x b"})
	h.Settle()
	h.Do(core.Restart{Node: 1})
	h.Do(core.PowerCut{})
	for _, id := range []core.NodeID{1, 2, 3} {
		h.Do(core.Restart{Node: id})
	}
	h.Elect(3)
	h.Do(core.Tick{Node: 3, Count: 50})
	h.Settle()
	for _, n := range h.C.Nodes() {
		value, _ := n.Get("x")
		require.Equal(t, "5ab", value)
	}
	h.requireHonest()
}

// The snapshot names a voter that is added later, with an empty disk. It gets
// everything from the leader, so its log continues after a snapshot of the same
// term.
func TestVoterNamedInASnapshotThatComesLaterBreaksNothing(t *testing.T) {
	t.Parallel()
	h := newHonest(t, core.Defaults())
	h.Do(core.AddNodes{Count: 2, Voters: []core.NodeID{1, 2, 3}, Index: 10})
	h.Elect(1)
	h.Do(core.AddNodes{Count: 1})
	for range 2 {
		h.Do(core.Tick{Node: 1, Count: 50})
		h.Settle()
	}
	h.Do(core.Propose{Node: 1, Request: "append x a"})
	h.Settle()
	n, err := h.C.Node(3)
	require.NoError(t, err)
	require.EqualValues(t, 12, n.Applied())
	h.Do(core.Crash{Node: 1})
	h.Elect(3)
	require.True(t, n.IsLeader())
	h.requireHonest()
}

// The content of the snapshot explains what clients read.
func TestContentOfASnapshotExplainsWhatIsRead(t *testing.T) {
	t.Parallel()
	for _, content := range []string{"set a 5", "set b 5", ""} {
		h := newHonest(t, core.Defaults())
		h.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}, Index: 10, Content: content})
		clients := core.DefaultClient()
		clients.Keys, clients.Operations = 1, 5
		h.Do(core.AddClients{Count: 2, Options: clients})
		ended := func() bool {
			return !slices.ContainsFunc(h.C.Clients(), func(cl *core.Client) bool { _, more := cl.Due(); return more })
		}
		h.RunUntil(ended)
		h.requireHonest()
	}
}

// Random runs of such a cluster break no guarantee.
func TestRandomRunsFromASnapshotBreakNothing(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		config := core.Defaults()
		config.Seed = rapid.Uint64().Draw(t, "seed")
		for _, option := range []string{"async-storage-writes", "durable-machine", "queue-responses", "fresh-snapshots"} {
			if rapid.Bool().Draw(t, option) {
				require.NoError(t, config.Options.SetOption(option, "true"))
			}
		}
		h := newHonest(t, config)
		nodes := rapid.SampledFrom([]int{3, 3, 2}).Draw(t, "nodes")
		h.Do(core.AddNodes{Count: nodes, Voters: []core.NodeID{1, 2, 3}, Index: 10})
		clients := core.DefaultClient()
		clients.Keys = 2
		h.Do(core.AddClients{Count: 2, Options: clients})
		for _, choice := range rapid.SliceOfN(rapid.Uint64(), 200, 200).Draw(t, "choices") {
			e, ok := schedule.Chaos(h.C, choice, 20)
			require.True(t, ok)
			h.Do(e)
		}
		h.requireHonest()
	})
}
