package core

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/fsm"
)

// busyCluster returns three nodes, led by S1, with content in every field that Clone has
// to copy.
func busyCluster(t *testing.T) *Cluster {
	c, err := NewCluster(Defaults())
	require.NoError(t, err)
	do := func(events ...Event) {
		for _, e := range events {
			_, err := c.Do(e)
			require.NoError(t, err)
		}
	}
	settle := func() {
		for busy := true; busy; {
			busy = false
			for _, n := range c.nodes {
				for n.HasReady() {
					do(Ready{Node: n.id})
					busy = true
				}
			}
			for len(c.network.inFlight) > 0 {
				do(Deliver{Msg: c.network.inFlight[0].ID})
				busy = true
			}
		}
	}
	do(AddNodes{Count: 3, Voters: []NodeID{1, 2, 3}}, Campaign{Node: 1})
	settle()
	do(Propose{Node: 1, Request: "@alice/1 set x 1"})
	settle()
	do(Read{Node: 1, Key: "x"}, Ready{Node: 1}) // waits for heartbeats
	do(Duplicate{Msg: c.network.inFlight[0].ID})
	do(Propose{Node: 1, Request: "set x 2"}, Propose{Node: 2, Request: "set y 1"})
	return c
}

// raftField returns the address of an unexported field of the node's raft, given its dotted path.
func raftField[T any](n *Node, path string) *T {
	v := reflect.ValueOf(n.rn)
	for name := range strings.SplitSeq("raft."+path, ".") {
		v = reflect.Indirect(v).FieldByName(name)
	}
	return reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Interface().(*T)
}

// CloneDifference finds everything that a careless copy would share.
func TestComparisonFindsEachThingThatIsShared(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name  string
		share func(from, to *Cluster)
		text  string
	}{
		{"the map of progress", func(from, to *Cluster) {
			to.nodes[0].internals.Tracker().Progress = from.nodes[0].internals.Tracker().Progress
		},
			"cluster.nodes[0].rn.raft.trk.Progress: shares its map"},
		{"one progress", func(from, to *Cluster) {
			to.nodes[0].internals.Tracker().Progress[2] = from.nodes[0].internals.Tracker().Progress[2]
		},
			"cluster.nodes[0].rn.raft.trk.Progress[2]: shares a tracker.Progress"},
		{"its inflights", func(from, to *Cluster) {
			to.nodes[0].internals.Tracker().Progress[2].Inflights = from.nodes[0].internals.Tracker().Progress[2].Inflights
		}, "cluster.nodes[0].rn.raft.trk.Progress[2].Inflights: shares a tracker.Inflights"},
		{"the acknowledged reads", func(from, to *Cluster) {
			*raftField[map[uint64]uint64](to.nodes[0], "readOnly.acks") = *raftField[map[uint64]uint64](from.nodes[0], "readOnly.acks")
		},
			"readOnly.acks: shares its map"},
		{"the unsent messages", func(from, to *Cluster) {
			*raftField[[]*raftpb.Message](to.nodes[0], "msgs") = *raftField[[]*raftpb.Message](from.nodes[0], "msgs")
		},
			"msgs: shares its array"},
		{"a forwarded proposal of another copy", func(_, to *Cluster) {
			to.nodes[1].forwarded[0].message = cloneMessage(to.nodes[1].forwarded[0].message)
		}, "is another raftpb.Message in the copy than elsewhere"},
		{"the log that is not saved", func(from, to *Cluster) {
			shared := slices.Grow(*raftField[[]*raftpb.Entry](from.nodes[0], "raftLog.unstable.entries"), 1) // so that both clusters could append to it
			*raftField[[]*raftpb.Entry](from.nodes[0], "raftLog.unstable.entries"), *raftField[[]*raftpb.Entry](to.nodes[0], "raftLog.unstable.entries") = shared, shared
		}, "unstable.entries: shares its array"},
		{"the disk that raft reads", func(from, to *Cluster) {
			*raftField[raft.Storage](to.nodes[0], "raftLog.storage") = *raftField[raft.Storage](from.nodes[0], "raftLog.storage")
		},
			"storage.Store: is another memstore.Store in the copy than elsewhere"},
		{"the logger", func(from, to *Cluster) {
			*raftField[raft.Logger](to.nodes[0], "logger") = *raftField[raft.Logger](from.nodes[0], "logger")
		},
			"logger.out: is another core.Effects in the copy than elsewhere"},
		{"the accessor of raft", func(from, to *Cluster) { to.nodes[0].internals = from.nodes[0].internals },
			"internals.raft: shares a raftstate.raftState"},
		{"the machine", func(from, to *Cluster) { to.nodes[2].machine = from.nodes[2].machine }, "machine: shares a fsm.KV"},
		{"a handle", func(from, to *Cluster) { to.nodes[0].waiting[0] = from.nodes[0].waiting[0] }, "waiting[0]: shares a core.Handle"},
		{"the messages in flight", func(from, to *Cluster) { to.network.inFlight = from.network.inFlight },
			"inFlight: shares its array"},
		{"the duplicates", func(from, to *Cluster) { to.network.duplicateCounts = from.network.duplicateCounts }, "duplicateCounts: shares its map"},
		{"the time", func(from, to *Cluster) { to.network.now = from.network.now }, "core.Time in the copy than elsewhere"},
		{"a number that is not the same", func(_, to *Cluster) { (*raftField[int](to.nodes[0], "electionElapsed"))++ }, "electionElapsed: 0 became 1"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			c := busyCluster(t)
			clone, err := c.Clone()
			require.NoError(t, err)
			require.Empty(t, CloneDifference(c, clone))
			row.share(c, clone)
			require.Contains(t, CloneDifference(c, clone), row.text)
		})
	}
}

// CloneDifference cannot look into a method value, so this test calls it.
func TestTickOfACopyIsThatOfTheCopy(t *testing.T) {
	t.Parallel()
	c := busyCluster(t)
	clone, err := c.Clone()
	require.NoError(t, err)
	for i, n := range c.nodes {
		elapsed := func(n *Node) [2]int {
			election, heartbeat := n.internals.Elapsed()
			return [2]int{election, heartbeat}
		}
		before := elapsed(n)
		_, err := clone.Do(Tick{Node: n.id, Count: 1})
		require.NoError(t, err)
		require.Equal(t, before, elapsed(n), "%v", n.id)
		require.NotEqual(t, before, elapsed(clone.nodes[i]), "%v", n.id)
	}
}

// Fill the fields in which raft keeps waiting reads.
func TestReadsThatWaitInRaftAreCopied(t *testing.T) {
	t.Parallel()
	c := busyCluster(t)
	require.Positive(t, c.nodes[0].UnconfirmedReads())
	*raftField[[]*raftpb.Message](c.nodes[0], "pendingReadIndexMessages") = []*raftpb.Message{{Type: raftpb.MsgReadIndex.Enum()}}
	*raftField[[]raft.ReadState](c.nodes[0], "readStates") = []raft.ReadState{{Index: 1}}
	*raftField[[]*raftpb.Message](c.nodes[0], "msgsAfterAppend") = nil
	clone, err := c.Clone()
	require.NoError(t, err)
	require.Empty(t, CloneDifference(c, clone))
	require.Nil(t, *raftField[[]*raftpb.Message](clone.nodes[0], "msgsAfterAppend"))
}

// Two clusters may deliver the same message. raft may keep the slice of its entries and
// append to it, so the slice must have no spare capacity.
func TestEntriesOfAMessageHaveNoRoomInWhichTwoClustersCouldMeet(t *testing.T) {
	t.Parallel()
	for n := range 40 {
		m := cloneMessage(&raftpb.Message{Entries: make([]*raftpb.Entry, n), Responses: make([]*raftpb.Message, n)})
		require.Equal(t, n, cap(m.Entries))
		require.Equal(t, n, cap(m.Responses))
	}
}

// slowMachine has no Clone method, and may return an error instead of a snapshot.
type slowMachine struct {
	fsm.StateMachine
	refusal error
}

func (m slowMachine) Snapshot() ([]byte, error) {
	if m.refusal != nil {
		return nil, m.refusal
	}
	return m.StateMachine.Snapshot()
}

func TestMachineWithoutCloneIsCopiedThroughASnapshot(t *testing.T) {
	t.Parallel()
	c := busyCluster(t)
	kv := c.nodes[0].machine
	c.nodes[0].machine = slowMachine{StateMachine: kv}
	clone, err := c.Clone()
	require.NoError(t, err)
	require.Equal(t, kv, clone.nodes[0].machine)
	require.NotSame(t, kv, clone.nodes[0].machine)

	full := errors.New("no")
	c.nodes[0].machine = slowMachine{kv, full}
	_, err = c.Clone()
	require.ErrorIs(t, err, full)
	require.ErrorContains(t, err, "clone of S1")

	c.nodes[0].machine = slowMachine{StateMachine: kv}
	c.nodes[0].config.Machine = func() fsm.StateMachine { return unreadable{kv} }
	_, err = c.Clone()
	require.EqualError(t, err, "clone of S1: S1's state machine failed in Restore: bad snapshot (snapshot up to entry 1/2)")
}

// unreadable is a state machine that cannot read its own snapshots.
type unreadable struct{ fsm.StateMachine }

func (unreadable) Restore([]byte) error { return fsm.ErrBadSnapshot }
