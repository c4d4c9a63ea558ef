package core_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/fsm"
)

// The library panics if its options let it hand out no committed entries.
func TestOptionsThatHandOutNothingAreRefused(t *testing.T) {
	t.Parallel()
	o := core.Defaults().Options
	o.MaxSizePerMsg = 0
	require.ErrorIs(t, o.Validate(), core.ErrConfig)
	o.MaxCommittedSizePerReady = 1
	require.NoError(t, o.Validate())
}

func TestChangesThatNoNodeCouldApplyAreRefused(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name   string
		change core.ConfChange
		want   string
	}{
		{"an unknown transition", core.ConfChange{Changes: "v1 v2", Transition: 9}, "unknown value transition(9); expected auto, implicit or explicit"},
		{"an address that is no text", core.ConfChange{Changes: "v1", Node: core.BasicNode{Addr: "\xff"}}, `the address "\xff" is not valid UTF-8`},
		{"an id of the library's own", core.ConfChange{Changes: "v18446744073709551615"}, `there can be no S18446744073709551615; nodes are numbered from 1 to 25`},
		{"nobody", core.ConfChange{Changes: "r0"}, `there can be no S0; nodes are numbered from 1 to 25`},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			_, err := row.change.Raft()
			require.EqualError(t, err, row.want)
		})
	}
}

// A clock that is behind by more ticks than one Tick allows catches up in several.
func TestClockFarBehindCatchesUp(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 1)
	w.Do(core.AddNodes{Count: 1})
	for range 2 {
		w.Do(core.Tick{Node: 1, Count: core.TickCountMax})
	}
	w.Settle()
	w.change(1, "l2")
	do := func(e core.Event) error { _, err := w.C.Do(e); return err }
	applied := func(*core.Cluster) bool { return w.Node(2).Applied() > 0 }
	_, err := schedule.Run(w.C, do, applied, 100)
	require.NoError(t, err)
}

func TestClockCannotRunBackwards(t *testing.T) {
	t.Parallel()
	_, err := core.NewNode(core.NodeConfig{ID: 1, TickInterval: -5})
	require.EqualError(t, err, "the tick interval must be from 0.001ms to 1000ms, but is -0.005ms")
}

// picky is a state machine that refuses every snapshot.
type picky struct{ *fsm.KV }

func (picky) Restore([]byte) error { return errors.New("not from here") }

// If a node's own state machine refuses a snapshot, the node goes down and the library is
// not blamed.
func TestMachineThatRefusesASnapshotTakesItsNodeDown(t *testing.T) {
	t.Parallel()
	n, err := core.NewNode(core.NodeConfig{
		ID:         2,
		Membership: core.Membership{Voters: []core.NodeID{1, 2}},
		Machine:    func() fsm.StateMachine { return picky{fsm.NewKV()} },
	})
	require.NoError(t, err)
	snapshot := &raftpb.Snapshot{Data: []byte("x"), Metadata: &raftpb.SnapshotMetadata{
		Index: new(uint64(5)), Term: new(uint64(1)), ConfState: &raftpb.ConfState{Voters: []uint64{1, 2}},
	}}
	require.NoError(t, n.Step(&core.Message{ID: core.MsgID{From: 1, Seq: 1}, Raft: &raftpb.Message{
		Type: raftpb.MsgSnap.Enum(), From: new(uint64(1)), To: new(uint64(2)), Term: new(uint64(1)), Snapshot: snapshot,
	}}))
	n.TakeEffects()
	require.ErrorAs(t, n.Ready(), new(*core.MachineFailure))
	require.False(t, n.Up())
	failure := n.MachineFailure()
	require.EqualError(t, failure, "S2's state machine failed in Restore: not from here (snapshot up to entry 1/5)")
	require.Contains(t, n.TakeEffects(), core.NodePanicked{Node: 2, Reason: "the state machine failed in Restore: not from here", Driver: true, Machine: failure})
}

// However many ticks an event has, raft never holds more messages than the network can
// carry. Otherwise the node could never send them.
func TestTicksThatWouldFloodTheNetworkAreRefused(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3)
	before := w.dump()
	_, err := w.C.Do(core.Tick{Node: 1, Count: core.TickCountMax})
	require.ErrorIs(t, err, core.ErrLimit)
	require.Equal(t, before, w.dump())
	for {
		_, err := w.C.Do(core.Tick{Node: 1, Count: 1000})
		if err != nil {
			require.ErrorIs(t, err, core.ErrLimit)
			break
		}
	}
	w.Do(core.Ready{Node: 1})
	require.LessOrEqual(t, len(w.C.InFlight()), core.InFlightMax)
	w.Do(core.Tick{Node: 1, Count: 50})
	for len(w.C.InFlight()) < core.InFlightMax {
		w.Do(core.Duplicate{Msg: w.C.InFlight()[len(w.C.InFlight())/256].ID})
	}
	_, err = w.C.Do(core.Ready{Node: 1})
	require.ErrorIs(t, err, core.ErrLimit)
	for range 10 {
		w.Do(core.Drop{Msg: w.C.InFlight()[0].ID})
	}
	w.Do(core.Ready{Node: 1})
}
