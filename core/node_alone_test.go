package core_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
)

func soleLeader(t *testing.T, machine func() fsm.StateMachine) *core.Node {
	n := newNode(t, core.NodeConfig{ID: 1, Membership: voters(1), Machine: machine})
	require.NoError(t, n.Campaign())
	work(t, n)
	return n
}

func TestAWriteThatANodeAloneForwardsEndsInDoubt(t *testing.T) {
	t.Parallel()
	network := &core.StubNetwork{}
	n := newNode(t, core.NodeConfig{ID: 1, Membership: voters(1, 2), Network: network})
	require.NoError(t, n.Step(&core.Message{Raft: &raftpb.Message{Type: raftpb.MsgHeartbeat.Enum(), From: new(uint64(2)), Term: new(uint64(1))}}))
	h, err := n.Propose("set x 1")
	require.NoError(t, err)
	work(t, n)
	require.Equal(t, core.InDoubt, h.Result().Outcome)
	require.EqualValues(t, 1, network.Count(raftpb.MsgProp))
}

type panicsInApply struct{ *fsm.KV }

func (panicsInApply) Apply(uint64, []byte) (fsm.Response, error) { panic("a bug") }

func TestReadyOfANodeAloneReturnsTheMachinesFailure(t *testing.T) {
	t.Parallel()
	n := soleLeader(t, func() fsm.StateMachine { return panicsInApply{fsm.NewKV()} })
	_, err := n.Propose("set x 1")
	for n.HasReady() {
		err = n.Ready()
	}
	require.ErrorAs(t, err, new(*core.MachineFailure))
}

func TestANodeAloneRefusesBadBatchesAndChanges(t *testing.T) {
	t.Parallel()
	n := soleLeader(t, nil)
	errorOf := func(_ any, err error) error { return err }
	require.NoError(t, errorOf(n.ProposeAll(nil)))
	require.ErrorIs(t, errorOf(n.ProposeAll([]string{"set x 1", ""})), core.ErrOutOfRange)
	require.ErrorIs(t, errorOf(n.ProposeAll([]string{strings.Repeat("a", core.RequestBytesMax+1)})), core.ErrOutOfRange)
	require.ErrorIs(t, errorOf(n.ProposeAll(slices.Repeat([]string{"a"}, core.PendingMax+1))), core.ErrLimit)
	require.ErrorIs(t, errorOf(n.ProposeChange(raftpb.ConfChangeRemoveNode, 1)), core.ErrMalformed)
	require.ErrorIs(t, errorOf(n.ProposeChange(raftpb.ConfChangeAddNode, 0)), core.ErrMalformed)
	require.ErrorIs(t, errorOf(n.ProposeChange(99, 2)), core.ErrMalformed)
	require.False(t, n.HasReady())
	require.NoError(t, n.Crash(core.CrashLost, 0))
	require.ErrorIs(t, errorOf(n.ProposeAll([]string{"a"})), core.ErrNodeDown)
	require.ErrorIs(t, errorOf(n.ProposeChange(raftpb.ConfChangeAddNode, 2)), core.ErrNodeDown)
}
