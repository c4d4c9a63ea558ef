package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/fsm"
)

// Nodes that start from a snapshot, in the middle of a log whose first entries no node
// has.

// indexedWorld returns a world with three such nodes, which start at index 10.
func indexedWorld(t require.TestingT, content string, options ...option) *world {
	w := emptyWorld(t, append([]option{latency(0, 0)}, options...)...)
	w.Do(core.AddNodes{Count: 3, Voters: coretest.IDs(3), Index: 10, Content: content})
	return w
}

func TestNodesStartFromASnapshot(t *testing.T) {
	t.Parallel()
	w := indexedWorld(t, "")
	for _, n := range w.C.Nodes() {
		require.Equal(t, core.State{Commit: 10}, n.State())
		require.EqualValues(t, 10, n.Applied())
		require.Equal(t, voters(1, 2, 3), n.Membership())
		purged, last := n.Disk().LogState()
		require.Equal(t, core.LogID{Term: 1, Index: 10}, purged)
		require.Equal(t, purged, last)
		require.EqualValues(t, 10, n.Disk().SnapshotIndex())
		hard, _, err := n.Disk().InitialState()
		require.NoError(t, err)
		require.Equal(t, core.HardState{Commit: 10}, core.HardStateOf(hard), "what the snapshot covers is committed on disk too")
		require.False(t, n.HasReady())
	}
	w.requireRefused(core.Crash{Node: 1, How: core.CrashTorn}, "crash 1 how=torn: S1 has no write in progress that a crash could tear; crash it during a write, or choose another kind of crash")
	w.requireRefused(core.TakeSnapshot{Node: 1}, "snapshot 1: S1 has applied nothing after index 10, so a snapshot would add nothing")
	w.Elect(1)
	h := w.Propose(1, "append x a")
	w.Settle()
	require.Equal(t, "answered ok", w.Result(h))
	require.EqualValues(t, 12, w.Node(1).Applied(), "an empty entry, and the request")
	require.EqualValues(t, 11, diskLog(t, w.Node(1))[0].GetIndex())
}

func TestNodeThatStartedFromASnapshotComesBackFromIt(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name string
		set  func(*core.Options)
	}{{"plain", func(*core.Options) {}}, {"asynchronous", async}, {"durable", durable}} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			w := indexedWorld(t, "append x a", with(row.set))
			w.Do(core.Crash{Node: 1})
			w.Do(core.Restart{Node: 1})
			require.EqualValues(t, 10, w.Node(1).Applied())
			w.Elect(1)
			w.Propose(1, "append x b")
			w.Settle()
			w.beat()
			w.Do(core.Crash{Node: 2})
			w.Do(core.Restart{Node: 2})
			w.beat()
			w.requireValue("x", "ab", 1, 2, 3)
		})
	}
}

// Only its disk told the node which nodes belong to the cluster.
func TestNodeThatStartedFromASnapshotKnowsNothingOnAnEmptyDisk(t *testing.T) {
	t.Parallel()
	w := indexedWorld(t, "append x a")
	w.Do(core.Crash{Node: 1})
	w.Do(core.WipeDisk{Node: 1})
	w.Do(core.Restart{Node: 1})
	require.Equal(t, core.State{}, w.Node(1).State())
	require.Empty(t, w.Node(1).Membership().Voters)
	w.Elect(2)
	w.beat()
	w.requireValue("x", "a", 1, 2, 3)
}

func TestContentIsWhatTheMachinesStartWith(t *testing.T) {
	t.Parallel()
	w := indexedWorld(t, "append x a")
	w.requireValue("x", "a", 1, 2, 3)
	w.Elect(1)
	w.Propose(1, "append x b")
	w.Settle()
	w.beat()
	w.requireValue("x", "ab", 1, 2, 3)

	w = indexedWorld(t, "one", func(c *core.Config) { c.Machine = core.MachineAppender })
	w.Elect(1)
	w.Propose(1, "two")
	w.Settle()
	w.beat()
	for _, n := range w.C.Nodes() {
		require.Equal(t, "onetwo", string(n.Machine().(*fsm.Appender).State()))
	}
}

// Config.Machine, with nodes that start with an empty disk.
func TestMachineIsTheOneThatTheConfigurationNames(t *testing.T) {
	t.Parallel()
	require.IsType(t, &fsm.KV{}, ledWorld(t, 1).Node(1).Machine())
	w := ledWorld(t, 3, func(c *core.Config) { c.Machine = core.MachineAppender })
	require.Equal(t, " seed=1 latency-min-us=0 latency-max-us=0", ledWorld(t, 1).C.Config().String())
	require.Equal(t, " seed=1 machine=appender latency-min-us=0 latency-max-us=0", w.C.Config().String())
	w.Propose(1, "a b")
	w.Propose(1, "c")
	w.Settle()
	w.Do(core.TakeSnapshot{Node: 2})
	w.Do(core.Crash{Node: 2})
	w.Do(core.Restart{Node: 2})
	w.beat()
	for _, n := range w.C.Nodes() {
		require.Equal(t, "a bc", string(n.Machine().(*fsm.Appender).State()))
		_, found := n.Get("a")
		require.False(t, found)
	}
}

func TestMachineByName(t *testing.T) {
	t.Parallel()
	config := core.Defaults()
	require.NoError(t, config.SetOption("machine", "appender"))
	require.Equal(t, core.MachineAppender, config.Machine)
	require.NoError(t, config.SetOption("machine", "kv"))
	require.Equal(t, core.MachineKV, config.Machine)
	require.EqualError(t, config.SetOption("machine", "abacus"), `machine cannot be "abacus"; expected kv or appender`)
	config.Machine = 2
	require.EqualError(t, config.Validate(), "machine must be from 0 to 1, but is 2")
}

// A node that is added to such a cluster later has no configuration until a leader sends
// it a snapshot.
func TestLateNodeOfAClusterThatStartedFromASnapshot(t *testing.T) {
	t.Parallel()
	w := indexedWorld(t, "append x a")
	w.Do(core.AddNodes{Count: 1})
	require.Equal(t, core.State{}, w.Node(4).State())
	require.Zero(t, w.Node(4).Applied())
	require.Empty(t, w.Node(4).Membership().Voters)
	_, timed := w.Node(4).Timer()
	require.False(t, timed)
	w.Elect(1)
	w.change(1, "v4")
	w.Settle()
	w.beat()
	require.Equal(t, same("voters 1 2 3 4", 4), w.memberships())
	w.requireValue("x", "a", 1, 2, 3, 4)
}

// The snapshot names a voter that is added later with an empty disk, as in etcd/raft's
// snapshot_succeed_via_app_resp.
func TestVoterNamedInASnapshotComesLater(t *testing.T) {
	t.Parallel()
	w := emptyWorld(t, latency(0, 0))
	w.Do(core.AddNodes{Count: 2, Voters: coretest.IDs(3), Index: 10, Content: "append x a"})
	w.Elect(1)
	w.Do(core.AddNodes{Count: 1})
	w.beat()
	require.Equal(t, same("voters 1 2 3", 3), w.memberships())
	w.requireValue("x", "a", 1, 2, 3)
}

func TestLearnersOfASnapshot(t *testing.T) {
	t.Parallel()
	w := emptyWorld(t, latency(0, 0))
	w.Do(core.AddNodes{Count: 3, Voters: coretest.IDs(2), Learners: []core.NodeID{3}, Index: 2})
	w.Elect(1)
	w.Propose(1, "append x a")
	w.Settle()
	w.beat()
	w.requireValue("x", "a", 1, 2, 3)
	require.Equal(t, same("voters 1 2 learners 3", 3), w.memberships())
}

// After the error, the cluster must still count as one that began with empty logs.
func TestClusterCanBeFormedAfterNodesCouldNotStartFromASnapshot(t *testing.T) {
	t.Parallel()
	w := emptyWorld(t)
	_, err := w.Try(core.AddNodes{Count: 1, Learners: coretest.IDs(1), Index: 10})
	require.ErrorIs(t, err, core.ErrConfig)
	w.AddVoters(3)
	w.Elect(1)
}

func TestTheContentOfASnapshotMustBeACommand(t *testing.T) {
	t.Parallel()
	_, err := emptyWorld(t).C.Do(core.AddNodes{Count: 1, Voters: []core.NodeID{1}, Index: 10, Content: "nonsense"})
	require.ErrorIs(t, err, core.ErrMalformed)
}

func TestAClusterRemembersThatItWasFormedFromASnapshot(t *testing.T) {
	t.Parallel()
	w := emptyWorld(t)
	w.Do(core.AddNodes{Count: 1, Voters: []core.NodeID{1}, Index: core.IndexStartMax})
	w.Do(core.AddNodes{Count: 1})
	_, err := w.C.Do(core.AddNodes{Count: 1, Voters: []core.NodeID{3}})
	require.ErrorContains(t, err, "the cluster began with a snapshot")
}
