package find

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// withoutS2 removes S2, and turns S1 into S2 and S3 into S1.
func withoutS2(id core.NodeID) core.NodeID { return map[core.NodeID]core.NodeID{1: 2, 3: 1}[id] }

func TestRenumberingChangesOnlyTheNodesOfAnEvent(t *testing.T) {
	const withPeer = 4 // the first events name two nodes
	events := func(n, peer core.NodeID) []core.Event {
		return []core.Event{
			core.TransferLeader{Node: n, To: peer}, core.SendSnapshot{Node: n, To: peer},
			core.ReportUnreachable{Node: n, Peer: peer}, core.ReportSnapshot{Node: n, Peer: peer, Delivered: true},
			core.SetTimeout{Node: n, Ticks: 7}, core.Tick{Node: n, Count: 7}, core.Campaign{Node: n},
			core.Propose{Node: n, Request: "set a 1"}, core.Read{Node: n, Key: "a"},
			core.ProposeConfChange{Node: n, Change: core.ConfChange{Transition: core.TransitionExplicit}},
			core.Ready{Node: n}, core.AppendThread{Node: n, Now: true}, core.ApplyThread{Node: n, Now: true},
			core.Crash{Node: n, How: core.CrashTorn, Keep: 7}, core.Restart{Node: n},
			core.TakeSnapshot{Node: n}, core.Compact{Node: n, Index: 7}, core.ForgetLeader{Node: n},
		}
	}
	require.Equal(t, events(2, 1), planOf(events(1, 3)...).renumbered(withoutS2).events())
	require.Empty(t, planOf(events(2, 3)...).renumbered(withoutS2).events())
	require.Equal(t, events(2, 1)[withPeer:], planOf(events(1, 2)...).renumbered(withoutS2).events())
}

func TestRenumberingChangesMembershipsAndMessages(t *testing.T) {
	deliver := func(from, to core.NodeID) step {
		return step{event: core.Deliver{Now: true}, message: messageRef{from, to, raftpb.MsgApp, 4}}
	}
	want := planOf(core.AddNodes{Count: 1, Voters: []core.NodeID{1, 2}}, core.AddNodes{Count: 1, Learners: []core.NodeID{1}},
		core.ProposeConfChange{Node: 2, Change: core.ConfChange{Changes: "l1 r2"}}, core.PowerCut{})
	want.steps = append(want.steps, deliver(2, 1))
	p := planOf(core.AddNodes{Count: 2, Voters: []core.NodeID{1, 2, 3}}, core.AddNodes{Count: 1, Learners: []core.NodeID{2, 3}}, core.AddNodes{Count: 1},
		core.ProposeConfChange{Node: 1, Change: core.ConfChange{Changes: "l3 v2 r1"}}, core.PowerCut{})
	p.steps = append(p.steps, deliver(1, 2), deliver(1, 3), deliver(2, 3))
	require.Equal(t, want, p.renumbered(withoutS2))
}
